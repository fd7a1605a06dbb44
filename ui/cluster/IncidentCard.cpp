// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/IncidentCard.h"

#include "core/base/VisibleText.h"
#include "core/domain/Newcomers.h"
#include "core/product/LogText.h"
#include "core/quorum/Service.h"
#include "core/run/StopCause.h"
#include "core/service/change/MemberChanges.h"
#include "ui/cluster/FailureWatch.h"
#include "ui/cluster/NodeDoorActions.h"
#include "ui/cluster/OverviewFacts.h"
#include "ui/cluster/RecoveryQuestion.h"
#include "ui/cluster/SilenceQuestion.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/LogTime.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"

#include <span>

namespace quorate::ui {
namespace {

/// Whether all that is wrong with the nodes is that this one is not ready.
bool isOnlyNodeDown(const service::ClusterStatus& status, const NodeId& node)
{
    return std::ranges::all_of(status.assessment.service.problems,
                               [&node](const quorum::Problem& problem) {
                                   return problem.node == node && problem.id == quorum::kNotReady;
                               });
}

/// With `isAll`, the failure is the card's subject. Otherwise it is added as an example.
void addFailure(ProblemCard::Content& content, const service::NodeFailure& failure, bool isAll,
                TimePoint now)
{
    const QString title =
        failure.title(sensibleTimeText(failure.since().value_or(now), now)).translated();
    QStringList quote;
    if (isAll) {
        content.glyph = Glyph::Cross;
        content.tone = Tone::Bad;
        content.title = title;
    } else if (failure.isStopped && !failure.lines.empty()) {
        quote.append(title);
    } else if (!content.quote.isEmpty()) {
        quote.append(content.quote);
    }
    for (const product::LogLine& line : failure.lines) {
        quote.append(visibleText(product::markedLine(line, logTimeText(line.at, now))));
    }
    content.quote = failure.lines.empty() ? content.quote : quote.join(u'\n');
    const QString note = Text::sentences({failure.problem, failure.clockNote()}).translated();
    content.text = QStringList{content.text, note}.join(u' ').trimmed();
}

/// Makes the last action a button, at the cost of those before it.
void makeRoomForLast(BarActions& actions)
{
    constexpr int kOtherButtonsMax = 2;
    using enum BarAction::Rank;
    auto buttons = std::ranges::count(actions, Primary, &BarAction::rank);
    for (BarAction& action : std::span(actions).first(actions.size() - 1)) {
        if (action.rank == Beside && ++buttons > kOtherButtonsMax) {
            action.rank = More;
        }
    }
}

} // namespace

IncidentCard::IncidentCard(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_card(new ProblemCard(context.theme, "incidentCard", this))
    , m_progress(new NoticeBar(context.theme, this))
    , m_failures(new FailureWatch(this))
{
    connect(m_failures, &FailureWatch::explained, this, [this](service::ClusterService* cluster) {
        if (cluster->status()->identity.id == m_cluster) {
            showCluster(cluster);
        }
    });
    m_card->findChild<ActionBar*>()->setProperty("wide", true);
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(m_card);
    column->addWidget(m_progress);
    hide();
}

void IncidentCard::showCluster(service::ClusterService* cluster)
{
    if (cluster == nullptr) {
        m_cluster = {};
        hide();
        return;
    }
    const service::StatusPtr status = cluster->status();
    m_cluster = status->identity.id;
    const auto ways = service::waysOut(*cluster, m_context.upgrades, m_context.runs);
    // A problem with one node's connection must not hide what the others report.
    if (const auto access = accessProblem(*status);
        access && (status->nodesReachable == 0 || ways.empty())) {
        BarActions actions = actionsFor(ways);
        actions.push_back(linkAction(access->id, access->action, BarAction::Rank::Primary));
        m_card->setContent({access->glyph, access->tone, access->text}, actions);
    } else if (!showStoppedRun(*status, ways)) {
        showTrouble(*cluster, ways);
    }
    setVisible(!m_card->isHidden());
}

BarAction IncidentCard::linkAction(const QString& target, const QString& title,
                                   BarAction::Rank rank)
{
    return {target.section(u':', 0, 0) + QLatin1String("IncidentButton"), title,
            [this, target] { Q_EMIT linkChosen(target); }, rank};
}

BarActions IncidentCard::actionsFor(const std::vector<service::WayOut>& ways)
{
    BarActions actions;
    for (const service::WayOut& way : ways) {
        if (way.cause.id != service::causes::kRunStopped) {
            actions.push_back({way.procedure.value + QLatin1String("Button"),
                               way.title.translated() + u'…', [this, way] { begin(way); },
                               BarAction::Rank::More, way.text.translated()});
        }
    }
    return actions;
}

bool IncidentCard::showStoppedRun(const service::ClusterStatus& status,
                                  const std::vector<service::WayOut>& ways)
{
    const auto needs = m_context.attention.needsOf(m_cluster);
    const auto need = std::ranges::find(needs, service::Need::Kind::Run, &service::Need::kind);
    const service::RunViewPtr view = service::activeRunOf(m_context.runs, status);
    // Such as a missed start, which explains no trouble.
    const bool isAside = !view && !status.assessment.service.problems.empty()
                         && (ways.empty() || ways.front().cause.id != service::causes::kRunStopped);
    if (need == needs.end() || isAside) {
        return false;
    }
    const bool isOwn = view && view->attention;
    const bool hasFailed =
        isOwn && (view->attention->isFailure() || need->severity == Severity::Error);
    const run::StopCause cause =
        isOwn ? run::stopCauseOf(*view) : run::StopCause{.detail = need->text};
    BarActions actions = actionsFor(ways);
    actions.push_back(linkAction(isOwn ? QLatin1String("run:") + view->id.value : need->target,
                                 need->action.translated(), BarAction::Rank::Primary));
    const StateMark wait = need->severity == Severity::Info
                               ? StateMark{Glyph::Pause, Tone::Accent, {}}
                               : StateMark{Glyph::Triangle, Tone::Warn, {}};
    m_card->setContent(
        {hasFailed ? Glyph::Cross : wait.glyph,
         hasFailed ? Tone::Bad : wait.tone,
         need->title.translated(),
         cause.error.translated(),
         {},
         localTimes(Text::sentences({Text::join({cause.title, cause.detail}, ": ")}).translated(),
                    m_context.clock.now())},
        actions);
    return true;
}

void IncidentCard::showTrouble(service::ClusterService& cluster,
                               const std::vector<service::WayOut>& ways)
{
    using enum BarAction::Rank;
    const service::StatusPtr status = cluster.status();
    const TimePoint now = m_context.clock.now();
    const auto trouble = service::mainTrouble(*status, ways);
    const NodeRecord* node = trouble ? status->snapshot->node(trouble->node) : nullptr;
    const bool isAwaited =
        node != nullptr && node->isInClusterFile() && !node->last && !node->error; // its first poll
    const bool isNew = node != nullptr && !node->isInClusterFile()
                       && !newcomersIn(*status->snapshot).empty(); // it has a card of its own
    if (ways.empty()
        && (!trouble || isAwaited || isNew
            || service::isExplainedByWork(cluster, m_context.runs, now))) {
        m_card->setContent({});
        return;
    }
    const service::WayOut way = ways.empty() ? service::WayOut() : ways.front();
    const service::Trouble shown = trouble.value_or(service::Trouble{way.title});
    const bool hasButton = way.start != service::WayOut::Start::ByHand;
    const auto failure =
        node != nullptr ? m_failures->failureOf(cluster, node->id, now) : std::nullopt;
    const bool isAll = failure && failure->isStopped && isOnlyNodeDown(*status, node->id);
    // After a failure, unlike after a stop, starting it is pointless until the error is put right.
    const bool isLogFirst = isAll && !failure->lines.empty()
                            && (way.cause.id == service::causes::kUnhealthy
                                || (way.cause.id == service::causes::kStopped
                                    && product::isErrorLine(failure->lines.back())));
    BarActions actions = actionsFor(ways);
    if (hasButton) {
        actions.front().rank = isLogFirst ? More : Primary;
    } else if (!ways.empty() && way.cause.id != service::causes::kRunStopped) {
        actions.erase(actions.begin()); // the card says it all
    }
    if (const auto damaged = service::damagedMemberOf(way);
        damaged && service::memberOffers(cluster).reinitialises) {
        actions.push_back(linkAction(QLatin1String("reinitialise:") + damaged->value,
                                     tr("Reinitialise %1…").arg(damaged->value), Primary));
    }
    if (node != nullptr && status->practice && !node->isReachable()) {
        actions.push_back(linkAction(QLatin1String("power:on:") + node->id.value,
                                     tr("Power on %1").arg(node->name), Primary));
    }
    if (node != nullptr && !node->isReachable()
        && cluster.platform().capabilities().changesMembersByActions) {
        actions.push_back(linkAction(QStringLiteral("members"), tr("Replace a member…"), More));
    }
    if (const auto access = accessProblem(*status)) {
        actions.push_back(linkAction(access->id, access->action, Beside));
    }
    std::ranges::move(nodeActions(cluster, node, isLogFirst ? Primary : Beside),
                      std::back_inserter(actions));
    const bool isOutage = service::headlineOf(*status).state == quorum::ClusterState::Lost;
    ProblemCard::Content content{
        isOutage ? Glyph::Cross : Glyph::Triangle, isOutage ? Tone::Bad : Tone::Warn,
        localTimes(shown.title.translated(), now), shown.quote.translated()};
    if (!isLogFirst) {
        content.advice = hasButton || !trouble ? QString() : way.title.translated();
        content.text = way.text.translated();
    }
    if (failure) {
        addFailure(content, *failure, isAll, now);
    }
    addAcknowledgement(m_context, this, *status, node, content, actions);
    makeRoomForLast(actions);
    m_card->setContent(content, actions);
}

BarActions IncidentCard::nodeActions(service::ClusterService& cluster, const NodeRecord* node,
                                     BarAction::Rank rankOfLog)
{
    using enum platform::NodeDoor::Kind;
    const auto doors =
        node != nullptr ? service::doorsOf(cluster, node->id) : std::vector<service::Door>();
    const bool hasLog = node != nullptr && std::ranges::contains(doors, Logs, &service::Door::kind)
                        && node->isReachable();
    BarActions actions{
        hasLog ? linkAction(QLatin1String("logs:") + node->id.value, tr("Show the log"), rankOfLog)
               : linkAction(QStringLiteral("nodes"), tr("Show nodes"), BarAction::Rank::Beside)};
    if (const auto shell = std::ranges::find(doors, Shell, &service::Door::kind);
        shell != doors.end()) {
        actions.push_back({QStringLiteral("sshIncidentButton"), tr("SSH terminal"),
                           [this, ssh = shell->ssh] { openInTerminal(m_context.dialogs, ssh); },
                           BarAction::Rank::Beside, service::sshLine(shell->ssh)});
    }
    return actions;
}

void IncidentCard::begin(const service::WayOut& way)
{
    if (way.cause.id == systems::kNotUnderstood) {
        Q_EMIT linkChosen(QStringLiteral("test"));
        return;
    }
    switch (way.start) {
    case service::WayOut::Start::ByHand:
        m_context.dialogs.showMessage(
            {.tone = Tone::Plain, .title = way.title.translated(), .text = way.text.translated()},
            [] {});
        break;
    case service::WayOut::Start::Directly:
        askRecovery(
            m_context, *m_progress,
            {m_cluster,
             {.procedure = way.procedure},
             way.title.translated(),
             [this](const RunId& run) { Q_EMIT linkChosen(QLatin1String("run:") + run.value); }});
        break;
    case service::WayOut::Start::WithBackup: Q_EMIT linkChosen(QStringLiteral("backups")); break;
    case service::WayOut::Start::WithPlan:
        Q_EMIT linkChosen(QLatin1String("plan:") + way.procedure.value);
        break;
    }
}

} // namespace quorate::ui
