// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/home/HomePage.h"

#include "core/service/alert/UpdateWatch.h"
#include "ui/cluster/ActiveExchange.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/common/widget/QuorumBanner.h"
#include "ui/home/NeedList.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QVBoxLayout>

namespace quorate::ui {

HomePage::HomePage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_backups(context.clusters, context.clock, context.home)
{
    setObjectName(QStringLiteral("homePage"));
    const Theme& theme = context.theme;
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    outer->addWidget(makeHead());
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(14));
    m_needsCard = new Card(theme, tr("Needs attention"), page);
    m_needs = new NeedList(theme, m_needsCard);
    m_needs->setObjectName(QStringLiteral("needList"));
    m_needsCard->add(m_needs);
    column->addWidget(m_needsCard);
    column->addWidget(makeClusters());
    column->addWidget(makeHappened(), 1);
    outer->addWidget(new PageScroll(page, this), 1);

    connect(m_needs, &NeedList::chosen, this, &HomePage::needChosen);
    connect(m_table, &TableView::idActivated, this,
            [this](const QString& id) { Q_EMIT clusterChosen(ClusterId{id}); });
    connect(m_which, &QComboBox::currentIndexChanged, this, &HomePage::refresh);
    const auto follow = [this] {
        if (isVisible()) {
            refresh();
        }
    };
    connect(&context.attention, &service::Attention::changed, this, follow);
    connect(&context.clusters, &service::ClusterRegistry::clustersChanged, this, follow);
    connect(&context.clusters, &service::ClusterRegistry::statusChanged, this, follow);
    connect(&context.timeline, &service::Timeline::changed, this, follow);
    connect(&m_backups, &service::LastBackups::changed, this, follow);
    if (context.certificates != nullptr) {
        connect(context.certificates, &service::CertificateService::changed, this, follow);
    }
}

QWidget* HomePage::makeHead()
{
    const Theme& theme = m_context.theme;
    auto* head = new Surface(theme, Surface::Ground::Panel, Qt::BottomEdge, this);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(theme.px(20), theme.px(12), theme.px(20), theme.px(12));
    column->setSpacing(theme.px(8));
    auto* row = new QHBoxLayout;
    row->setSpacing(theme.px(10));
    row->addWidget(new TextLabel(theme, TextStyle::Title, tr("All clusters"), head));
    m_counts = new TextLabel(theme, TextStyle::Body, {}, head, Tone::Muted);
    row->addWidget(m_counts, 1);
    column->addLayout(row);
    m_banner = new QuorumBanner(theme, head);
    m_banner->setObjectName(QStringLiteral("homeBanner"));
    column->addWidget(m_banner);
    return head;
}

QWidget* HomePage::makeClusters()
{
    auto* card = new Card(m_context.theme, {}, this, Card::Padding::Flush);
    m_model = makeClusterTableModel(this);
    m_table = new TableView(m_context.theme, card);
    m_table->setObjectName(QStringLiteral("clusterTable"));
    m_table->setAccessibleName(tr("Clusters"));
    m_table->setTable(m_model);
    m_table->rememberLayout(m_context.settings, QStringLiteral("homeClusters"));
    card->add(m_table, 1);
    return card;
}

QWidget* HomePage::makeHappened()
{
    const Theme& theme = m_context.theme;
    auto* card = new Card(theme, tr("Events in the last 24 hours"), this);
    auto* row = new QHBoxLayout;
    m_which = new QComboBox(card);
    m_which->setObjectName(QStringLiteral("happenedCombo"));
    m_which->setAccessibleName(tr("Events to show"));
    m_which->addItems({tr("Planned"), tr("Unplanned"), tr("All events")}); // order of Happened
    m_which->setCurrentIndex(static_cast<int>(Happened::NotPlanned));
    row->addWidget(m_which);
    row->addStretch(1);
    card->content()->addLayout(row);
    m_happened = new HappenedChart(theme, card);
    m_happened->setObjectName(QStringLiteral("happenedChart"));
    card->add(m_happened);
    m_events = new EventList(theme, card);
    m_events->setObjectName(QStringLiteral("happenedEvents"));
    m_events->setEmptyText(tr("No such events have been recorded."));
    card->add(m_events, 1);
    return card;
}

void HomePage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void HomePage::refresh()
{
    const TimePoint now = m_context.clock.now();
    m_backups.keepUp();
    const service::BoardPtr board = m_context.certificates != nullptr
                                        ? m_context.certificates->board()
                                        : std::make_shared<const service::Board>();
    std::vector<ClusterRow> rows;
    qsizetype nodes = 0;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            ClusterRow& row =
                rows.emplace_back(clusterRow(m_context.clusters, *service, m_context.runs, now));
            if (const auto* exchange = activeExchange(m_context, id)) {
                row.work = dotted({row.work, exchange->title().translated()});
            }
            row.certificates = certificatesEnd(*board, id, now);
            if (m_context.updates != nullptr) {
                row.updates = updatesMark(m_context.updates->of(id), now);
            }
            row.backup = lastBackup(m_backups.of(id), now);
            nodes += static_cast<qsizetype>(service->status()->snapshot->nodes.size());
        }
    }
    m_counts->setText(dotted({Text::tr("%n clusters", "%n cluster", rows.size()).translated(),
                              Text::tr("%n nodes", "%n node", nodes).translated()}));
    m_banner->setText(homeBanner(m_context.attention.needs(), m_context.clusters, now));
    const auto outages = service::outagesOf(m_context.timeline.incidents());
    std::vector<service::Need> needs = m_context.attention.needs();
    for (service::Need& need : needs) {
        if (const auto* of = m_context.clusters.service(need.cluster)) {
            need.clusterName = clusterName(m_context.clusters, of->status()->identity);
        }
        const auto ongoing = std::ranges::find_if(outages, [&need](const service::Outage& each) {
            return each.cluster == need.cluster && each.isOfCluster() && !each.end;
        });
        if (need.kind == service::Need::Kind::Quorum && ongoing != outages.end()) {
            need.since = ongoing->start; // the need itself is new after a sleep or restart
        }
    }
    m_needs->setNeeds(needs, now);
    m_needsCard->setVisible(!m_context.attention.needs().empty());
    m_table->fitHeight(std::max(static_cast<int>(rows.size()), 1));
    m_model->setRows(std::move(rows));
    const auto shown = chosen(outages, static_cast<Happened>(m_which->currentIndex()));
    m_happened->setData(happenedData(m_context.clusters, shown, now));
    m_events->setItems(happenedEvents(m_context.clusters, shown, now));
}

} // namespace quorate::ui
