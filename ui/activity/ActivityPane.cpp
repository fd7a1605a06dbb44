// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/activity/ActivityPane.h"

#include "core/service/alert/ActivityFeed.h"
#include "ui/cluster/ScopeLabel.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QCheckBox>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

/// ActivityEntry::kind for display.
QString kindName(const QString& kind)
{
    return kind == u"act"       ? ActivityPane::tr("Action")
           : kind == u"run"     ? ActivityPane::tr("Run")
           : kind == u"trust"   ? ActivityPane::tr("Trust")
           : kind == u"connect" ? ActivityPane::tr("Connection")
           : kind == u"setting" ? ActivityPane::tr("Setting")
                                : kind;
}
SnapshotTableModel<ActivityRow>* makeModel(QObject* parent)
{
    using Row = ActivityRow;
    std::vector<Column<Row>> columns;
    columns.push_back(
        {.info = {.id = QStringLiteral("time"),
                  .title = ActivityPane::tr("Time"),
                  .style = TextStyle::Fixed},
         .text = [](const Row& row) { return dateTimeText(row.at); },
         .sortValue =
             [](const Row& row) { return QVariant(qint64(row.at.time_since_epoch().count())); },
         .toolTip = [](const Row& row) { return utcText(row.at); }});
    columns.push_back(
        {.info = {.id = QStringLiteral("cluster"), .title = ActivityPane::tr("Cluster")},
         .text = [](const Row& row) { return row.cluster; }});
    columns.push_back({.info = {.id = QStringLiteral("who"), .title = ActivityPane::tr("User")},
                       .text = [](const Row& row) { return row.actor; }});
    columns.push_back({.info = {.id = QStringLiteral("kind"), .title = ActivityPane::tr("Type")},
                       .text = [](const Row& row) { return kindName(row.kind); }});
    columns.push_back({.info = {.id = QStringLiteral("text"),
                                .title = ActivityPane::tr("Description"),
                                .stretch = true},
                       .text = [](const Row& row) { return row.text; },
                       .toolTip = [](const Row& row) { return row.text; }});
    return new SnapshotTableModel<Row>(
        std::move(columns), [](const Row& row) { return row.id; }, parent);
}

} // namespace

ActivityPane::ActivityPane(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    m_scope = new ScopeLabel(context, this);
    column->addWidget(m_scope);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("activityNotice"));
    column->addWidget(m_notice);
    m_filter = new FilterBar(theme, this);
    m_filter->setPlaceholder(tr("Filter activity"));
    m_onlyThis = new QCheckBox(tr("Only this cluster"), this);
    m_onlyThis->setObjectName(QStringLiteral("onlyThisCheck"));
    m_filter->addWidget(m_onlyThis);
    column->addWidget(m_filter);
    auto* card = new Card(theme, {}, this, Card::Padding::Flush);
    m_model = makeModel(this);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("activityTable"));
    m_table->setAccessibleName(tr("Activity"));
    m_table->setTable(m_model);
    m_table->rememberLayout(context.settings, QStringLiteral("activity"));
    m_table->sortByColumn(0, Qt::DescendingOrder);
    m_table->setEmptyText(
        tr("No activity yet."),
        tr("Every change made with Quorate on this computer is listed with its time and user."));
    card->add(m_table, 1);
    column->addWidget(card, 1);
    m_selected = new TextLabel(theme, TextStyle::Body, {}, this);
    m_selected->setObjectName(QStringLiteral("activityText"));
    m_selected->setWordWrap(true);
    column->addWidget(m_selected);
    connect(m_table, &TableView::selectedIdsChanged, this, &ActivityPane::showSelected);
    connect(m_filter, &FilterBar::textChanged, this, [this](const QString& text) {
        m_context.activity.includeAll();
        m_table->proxy()->setFilterText(text);
        m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    });
    connect(m_filter, &FilterBar::leaveDown, m_table, [this] { m_table->setFocus(); });
    connect(m_onlyThis, &QCheckBox::toggled, &context.activity, &service::ActivityFeed::includeAll);
    connect(m_onlyThis, &QCheckBox::toggled, this, &ActivityPane::fill);
    connect(&context.activity, &service::ActivityFeed::changed, this, [this] {
        m_filled = false;
        if (isVisible()) {
            refresh();
        }
    });
}

void ActivityPane::showEvent(QShowEvent* event)
{
    Pane::showEvent(event);
    const auto intact = m_context.activity.verify();
    m_notice->setNotice(
        Glyph::Triangle, Tone::Warn,
        intact ? QString()
               : Text::sentences({intact.error().message, intact.error().cure}).translated());
}

void ActivityPane::focusFilter() { m_filter->focusField(); }

void ActivityPane::onOtherCluster() { m_filled = false; }

void ActivityPane::refresh()
{
    if (!m_filled) {
        fill();
    }
}

void ActivityPane::fill()
{
    m_scope->narrowTo(m_onlyThis->isChecked() ? cluster() : nullptr);
    std::vector<ActivityRow> rows;
    for (const auto& entry : m_context.activity.entries()) {
        const bool here = cluster() != nullptr && entry.cluster == cluster()->status()->identity.id;
        if (m_onlyThis->isChecked() && !here) {
            continue;
        }
        QString name;
        if (entry.cluster) {
            auto* service = m_context.clusters.service(*entry.cluster);
            name = service != nullptr ? clusterName(m_context.clusters, service->status()->identity)
                                      : entry.cluster->value;
        }
        rows.push_back({QString::number(entry.sequence), entry.at, entry.actor, name, entry.kind,
                        entry.text.translated()});
    }
    m_model->setRows(std::move(rows));
    m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    m_filled = true;
    showSelected();
}

void ActivityPane::showSelected()
{
    const int description = m_model->columnCount() - 1;
    const QModelIndexList selected = m_table->selectionModel()->selectedRows(description);
    const bool isOne = selected.size() == 1;
    m_selected->setText(isOne ? selected.first().data().toString()
                              : tr("Select an entry to read it in full."));
    m_selected->setTone(isOne ? Tone::Plain : Tone::Muted);
    m_selected->setVisible(m_model->rowCount() > 0);
}

} // namespace quorate::ui
