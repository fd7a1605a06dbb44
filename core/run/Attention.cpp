// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Progress.h"

namespace quorate::run::detail {
namespace {

struct Wording {
    const char* code;
    const char* title; ///< %1: the name of the node or the cluster, %2: the step
    const char* next;
};

constexpr Wording kWordings[] = {
    {"paused", QT_TRANSLATE_NOOP("Text", "The run is paused"),
     QT_TRANSLATE_NOOP("Text", "Resume when you are ready.")},
    {"interrupted", QT_TRANSLATE_NOOP("Text", "The run was interrupted and is not making progress"),
     QT_TRANSLATE_NOOP(
         "Text",
         "Resume the run. Quorate first checks every node to find out what was completed.")},
    {"handed-over",
     QT_TRANSLATE_NOOP("Text", "The run has been handed over and is waiting for a colleague"),
     QT_TRANSLATE_NOOP("Text", "Ask a colleague to take it over, or resume it to take it back.")},
    {"start-held", QT_TRANSLATE_NOOP("Text", "The scheduled run is on hold"),
     QT_TRANSLATE_NOOP("Text", "Resume the run and keep Quorate running, or cancel the run.")},
    {"start-missed", "",
     QT_TRANSLATE_NOOP("Text", "The run will not start by itself. Start it now, or cancel it and "
                               "schedule a new one.")},
    {"start-refused", QT_TRANSLATE_NOOP("Text", "The scheduled run did not start"),
     QT_TRANSLATE_NOOP("Text", "Fix the problem and start the run, or cancel it and plan again.")},
    {"journal-failed",
     QT_TRANSLATE_NOOP("Text", "The run stopped because its journal cannot be written"),
     QT_TRANSLATE_NOOP("Text", "Free up disk space on this computer, then resume.")},
    {"lease-held", QT_TRANSLATE_NOOP("Text", "The maintenance lease is in use"),
     QT_TRANSLATE_NOOP("Text",
                       "Contact its holder or wait until the lease is released, then resume.")},
    {"lease-lost",
     QT_TRANSLATE_NOOP("Text", "Another operator has taken over the maintenance lease"),
     QT_TRANSLATE_NOOP(
         "Text",
         "Find out who is working on the cluster, then resume to request the lease again.")},
    {"lease-unreachable", QT_TRANSLATE_NOOP("Text", "Cannot acquire the maintenance lease"),
     QT_TRANSLATE_NOOP("Text", "Check the connection to the cluster, then resume.")},
    {"plan-outdated", QT_TRANSLATE_NOOP("Text", "The plan is out of date for %1"),
     QT_TRANSLATE_NOOP(
         "Text",
         "Cancel this run and create a new plan. It will skip nodes that are already upgraded.")},
    {"gate-refused", "", QT_TRANSLATE_NOOP("Text", "Then resume to repeat the quorum check.")},
    {"gate-unknown", QT_TRANSLATE_NOOP("Text", "The quorum check for %1 was inconclusive"),
     QT_TRANSLATE_NOOP(
         "Text", "Make sure that every node responds, then resume to repeat the quorum check.")},
    {"checks-failed", QT_TRANSLATE_NOOP("Text", "The checks for %1 did not pass"),
     QT_TRANSLATE_NOOP("Text", "Fix these problems, then resume to repeat the checks.")},
    {"preflight-failed", QT_TRANSLATE_NOOP("Text", "The preflight checks failed on %1"),
     QT_TRANSLATE_NOOP("Text", "Fix these problems, then resume to repeat the checks.")},
    {"not-whole",
     QT_TRANSLATE_NOOP("Text", "%1 is back, but failed the checks after its maintenance"),
     QT_TRANSLATE_NOOP("Text", "Fix these problems and resume, or accept each one by name.")},
    {"inspection-silent", QT_TRANSLATE_NOOP("Text", "The checks on %1 timed out"),
     QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume.")},
    {"not-repaired", QT_TRANSLATE_NOOP("Text", "All steps have finished, but a problem remains"),
     QT_TRANSLATE_NOOP(
         "Text", "Inspect these nodes and resume to check again, or end this run and plan again.")},
    {"service-interrupted",
     QT_TRANSLATE_NOOP("Text", "The service was interrupted for longer than the procedure allows"),
     QT_TRANSLATE_NOOP("Text",
                       "Find the cause before you resume, because the next node may do the same.")},
    {"point-of-no-return", QT_TRANSLATE_NOOP("Text", "The run is paused at the point of no return"),
     QT_TRANSLATE_NOOP("Text", "Test your applications. Then resume, or roll back.")},
    {"warnings-not-accepted", QT_TRANSLATE_NOOP("Text", "The checks for %1 reported warnings"),
     QT_TRANSLATE_NOOP("Text", "Fix these problems and check again, or accept the warnings.")},
    {"node-silent",
     QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 is not responding"),
     QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume.")},
    {"drain-undone",
     QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 was returned to service"),
     QT_TRANSLATE_NOOP("Text", "Find out why. Then drain the node from its own console and resume, "
                               "or cancel this run and plan again.")},
    {"package-changed", QT_TRANSLATE_NOOP("Text", "The planned package is not ready on %1"),
     QT_TRANSLATE_NOOP("Text", "Stage the package again, then resume.")},
    {"operation-failed", QT_TRANSLATE_NOOP("Text", "\"%2\" failed on %1"),
     QT_TRANSLATE_NOOP("Text", "Fix the problem that the node reported, then retry the step.")},
    {"outcome-unknown",
     QT_TRANSLATE_NOOP("Text", "Cannot determine whether \"%2\" was completed on %1"),
     QT_TRANSLATE_NOOP("Text", "Inspect the node and fix the problem, then retry the step. It is "
                               "repeated only if the node confirms that it was not completed.")},
    {"job-lost", QT_TRANSLATE_NOOP("Text", "The outcome of \"%2\" on %1 is unknown"),
     QT_TRANSLATE_NOOP("Text", "Read the step's output and inspect the node. Then run the step "
                               "again, or mark it as done.")},
    {"still-leader",
     QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 still has the leading role"),
     QT_TRANSLATE_NOOP("Text", "Move the role to another node, then resume.")},
    {"host-key-changed", QT_TRANSLATE_NOOP("Text", "The run cannot continue safely"),
     QT_TRANSLATE_NOOP("Text",
                       "Verify the new host key and update your known hosts file, then resume.")},
    {"limit-passed", QT_TRANSLATE_NOOP("Text", "\"%2\" timed out on %1"),
     QT_TRANSLATE_NOOP("Text",
                       "Check the node's own console. Then keep waiting, or cancel the run.")},
    {"wrong-version", QT_TRANSLATE_NOOP("Text", "The upgrade failed on %1"),
     QT_TRANSLATE_NOOP("Text", "Check the upgrade log on the node. To repeat the installation, end "
                               "this run and plan again.")},
    {"target-not-reached",
     QT_TRANSLATE_NOOP("Text", "All steps have finished, but the upgrade is not complete"),
     QT_TRANSLATE_NOOP(
         "Text", "Inspect these nodes and resume to check again, or end this run and plan again.")},
    {"verification-failed",
     QT_TRANSLATE_NOOP("Text", "%1 is responding again but failed its own verification"),
     QT_TRANSLATE_NOOP("Text", "Repair the node with the vendor's tools, then resume.")},
    {"obligation-unverified",
     QT_TRANSLATE_NOOP("Text", "\"%2\" was completed on %1, but the result cannot be verified"),
     QT_TRANSLATE_NOOP("Text", "Check the service on the node, then resume to verify it again.")},
    {"obligation-open",
     QT_TRANSLATE_NOOP("Text", "All steps have finished, but a cleanup task is still pending"),
     QT_TRANSLATE_NOOP("Text", "Complete the task manually, then cancel the run to end it.")},
    {"not-done", QT_TRANSLATE_NOOP("Text", "The manual step \"%2\" is not done"),
     QT_TRANSLATE_NOOP("Text", "Resume to return to this step.")},
    {"value-missing", QT_TRANSLATE_NOOP("Text", "A value for \"%2\" is missing"),
     QT_TRANSLATE_NOOP("Text", "Find the value in the output or on the node, then enter it.")},
    {"fact-missing", QT_TRANSLATE_NOOP("Text", "Cannot determine whether \"%2\" is needed"),
     QT_TRANSLATE_NOOP("Text", "Inspect the node. Then check again, run the step or skip it.")},
    {"window-closed",
     QT_TRANSLATE_NOOP("Text", "The next part would not finish within the maintenance window"),
     QT_TRANSLATE_NOOP(
         "Text",
         "Continue outside the window, or cancel the run and plan the rest for another window.")},
    {"outage-refused",
     QT_TRANSLATE_NOOP("Text", "The outage was not started because a node is not responding"),
     QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume.")},
    {"connection-lost",
     QT_TRANSLATE_NOOP("Text", "The connection to %1 was lost and cannot be reopened"),
     QT_TRANSLATE_NOOP("Text", "Restore access to the node, then resume.")},
};

/// Empty unless another node of the batch is out, or has stopped too.
Text restOfBatchText(const RunState& state)
{
    std::vector<NodeId> stopped;
    for (const Turn& other : state.batch.others) {
        if (other.phase == RunPhase::Paused) {
            stopped.push_back(other.batchNode);
        }
    }
    const std::vector<NodeId> out = nodesHeldInTurns(state);
    if (stopped.empty() && std::ranges::count(out, state.nodeOut) == std::ssize(out)) {
        return {};
    }
    TextList parts;
    if (!stopped.empty()) {
        parts.append(Text::tr("The run has also stopped on %1").arg(listOfNodes(stopped)));
    }
    if (!out.empty()) {
        parts.append(Text::tr("Out of service for this run: %1").arg(listOfNodes(out)));
    }
    return Text::join(parts, ". ");
}

/// Empty if the run has begun, but holds nothing.
Text unharmedOf(const procedure::Plan& plan, const RunState& state)
{
    if (!state.nodesDown.empty()) {
        return Text::tr("The run has not confirmed the end of its planned outage");
    }
    if (Text batch = restOfBatchText(state); !batch.isEmpty()) {
        return batch;
    }
    if (state.nodeOut && stepAt(plan, state.current).span == procedure::Span::Spread) {
        return Text::tr("The product upgrades the other nodes automatically");
    }
    if (state.nodeOut) {
        return plan.voters > 1
                   ? Text::tr("Only %1 is out of service for this run").arg(state.nodeOut->value)
                   : Text::tr("No further commands are being sent to the node");
    }
    // A drained node may still vote, and then it is not `nodeOut`.
    const auto task =
        std::find_if(state.obligations.rbegin(), state.obligations.rend(),
                     [](const ObligationView& each) { return each.isOpen() && each.node; });
    if (task != state.obligations.rend()) {
        return Text::tr("Pending cleanup: %1").arg(task->text());
    }
    return state.current < 0 ? Text::tr("No changes were made to any node") : Text();
}

} // namespace

} // namespace quorate::run::detail

namespace quorate::run {

Attention attentionFor(const procedure::Plan& plan, const RunState& state, const QString& code,
                       const Text& what, std::optional<Error> error)
{
    const procedure::PlanStep none;
    const procedure::PlanStep& step = state.current >= 0 && state.current < std::ssize(plan.steps)
                                          ? stepAt(plan, state.current)
                                          : none;
    const bool isOfHost = state.stage == Stage::Preflight || state.stage == Stage::Compare;
    const QString place = isOfHost ? state.watch.asked.value : detail::placeOf(plan, step);
    Attention attention;
    attention.code = code;
    attention.error = std::move(error);
    attention.unharmed = detail::unharmedOf(plan, state);
    if (code == QLatin1String("drain-undone")) {
        attention.unharmed = Text::tr("Its users were not interrupted");
        attention.reassures = true;
    } else if (attention.unharmed.isEmpty()) {
        attention.unharmed = Text::tr("This run is not keeping any node out of service");
        attention.reassures = true;
    }
    attention.title = what; // a gate refusal needs no title
    for (const detail::Wording& wording : detail::kWordings) {
        if (code != QLatin1String(wording.code)) {
            continue;
        }
        if (const Text title = Text::tr(wording.title); !title.isEmpty()) {
            attention.summary = title.arg(place, step.title);
            attention.detail = what;
            attention.title = Text::join({attention.summary, what}, ": ");
        }
        attention.next = Text::tr(wording.next);
    }
    if (code == QLatin1String("operation-failed") && attention.error
        && !attention.error->cure.isEmpty()) {
        attention.next = Text::sentences({attention.error->cure});
    }
    if (code == QLatin1String("point-of-no-return") && step.span == procedure::Span::Outage) {
        attention.next = Text::tr("Resume to start the outage, or cancel the run.");
    }
    return attention;
}

} // namespace quorate::run
