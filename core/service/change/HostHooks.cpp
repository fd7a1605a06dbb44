// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/HostHooks.h"

#include "core/domain/Components.h"
#include "core/domain/Hooks.h"
#include "core/domain/HostNotes.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/change/CommandStep.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kHealthyBeforeHooks = std::chrono::minutes(10); ///< the longest wait

/// Whether an earlier action has left the cleanup task of resources/standard/hooks.sh.
bool owesHooks(const NodeSelf& self)
{
    return std::ranges::any_of(self.conditions, [](const Condition& note) {
        return note.id == kCleanupTaskNote && note.text.english().contains(u"/after-node-due");
    });
}

} // namespace

ChangeStep awaitHealthStep(ClusterService& cluster, const NodeId& node, const Text& failure)
{
    const auto deadline = std::make_shared<TimePoint>(TimePoint::max());
    const auto isHealthy = [node, deadline, failure](const StatusPtr& status) -> Result<bool> {
        const NodeRecord* record = status->snapshot->node(node);
        if (record != nullptr && record->isReachable() && record->last
            && record->last->self.state == NodeState::Ready && record->last->self.serves()) {
            return true;
        }
        *deadline = std::min(*deadline, status->snapshot->takenAt + kHealthyBeforeHooks);
        if (status->snapshot->takenAt < *deadline) {
            return false;
        }
        return fail(ErrorKind::Server, QStringLiteral("not-whole"), failure);
    };
    return {.title = Text::tr("Wait until the node is healthy"),
            .target = {node},
            .send =
                [](platform::Platform&, const platform::IdempotencyKey&, const std::stop_token&) {
                    return ready<OperationStatus>(succeeded({}, Text::tr("Done")));
                },
            .postcheck = [&cluster, isHealthy] { return andThen(cluster.refresh(), isHealthy); }};
}

std::vector<act::Command> hooksOf(const ClusterStatus& status, const NodeId& node)
{
    const NodeRecord* record = status.snapshot->node(node);
    QStringList files =
        record != nullptr && record->last
            ? factOf(record->last->self, kHooksFact).split(u'\n', Qt::SkipEmptyParts)
            : QStringList();
    const auto isAfter = [](const QString& file) { return file.startsWith(u"after-node.d/"); };
    if (!files.isEmpty() && isAfter(files.first())) {
        files.prepend(QString());
    }
    std::vector<act::Command> hooks;
    for (const QString& file : std::as_const(files)) {
        hooks.push_back({.action = isAfter(file) ? kAfterNode : kBeforeNode,
                         .run = {systems::Library::standard().linked(QStringLiteral("hook_run"))},
                         .variables = {{kHookFile, file},
                                       {kHookCluster, status.identity.name},
                                       {QStringLiteral("q_hook_last"), files.last()},
                                       {QStringLiteral("node"), node.value}},
                         .takesNodeAway = false});
    }
    return hooks;
}

void addHookSteps(std::vector<ChangeStep>& steps, ClusterService& cluster,
                  const HostAbsence& absence)
{
    const StatusPtr status = cluster.status();
    const NodeRecord* record = status->snapshot->node(absence.node);
    if (steps.empty() || record == nullptr || !record->isReachable() || !record->last
        || (!absence.leaves && !owesHooks(record->last->self))) {
        return;
    }
    std::vector<ChangeStep> before;
    std::vector<ChangeStep> after;
    for (act::Command hook : hooksOf(*status, absence.node)) {
        const bool isBefore = hook.action == kBeforeNode;
        if (isHookSkipped(hook, absence.overrides)
            || !(isBefore ? absence.leaves : absence.returns)) {
            continue;
        }
        hook.variables[kHookAction] = absence.action;
        hook.variables[QStringLiteral("q_hook_task")] = QStringLiteral("yes"); // no journal has it
        ChangeStep& step = (isBefore ? before : after)
                               .emplace_back(commandStep(hookTitle(hook), absence.node, hook));
        step.request = Text::layout("%1: %2").arg(absence.node.value, step.title);
        step.remedy =
            isBefore ? Text::tr("Correct the hook and try again, or override %1").arg(hookId(hook))
                     : Text::tr("Correct the hook, and run it on the host");
    }
    if (!before.empty()) {
        before.front().leaving = steps.front().leaving;
        before.front().refusal = steps.front().refusal;
        before.front().precheck = steps.front().precheck;
    }
    if (!after.empty()) {
        steps.push_back(
            awaitHealthStep(cluster, absence.node,
                            Text::tr("%1 is not healthy, so its after-node hooks have not run")
                                .arg(absence.node.value)));
    }
    steps.insert(steps.begin(), before.begin(), before.end());
    steps.insert(steps.end(), after.begin(), after.end());
}

} // namespace quorate::service
