// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/OverviewPane.h"

#include "core/domain/Figures.h"
#include "core/platform/feature/Licences.h"
#include "core/platform/feature/Products.h"
#include "core/service/alert/ActivityFeed.h"
#include "core/service/alert/UpdateWatch.h"
#include "core/service/certificate/ExchangeService.h"
#include "core/service/change/ProductChanges.h"
#include "core/service/team/OtherRuns.h"
#include "ui/cluster/ActiveExchange.h"
#include "ui/cluster/NodeActions.h"
#include "ui/cluster/NodeChoice.h"
#include "ui/cluster/RecoveryCard.h"
#include "ui/cluster/ScheduleText.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/PageScroll.h"

#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kTableRowsShown = 7; ///< the largest supported number of voters
/// Reading licences runs a command on every host, and they rarely change.
constexpr Millis kLicencesEvery = std::chrono::minutes(15);

Async<product::LicenceList> askLicences(service::ClusterService& cluster)
{
    return platform::askOffered<platform::Licences>(
        cluster.platform(), [](platform::Licences& of) { return of.licences(); });
}

void addDifferences(std::vector<AttentionItem>& items, const product::Parity& parity)
{
    const auto add = [&](product::Mend::Kind kind, const QString& text) {
        if (std::ranges::count(parity.mends, kind, &product::Mend::kind) > 0) {
            items.push_back({QStringLiteral("activations"), Glyph::Triangle, Tone::Warn, text,
                             OverviewPane::tr("Show products")});
        }
    };
    add(product::Mend::Kind::Copy, OverviewPane::tr("The nodes have different products"));
    add(product::Mend::Kind::Trust, OverviewPane::tr("The nodes trust different certificates"));
}

void addChange(std::vector<KeyValueItem>& items, const service::ChangeProgress& change)
{
    items.push_back({OverviewPane::tr("Change"), change.title.translated(), TextStyle::Body,
                     Tone::Accent, Glyph::Turning});
    if (change.steps > 1) {
        items.push_back(
            {OverviewPane::tr("Step"), dotted({OverviewPane::tr("%1 of %2")
                                                   .arg(std::min(change.done + 1, change.steps))
                                                   .arg(change.steps),
                                               change.step.translated()})});
    }
    if (!change.message.isEmpty()) {
        items.push_back({OverviewPane::tr("Status"), change.message.translated()});
    }
}

void addExchange(std::vector<KeyValueItem>& items, const service::ExchangeProgress& exchange)
{
    items.push_back({OverviewPane::tr("Change"), exchange.title().translated(), TextStyle::Body,
                     Tone::Accent, Glyph::Turning});
    items.push_back({OverviewPane::tr("Status"), exchange.text().translated()});
}

} // namespace

