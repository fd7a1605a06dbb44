// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/home/HomePage.h"

#include "core/service/alert/UpdateWatch.h"
#include "ui/cluster/ActiveExchange.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Fold.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/common/widget/ProblemCard.h"
#include "ui/common/widget/QuorumBanner.h"

#include <QComboBox>

namespace quorate::ui {

HomePage::HomePage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_backups(context.clusters, context.clock, context.home)
{
    setObjectName(QStringLiteral("homePage"));
    const Theme& theme = context.theme;
    auto* outer = flushLayout<QVBoxLayout>(this, 0);
    outer->addWidget(makeHead());
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    m_first = new ProblemCard(theme, "firstNeed", page);
    column->addWidget(m_first);
    m_needsCard = new Card(theme, {}, page);
    m_othersFold = new Fold(theme, context.settings, "needsFold", {}, m_needsCard);
    m_others = new AttentionList(theme, m_othersFold);
    m_others->setObjectName(QStringLiteral("needList"));
    m_othersFold->add(m_others);
    m_needsCard->add(m_othersFold);
    column->addWidget(m_needsCard);
    column->addWidget(makeClusters());
    column->addWidget(makeHappened());
    column->addStretch(1);
    outer->addWidget(new PageScroll(page, this), 1);

    connect(m_others, &AttentionList::actionChosen, this, [this](const QString& id) {
        const std::vector<service::Need> needs = m_context.attention.needs();
        if (const auto need = std::ranges::find(needs, id, &service::Need::id);
            need != needs.end()) {
            Q_EMIT needChosen(*need);
        }
    });
    connect(m_table, &TableView::idActivated, this, [this](const QString& id) {
        if (m_table->currentIndex().column() == m_model->columnOf(QStringLiteral("certificates"))) {
            Q_EMIT needChosen({.cluster = ClusterId{id}, .target = QStringLiteral("certificates")});
        } else {
            Q_EMIT clusterChosen(ClusterId{id});
        }
    });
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
    auto* timeline =
        new Fold(theme, m_context.settings, "homeTimelineFold", tr("Timeline and filter"), card);
    m_which = new QComboBox(card);
    m_which->setObjectName(QStringLiteral("happenedCombo"));
    m_which->setAccessibleName(tr("Events to show"));
    m_which->addItems({tr("Planned"), tr("Unplanned"), tr("All events")}); // order of Happened
    m_which->setCurrentIndex(static_cast<int>(Happened::NotPlanned));
    m_which->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    timeline->add(m_which);
    m_happened = new HappenedChart(theme, card);
    m_happened->setObjectName(QStringLiteral("happenedChart"));
    timeline->add(m_happened);
    m_events = new EventList(theme, card);
    m_events->setObjectName(QStringLiteral("happenedEvents"));
    m_events->setEmptyText(tr("No such events have been recorded."));
    card->add(m_events, 1);
    card->add(timeline);
    return card;
}

void HomePage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void HomePage::showNeeds(const std::vector<service::Need>& needs)
{
    const TimePoint now = m_context.clock.now();
    std::vector<AttentionItem> others;
    for (const service::Need& need : needs) {
        const bool isError = need.severity == Severity::Error;
        const auto [mild, mildTone] = isIssue(need) ? std::pair(Glyph::Triangle, Tone::Warn)
                                                    : std::pair(Glyph::Ring, Tone::Plain);
        const Glyph glyph = isError ? Glyph::Cross : mild;
        const Tone tone = isError ? Tone::Bad : mildTone;
        const QString title = Text::join({need.clusterName, need.title}, ": ").translated();
        // Only a run records when its trouble began. Anything else may have begun unobserved.
        const QString since =
            need.kind == service::Need::Kind::Run ? tr("Since %1") : tr("Detected %1");
        const QString text =
            sentences({localTimes(need.text.translated(), now),
                       need.since ? since.arg(sensibleTimeText(*need.since, now)) : QString()});
        if (&need == &needs.front()) {
            std::vector<BarAction> actions;
            if (!need.action.isEmpty()) {
                actions.push_back({QLatin1String("need-") + need.id, need.action.translated(),
                                   [this, need] { Q_EMIT needChosen(need); },
                                   BarAction::Rank::Primary, title});
            }
            m_first->setContent({glyph, tone, title, {}, {}, text}, actions);
        } else {
            others.push_back(
                {need.id, glyph, tone, sentences({title, text}), need.action.translated()});
        }
    }
    if (needs.empty()) {
        m_first->setContent({});
    }
    m_others->setItems(others);
    m_othersFold->setTitle(
        Text::tr("%n more issues need attention", "%n more issue needs attention", others.size())
            .translated());
    m_needsCard->setVisible(!others.empty());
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
        if (auto* service = m_context.clusters.service(id)) {
            ClusterRow& row =
                rows.emplace_back(clusterRow(m_context.clusters, *service, m_context.runs, now));
            if (const auto* exchange = activeExchange(m_context, id)) {
                row.work = dotted({row.work, exchange->title().translated()});
            }
            row.system = systemTitle(*service);
            row.certificates = certificatesEnd(*board, id, now);
            if (m_context.updates != nullptr) {
                row.updates = updatesMark(m_context.updates->of(id), now);
            }
            row.versions = versionsOf(*service);
            const auto reported = reportedBackupIn(*service->status()->snapshot, now);
            row.backup = reported ? lastBackup(*reported, now) : lastBackup(m_backups.of(id), now);
            nodes += static_cast<qsizetype>(service->status()->snapshot->nodes.size());
        }
    }
    m_counts->setText(dotted({Text::tr("%n clusters", "%n cluster", rows.size()).translated(),
                              Text::tr("%n nodes", "%n node", nodes).translated()}));
    auto issues = m_context.attention.needs();
    std::erase_if(issues, std::not_fn(isIssue));
    m_banner->setText(homeBanner(issues, m_context.clusters, now));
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
    showNeeds(needs);
    m_table->fitHeight(std::max(static_cast<int>(rows.size()), 1));
    m_model->setRows(std::move(rows));
    const auto shown = chosen(outages, static_cast<Happened>(m_which->currentIndex()));
    m_happened->setData(happenedData(m_context.clusters, shown, now));
    m_events->setItems(happenedEvents(m_context.clusters, shown, now));
}

} // namespace quorate::ui
