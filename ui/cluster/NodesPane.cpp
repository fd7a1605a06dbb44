// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/NodesPane.h"

#include "core/base/VisibleText.h"
#include "core/domain/PlatformFacts.h"
#include "core/quorum/NodeReason.h"
#include "core/quorum/Service.h"
#include "ui/cluster/NodeActions.h"
#include "ui/cluster/NodeChoice.h"
#include "ui/common/Format.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/PageScroll.h"

#include <QAction>
#include <QPushButton>

#include <map>

namespace quorate::ui {
namespace {

/// A button that does what an action does, with the action's text, tool tip and enabled state.
QPushButton* makeActionButton(QAction* action, QWidget* parent)
{
    auto* button = new QPushButton(parent);
    button->setObjectName(
        action->objectName().replace(QStringLiteral("Action"), QStringLiteral("Button")));
    const auto follow = [button, action] {
        button->setText(action->text().remove(QLatin1Char('&')));
        button->setEnabled(action->isEnabled());
        button->setToolTip(action->toolTip());
        button->setVisible(action->isVisible() && action->data().toBool());
    };
    follow();
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

void addServices(std::vector<KeyValueItem>& items, const NodeRecord& record, TimePoint now)
{
    for (const ServiceState& service : record.last->self.services) {
        const QString state = service.running ? NodesPane::tr("running") : NodesPane::tr("stopped");
        if (record.isReachable()) {
            items.push_back({service.name, state});
        } else { // the service may have gone down with the node
            items.push_back({service.name,
                             NodesPane::tr("last known: %1, %2 ago")
                                 .arg(state, durationText(now - record.last->observedAt)),
                             TextStyle::Body, Tone::Unknown});
        }
    }
}

void addUpdates(std::vector<KeyValueItem>& items, const NodeSelf& self)
{
    items.push_back({NodesPane::tr("Updates"), !self.updatesAvailable
                                                   ? NodesPane::tr("not checked yet")
                                               : *self.updatesAvailable ? NodesPane::tr("available")
                                                                        : NodesPane::tr("none")});
    items.push_back({NodesPane::tr("Reboot required"), self.rebootNeeded.value_or(false)
                                                           ? NodesPane::tr("yes")
                                                           : NodesPane::tr("no")});
}

std::vector<KeyValueItem> stateFactsOf(const service::ClusterStatus& status,
                                       const NodeRecord& record, TimePoint now)
{
    const quorum::VoterVerdict* verdict = status.assessment.verdictOf(record.id);
    const quorum::Standing standing =
        quorum::standingOf(*status.snapshot, status.assessment, record);
    const StateMark mark =
        markOf(quorum::nodeReasonOf(*status.snapshot, status.assessment, record, verdict).label);
    QString noVote = standing == quorum::Standing::NotMember
                         ? NodesPane::tr("The cluster does not list this node as a member")
                         : NodesPane::tr("This node is not a voter");
    for (const quorum::Learner& learner : quorum::learnersOf(*status.snapshot, status.assessment)) {
        if (learner.id == record.id) {
            noVote =
                learner.isDown
                    ? Text::sentences({quorum::failedJoinText(learner), quorum::failedJoinRemedy()})
                          .translated()
                    : NodesPane::tr("This node is joining the cluster and does not vote yet");
        }
    }
    return {
        {NodesPane::tr("State"), mark.word, TextStyle::Body, mark.tone, mark.glyph},
        {NodesPane::tr("Details"),
         verdict != nullptr ? localTimes(verdict->text.translated(), now) : noVote},
        {NodesPane::tr("Address"), record.address, TextStyle::Fixed},
    };
}

std::vector<KeyValueItem> factsOf(const service::ClusterStatus& status, const NodeRecord& record,
                                  const store::LastKnown* before, TimePoint now)
{
    std::vector<KeyValueItem> items = stateFactsOf(status, record, now);
    if (record.error) {
        items.push_back({NodesPane::tr("Last error"), describe(*record.error).translated(),
                         TextStyle::Body, Tone::Warn});
    }
    if (!record.last) {
        items.push_back({NodesPane::tr("Last response"),
                         before != nullptr
                             ? NodesPane::tr("%1 ago").arg(durationText(now - before->at))
                             : NodesPane::tr("none since Quorate started")});
        return items;
    }
    const NodeSelf& self = record.last->self;
    items.push_back({NodesPane::tr("Last response"),
                     NodesPane::tr("%1 ago").arg(durationText(now - record.last->observedAt))});
    if (!self.kind.isEmpty()) {
        items.push_back({NodesPane::tr("Kind"), self.kind});
    }
    if (kindOf(status.assessment.kinds, record.id).isUpgraded) {
        items.push_back({NodesPane::tr("Version"), self.version.isNull()
                                                       ? NodesPane::tr("unknown")
                                                       : self.version.toString()});
    }
    QStringList roles =
        self.leader ? QStringList(leaderWord(status.identity.rules)) : QStringList();
    std::ranges::transform(self.roles, std::back_inserter(roles), roleWord);
    roles.removeDuplicates();
    if (!roles.isEmpty() && record.isReachable()) {
        items.push_back({NodesPane::tr("Roles"), roles.join(QStringLiteral(", "))});
    }
    if (self.startedAt) {
        items.push_back({NodesPane::tr("Started"), dateTimeText(*self.startedAt)});
    }
    if (self.diskFreeBytes && self.diskTotalBytes) {
        items.push_back({NodesPane::tr("Disk"), NodesPane::tr("%1 free of %2")
                                                    .arg(bytesText(*self.diskFreeBytes),
                                                         bytesText(*self.diskTotalBytes))});
    }
    if (self.cordoned) {
        items.push_back({NodesPane::tr("Scheduling"),
                         NodesPane::tr("cordoned, accepts no new work"), TextStyle::Body,
                         Tone::Warn, Glyph::Triangle});
    }
    if (const Text held = status.hold.sentenceOn({record.id}); !held.isEmpty()) {
        items.push_back({NodesPane::tr("Maintenance"), held.translated()});
    }
    if (self.updatesAvailable || self.rebootNeeded) { // some platforms report neither
        addUpdates(items, self);
    }
    for (const StagedPackage& staged : self.stagedPackages) {
        items.push_back({NodesPane::tr("Staged"), staged.id.value, TextStyle::Fixed,
                         staged.verified ? Tone::Plain : Tone::Bad,
                         staged.verified ? Glyph::Check : Glyph::Cross});
    }
    addServices(items, record, now);
    for (const Condition& condition : self.conditions) {
        items.push_back({NodesPane::tr("Condition"), condition.text.translated(), TextStyle::Body,
                         condition.severity == Severity::Error ? Tone::Bad : Tone::Warn});
    }
    return items;
}

/// Explains why acts are disabled: once if all share the reason, otherwise by name.
QString whyNotText(const QList<QAction*>& actions)
{
    std::map<QString, QStringList> byReason;
    qsizetype shown = 0;
    for (const QAction* action : actions) {
        if (!action->isVisible() || !action->data().toBool()) {
            continue;
        }
        ++shown;
        if (!action->isEnabled()) {
            byReason[action->toolTip()].append(
                action->text().remove(QLatin1Char('&')).remove(QChar(0x2026)));
        }
    }
    QStringList lines;
    for (const auto& [reason, names] : byReason) {
        lines.append(names.size() == shown
                         ? reason
                         : QStringLiteral("%1: %2").arg(names.join(QStringLiteral(", ")), reason));
    }
    return lines.join(QLatin1Char('\n'));
}

/// What each other reachable node reports about this one.
std::vector<KeyValueItem> peersOf(const service::ClusterStatus& status, const NodeId& node,
                                  TimePoint now)
{
    std::vector<KeyValueItem> items;
    for (const NodeRecord& other : status.snapshot->nodes) {
        if (other.id == node
            || (other.last
                && quorum::standingOf(*status.snapshot, status.assessment, other)
                       != quorum::Standing::Member)) {
            continue;
        }
        if (!other.isReachable()) {
            items.push_back(
                {other.name, NodesPane::tr("unreachable"), TextStyle::Body, Tone::Unknown});
            continue;
        }
        if (const NodeRecord* record = status.snapshot->node(node);
            record != nullptr && quorate::factsOf(status.identity.platform).testsLinks) {
            const auto tested = quorum::reaches(*other.last, *record);
            items.push_back({other.name,
                             !tested   ? NodesPane::tr("not verified")
                             : *tested ? NodesPane::tr("reaches this node")
                                       : NodesPane::tr("cannot reach this node"),
                             TextStyle::Body,
                             !tested   ? Tone::Unknown
                             : *tested ? Tone::Ok
                                       : Tone::Bad});
            continue;
        }
        const PeerView* view = other.last->viewOf(node);
        if (view == nullptr) {
            items.push_back({other.name, NodesPane::tr("does not list this node"), TextStyle::Body,
                             Tone::Warn});
            continue;
        }
        QString text = displayState(view->stateText).translated();
        if (view->lastContactAt) {
            text = dotted({text, NodesPane::tr("last contact %1 ago")
                                     .arg(durationText(now - *view->lastContactAt))});
        }
        const Tone tone = view->state == PeerState::Ready  ? Tone::Ok
                          : view->state == PeerState::Down ? Tone::Bad
                                                           : Tone::Warn;
        items.push_back({other.name, text, TextStyle::Body, tone});
    }
    return items;
}

} // namespace

NodesPane::NodesPane(const UiContext& context, NodeActions& actions, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_actions(actions)
{
    const Theme& theme = context.theme;
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    m_filter = new FilterBar(theme, this);
    m_filter->setPlaceholder(tr("Filter nodes"));
    auto* top = new QHBoxLayout;
    top->addWidget(m_filter, 1);
    top->addWidget(makeActionButton(actions.restartAll(), this));
    column->addLayout(top);

    auto* row = new AdaptiveRow(theme, 640, this);
    auto* tableCard = new Card(theme, {}, row, Card::Padding::Flush);
    m_model = makeNodeTableModel(this);
    m_table = new TableView(theme, tableCard);
    m_table->setObjectName(QStringLiteral("nodeTable"));
    m_table->setAccessibleName(tr("Nodes"));
    m_table->setTable(m_model);
    m_table->rememberLayout(context.settings, QStringLiteral("nodes"));
    m_table->setEmptyText(tr("No nodes match the filter."),
                          tr("Clear the filter to see all nodes."));
    tableCard->add(m_table, 1);
    row->add(tableCard, 5);
    row->add(makeDetail(), 3);
    column->addWidget(row, 1);

    connect(m_filter, &FilterBar::textChanged, this, [this](const QString& text) {
        m_table->proxy()->setFilterText(text);
        m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    });
    connect(m_filter, &FilterBar::leaveDown, m_table, [this] { m_table->setFocus(); });
    connect(m_table, &TableView::idActivated, this, [this] { // go to the node's actions
        for (auto* button : m_detailCard->findChildren<QPushButton*>()) {
            if (button->isVisible() && button->isEnabled()) {
                button->setFocus(Qt::OtherFocusReason);
                return;
            }
        }
    });
    m_choice = new NodeChoice(*m_table, m_actions);
    connect(&m_actions, &NodeActions::nodeChanged, this, &NodesPane::refreshDetail);
}

QWidget* NodesPane::makeDetail()
{
    const Theme& theme = m_context.theme;
    m_detailCard = new Card(theme, tr("No node selected"), this, Card::Padding::Bare);
    m_detailCard->setObjectName(QStringLiteral("nodeDetail"));
    m_facts = new KeyValueList(theme, m_detailCard);
    m_peers = new KeyValueList(theme, m_detailCard);
    for (const QList<QAction*>& actions : {m_actions.actions(), m_actions.doors()}) {
        auto* buttons = new FlowLayout(theme.px(8));
        for (QAction* action : actions) {
            buttons->addWidget(makeActionButton(action, m_detailCard));
        }
        m_detailCard->content()->addLayout(buttons);
    }
    m_whyNot = new TextLabel(theme, TextStyle::Caption, {}, m_detailCard, Tone::Muted);
    m_whyNot->setObjectName(QStringLiteral("whyNotLabel"));
    m_whyNot->setWordWrap(true);
    m_detailCard->add(m_whyNot);
    for (QAction* action : m_actions.actions()) {
        connect(action, &QAction::changed, this, &NodesPane::refreshWhyNot);
    }
    m_detailCard->add(m_facts);
    m_peersTitle = new TextLabel(theme, TextStyle::CardTitle, tr("As seen by its peers"),
                                 m_detailCard, Tone::Muted);
    m_detailCard->add(m_peersTitle);
    m_detailCard->add(m_peers);
    m_detailCard->content()->addStretch(1);
    return makeScrollingCard(theme, m_detailCard, this);
}

void NodesPane::setRowMenu(std::function<void(QMenu&, const QStringList&)> fill)
{
    m_table->setRowMenu(std::move(fill));
}

void NodesPane::focusFilter() { m_filter->focusField(); }

void NodesPane::refresh()
{
    if (cluster() == nullptr) {
        m_model->setRows({});
        refreshDetail();
        return;
    }
    // Select a node automatically on the first visit only, so that its details are shown.
    const bool isFirst = isVisible() && !m_actions.wasNodeChosen();
    m_choice->changeRows([this, isFirst] {
        const auto status = cluster()->status();
        const TimePoint now = m_context.clock.now();
        showNodes(*m_model, *cluster(), m_context.timeline, now);
        if (isFirst && m_model->rowCount() > 0 && m_table->selectedIds().isEmpty()) {
            m_table->selectId(m_model->idAt(0));
        }
    });
    m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    refreshDetail();
}

void NodesPane::refreshWhyNot()
{
    const QString text = m_actions.node().isEmpty() ? QString() : whyNotText(m_actions.actions());
    m_whyNot->setText(text);
    m_whyNot->setVisible(!text.isEmpty());
}

void NodesPane::refreshDetail()
{
    refreshWhyNot();
    const NodeId id{m_actions.node()};
    const NodeRecord* record =
        cluster() != nullptr ? cluster()->status()->snapshot->node(id) : nullptr;
    if (record == nullptr) {
        m_detailCard->setTitle(tr("No node selected"));
        m_facts->setItems({});
        m_peers->setItems({});
        return;
    }
    const auto status = cluster()->status();
    const TimePoint now = m_context.clock.now();
    m_detailCard->setTitle(record->name);
    auto facts =
        factsOf(*status, *record, m_context.timeline.lastKnown(status->identity.id, id), now);
    if (quorate::factsOf(status->identity.platform).listsUpdatesOnDemand && record->last
        && !record->last->self.updatesAvailable) {
        // No search for updates will follow.
        std::erase_if(facts, [](const KeyValueItem& fact) { return fact.key == tr("Updates"); });
    }
    if (facts != m_facts->items()) {
        m_facts->setItems(facts);
    }
    const bool hasPeers = reportsPeers(*status->snapshot);
    m_peersTitle->setVisible(hasPeers);
    const auto peers = hasPeers ? peersOf(*status, id, now) : std::vector<KeyValueItem>();
    if (peers != m_peers->items()) {
        m_peers->setItems(peers);
    }
}

} // namespace quorate::ui