OverviewPane::OverviewPane(const UiContext& context, NodeActions& actions, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_actions(actions)
    , m_licences(
          *this, context.clock, askLicences,
          [this] {
              if (m_licences.value()) {
                  refresh();
              }
          },
          kLicencesEvery)
    , m_products(*this, context.clock, service::lookAtProducts, [this] {
        if (m_products.value()) {
            refresh();
        }
    })
{
    auto* column = new QVBoxLayout(this);
    const int gap = context.theme.px(14);
    column->setContentsMargins(context.theme.px(20), context.theme.px(16), context.theme.px(20),
                               context.theme.px(16));
    column->setSpacing(gap);
    m_recovery = new RecoveryCard(context, this);
    connect(m_recovery, &RecoveryCard::linkChosen, this, &Pane::linkChosen);
    column->addWidget(m_recovery);
    column->addWidget(makeTopRow());

    auto* tableCard = new Card(context.theme, {}, this, Card::Padding::Flush);
    m_model = makeNodeTableModel(this);
    m_table = new TableView(context.theme, tableCard);
    m_table->setObjectName(QStringLiteral("overviewNodeTable"));
    m_table->setAccessibleName(tr("Nodes"));
    m_table->setTable(m_model);
    m_table->rememberLayout(context.settings, QStringLiteral("overviewNodes"));
    m_table->setEmptyText(tr("No nodes are known yet."),
                          tr("Quorate is contacting the nodes in the cluster file."));
    tableCard->add(m_table, 1);
    column->addWidget(tableCard);
    m_figuresCard = new Card(context.theme, {}, this);
    m_figures = new KeyValueList(context.theme, m_figuresCard);
    m_figures->setObjectName(QStringLiteral("figureList"));
    m_figuresCard->add(m_figures);
    m_figuresCard->hide();
    column->addWidget(m_figuresCard);
    column->addWidget(makeBottomRow(), 1);

    m_choice = new NodeChoice(*m_table, actions);
    connect(&actions, &NodeActions::nodeChanged, m_ring,
            [this] { m_ring->setSelectedId(m_actions.node()); });
    connect(m_ring, &QuorumRing::nodeChosen, m_table, &TableView::selectId);
    connect(m_attention, &AttentionList::actionChosen, this, &Pane::linkChosen);
    connect(&context.runs, &service::RunService::runsChanged, this, &OverviewPane::refreshWork);
    connect(&context.runs, &service::RunService::runChanged, this, &OverviewPane::refreshWork);
    connect(&context.activity, &service::ActivityFeed::changed, this, &OverviewPane::refreshEvents);
    connect(&context.timeline, &service::Timeline::changed, this, &OverviewPane::refreshEvents);
    connect(&context.attention, &service::Attention::changed, this, [this] {
        if (isVisible()) {
            refresh();
        }
    });
    if (context.exchanges != nullptr) {
        connect(context.exchanges, &service::ExchangeService::progressed, this,
                &OverviewPane::refreshWork);
    }
    connect(m_table, &TableView::idActivated, this,
            [this] { Q_EMIT linkChosen(QStringLiteral("nodes")); });
}

QWidget* OverviewPane::makeTopRow()
{
    const Theme& theme = m_context.theme;
    auto* row = new AdaptiveRow(theme, 720, this);
    m_ringCard = new Card(theme, tr("Quorum"), row);
    m_ring = new QuorumRing(theme, m_ringCard);
    m_ring->setObjectName(QStringLiteral("quorumRing"));
    m_ringCaption = new TextLabel(theme, TextStyle::Body, {}, m_ringCard, Tone::Muted);
    m_ringCaption->setWordWrap(true);
    m_ringCard->add(m_ring, 1);
    m_ringCard->add(m_ringCaption);
    row->add(m_ringCard, 23);

    m_historyCard = new Card(theme, tr("Voters ready"), row);
    m_history = new StepChart(theme, m_historyCard);
    m_historyCaption = new TextLabel(theme, TextStyle::Body, {}, m_historyCard, Tone::Muted);
    m_historyCaption->setWordWrap(true);
    m_versions = new TextLabel(theme, TextStyle::Body, {}, m_historyCard);
    m_versions->setObjectName(QStringLiteral("versionsLabel"));
    m_versions->setWordWrap(true);
    m_versions->setTextFormat(Qt::RichText);
    m_historyCard->add(m_history, 1);
    m_historyCard->add(m_historyCaption);
    m_historyCard->add(m_versions);
    row->add(m_historyCard, 38);

    auto* attentionCard = new Card(theme, tr("Needs attention"), row);
    m_attention = new AttentionList(theme, attentionCard);
    m_attention->setObjectName(QStringLiteral("attentionList"));
    attentionCard->add(m_attention);
    attentionCard->content()->addStretch(1);
    row->add(attentionCard, 38);
    return row;
}

QWidget* OverviewPane::makeBottomRow()
{
    const Theme& theme = m_context.theme;
    auto* row = new AdaptiveRow(theme, 600, this);
    auto* workCard = new Card(theme, tr("Current work"), row);
    m_work = new KeyValueList(theme, workCard);
    m_work->setObjectName(QStringLiteral("workList"));
    workCard->add(m_work);
    workCard->content()->addStretch(1);
    auto* eventCard = new Card(theme, tr("Events"), row);
    m_events = new EventList(theme, eventCard);
    m_events->setEmptyText(tr("No events have been recorded yet."));
    eventCard->add(m_events, 1);
    row->add(workCard, 2);
    row->add(eventCard, 3);
    return row;
}

void OverviewPane::setRowMenu(std::function<void(QMenu&, const QStringList&)> fill)
{
    m_table->setRowMenu(std::move(fill));
}

void OverviewPane::onOtherCluster()
{
    m_choice->forget();
    m_licences.forget();
    m_products.forget();
    if (cluster() != nullptr) {
        connect(cluster(), &service::ClusterService::changeProgressed, this,
                &OverviewPane::refreshWork);
    }
}

void OverviewPane::refresh()
{
    m_recovery->showCluster(cluster());
    if (cluster() == nullptr) {
        m_model->setRows({});
        return;
    }
    const auto status = cluster()->status();
    const TimePoint now = m_context.clock.now();
    m_choice->changeRows([&] {
        m_model->setRows(withLastKnown(nodeRows(*status, now), *status, m_context.timeline, now));
    });
    m_ring->setData(ringOf(*status, m_actions.node()));
    m_ringCaption->setText(ringCaption(*status));
    const bool hasVoters = countsVoters(status->identity.rules);
    m_ringCard->setTitle(hasVoters ? tr("Quorum") : tr("Availability"));
    m_historyCard->setTitle(hasVoters ? tr("Voters ready") : tr("Nodes ready"));
    m_historyCard->setCaption(
        (hasVoters ? tr("quorum needs %1") : tr("%1 needed")).arg(status->assessment.majority));
    m_history->setData(historyOf(*status, now));
    m_historyCaption->setText(historyCaption(*status, now));
    m_versions->setText(
        tr("<b>Version</b>&nbsp; %1").arg(versionsText(*status->snapshot).toHtmlEscaped()));
    refreshAttention(*status);
    refreshFigures(*status->snapshot);
    m_table->fitHeight(
        std::clamp(static_cast<int>(status->snapshot->nodes.size()), 1, kTableRowsShown));
    refreshEvents();
    refreshWork();
}

void OverviewPane::refreshAttention(const service::ClusterStatus& status)
{
    const TimePoint now = m_context.clock.now();
    auto attention = attentionOf(status, m_context.attention.needsOf(status.identity.id), now);
    if (status.connection == service::ConnectionState::Connected) {
        m_licences.keepUp(cluster());
    }
    if (const auto& licences = m_licences.value()) {
        const auto more = attentionOf(*licences, now);
        attention.insert(attention.end(), more.begin(), more.end());
    }
    // During a run or an incident, nobody should be invited to upgrade.
    if (m_context.updates != nullptr && !status.lease
        && !m_context.runs.activeRun(status.identity.id)
        && status.assessment.service.problems.empty() && status.assessment.unknown == 0) {
        std::ranges::move(attentionOf(m_context.updates->of(status.identity.id), now),
                          std::back_inserter(attention));
    }
    bool coversProducts = !cluster()->platform().offered<platform::Products>();
    if (status.lease || cluster()->activeChange()) {
        m_products.forget(); // the nodes differ while they are changed one by one
    } else if (status.connection == service::ConnectionState::Connected && !coversProducts) {
        m_products.keepUp(cluster());
    }
    if (const auto& products = m_products.value()) {
        const product::Parity parity = product::parityOf(*status.snapshot, *products);
        addDifferences(attention, parity);
        coversProducts = parity.unseen.isEmpty();
    }
    m_attention->setEmptyText(
        status.assessment.state == quorum::ClusterState::Unknown
            ? tr("Unknown until the nodes respond.")
        : coversProducts
            ? tr("No problems found on the nodes. This list does not cover services.")
            : tr("No problems found on the nodes. This list does not cover services or products."));
    m_attention->setItems(attention);
}

void OverviewPane::refreshFigures(const ClusterSnapshot& snapshot)
{
    std::vector<KeyValueItem> items;
    for (const FigureLine& line : figureLines(snapshot)) {
        items.push_back({line.title.translated(), line.values.translated()});
    }
    if (m_figures->items() != items) {
        m_figures->setItems(items);
    }
    m_figuresCard->setVisible(!items.empty());
}

void OverviewPane::refreshEvents()
{
    if (cluster() != nullptr) {
        m_events->setItems(eventsOf(m_context.activity.entries(),
                                    service::outagesOf(m_context.timeline.incidents()),
                                    cluster()->status()->identity.id, m_context.clock.now()));
    }
}

void OverviewPane::refreshWork()
{
    if (cluster() == nullptr) {
        return;
    }
    std::vector<KeyValueItem> items;
    const auto status = cluster()->status();
    if (const auto active = m_context.runs.activeRun(status->identity.id)) {
        const auto view = m_context.runs.view(*active);
        items.push_back(
            {tr("Run"), view->title.translated(), TextStyle::Body, Tone::Accent, Glyph::Turning});
        items.push_back({tr("Step"), tr("%1 of %2").arg(view->stepNumber).arg(view->steps.size())});
        items.push_back({tr("Status"), view->sentence.translated()});
    }
    if (const service::OtherRunPtr other = service::otherRunOf(*status)) {
        items.push_back({tr("Run"),
                         localTimes(other->headline().translated(), m_context.clock.now()),
                         TextStyle::Body, other->needsPerson() ? Tone::Warn : Tone::Accent});
        items.push_back({tr("Status"),
                         dotted({other->stateText().translated(), other->detail().translated()})});
    }
    for (const auto& active : cluster()->activeActs()) {
        items.push_back({active.node.value,
                         dotted({actTitle(active.act).translated(), active.message.translated()}),
                         TextStyle::Body, Tone::Accent, Glyph::Turning});
    }
    if (const auto& change = cluster()->activeChange()) {
        addChange(items, *change);
    }
    if (const auto* exchange = activeExchange(m_context, status->identity.id)) {
        addExchange(items, *exchange);
    }
    if (items.empty() && status->lease) { // for example, quoratectl is making a change
        items.push_back(
            {tr("Status"), dotted({tr("Locked for maintenance"), status->lease->note})});
    } else if (items.empty()) {
        items.push_back({tr("Status"), tr("Idle"), TextStyle::Body, Tone::Muted});
    }
    if (const QString later =
            scheduledWork(m_context.runs, status->identity.id, m_context.clock.now());
        !later.isEmpty()) {
        items.push_back({tr("Next run"), later, TextStyle::Body, Tone::Accent, Glyph::Ring});
    }
    for (const Text& title : service::openObligations(m_context.runs.runs(), status->identity.id)) {
        items.push_back(
            {tr("Pending cleanup"), title.translated(), TextStyle::Body, Tone::Warn, Glyph::Flag});
    }
    if (const QString lease = leaseText(*status, m_context.clock.now()); !lease.isEmpty()) {
        items.push_back({tr("Maintenance lease"), lease, TextStyle::Body,
                         status->lease ? Tone::Plain : Tone::Muted});
    }
    if (m_work->items() != items) {
        m_work->setItems(items);
    }
}

} // namespace quorate::ui
