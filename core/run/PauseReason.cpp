// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/PauseReason.h"

#include <algorithm>
#include <array>

namespace quorate::run {
namespace {

constexpr auto kPauses = std::to_array<PauseTraits>({
    {.reason = PauseReason::Paused,
     .code = "paused",
     .title = QT_TRANSLATE_NOOP("Text", "The run is paused"),
     .next = QT_TRANSLATE_NOOP("Text", "Resume when you are ready."),
     .offers = PauseOffers::NextStep,
     .isPlanned = true,
     .goesOnByItself = true},
    {.reason = PauseReason::Interrupted,
     .code = "interrupted",
     .title = QT_TRANSLATE_NOOP("Text", "The run was interrupted and is not making progress"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Resume the run. Quorate first checks every node to find out what was completed."),
     .goesOnByItself = true},
    {.reason = PauseReason::HandedOver,
     .code = "handed-over",
     .title =
         QT_TRANSLATE_NOOP("Text", "The run has been handed over and is waiting for a colleague"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Ask a colleague to take it over, or resume it to take it back."),
     .isPlanned = true},
    {.reason = PauseReason::StartHeld,
     .code = "start-held",
     .title = QT_TRANSLATE_NOOP("Text", "The scheduled run is on hold"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Resume the run and keep Quorate running, or cancel the run."),
     .isPlanned = true},
    {.reason = PauseReason::StartMissed,
     .code = "start-missed",
     .next = QT_TRANSLATE_NOOP("Text",
                               "The run will not start by itself. Start it now, or cancel it and "
                               "schedule a new one.")},
    {.reason = PauseReason::StartRefused,
     .code = "start-refused",
     .title = QT_TRANSLATE_NOOP("Text", "The scheduled run did not start"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Fix the problem and start the run, or cancel it and plan again.")},
    {.reason = PauseReason::JournalFailed,
     .code = "journal-failed",
     .title = QT_TRANSLATE_NOOP("Text", "The run stopped because its journal cannot be written"),
     .next = QT_TRANSLATE_NOOP("Text", "Free up disk space on this computer, then resume.")},
    {.reason = PauseReason::LeaseHeld,
     .code = "lease-held",
     .title = QT_TRANSLATE_NOOP("Text", "The maintenance lease is in use"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Contact its holder or wait until the lease is released, then resume."),
     .isOfLease = true},
    {.reason = PauseReason::LeaseLost,
     .code = "lease-lost",
     .title = QT_TRANSLATE_NOOP("Text", "Another operator has taken over the maintenance lease"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Find out who is working on the cluster, then resume to request the lease again."),
     .isOfLease = true},
    {.reason = PauseReason::LeaseUnreachable,
     .code = "lease-unreachable",
     .title = QT_TRANSLATE_NOOP("Text", "Cannot acquire the maintenance lease"),
     .next = QT_TRANSLATE_NOOP("Text", "Check the connection to the cluster, then resume."),
     .isOfLease = true},
    {.reason = PauseReason::PlanOutdated,
     .code = "plan-outdated",
     .title = QT_TRANSLATE_NOOP("Text", "The plan is out of date for %1"),
     .next = QT_TRANSLATE_NOOP(
         "Text",
         "Cancel this run and create a new plan. It will skip nodes that are already upgraded.")},
    {.reason = PauseReason::GateRefused,
     .code = "gate-refused",
     .next = QT_TRANSLATE_NOOP("Text", "Then resume to repeat the quorum check.")},
    {.reason = PauseReason::GateUnknown,
     .code = "gate-unknown",
     .title = QT_TRANSLATE_NOOP("Text", "The quorum check for %1 was inconclusive"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Make sure that every node responds, then resume to repeat the quorum check.")},
    {.reason = PauseReason::ChecksFailed,
     .code = "checks-failed",
     .title = QT_TRANSLATE_NOOP("Text", "The checks for %1 did not pass"),
     .next = QT_TRANSLATE_NOOP("Text", "Fix these problems, then resume to repeat the checks.")},
    {.reason = PauseReason::PreflightFailed,
     .code = "preflight-failed",
     .title = QT_TRANSLATE_NOOP("Text", "The preflight checks failed on %1"),
     .next = QT_TRANSLATE_NOOP("Text", "Fix these problems, then resume to repeat the checks.")},
    {.reason = PauseReason::NotWhole,
     .code = "not-whole",
     .title = QT_TRANSLATE_NOOP("Text", "%1 is back, but failed the checks after its maintenance"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Fix these problems and resume, or accept each one by name."),
     .isFailure = true},
    {.reason = PauseReason::InspectionSilent,
     .code = "inspection-silent",
     .title = QT_TRANSLATE_NOOP("Text", "The checks on %1 timed out"),
     .next = QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume.")},
    {.reason = PauseReason::NotRepaired,
     .code = "not-repaired",
     .title = QT_TRANSLATE_NOOP("Text", "All steps have finished, but a problem remains"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Inspect these nodes and resume to check again, or end this run and plan again."),
     .isFailure = true},
    {.reason = PauseReason::ServiceInterrupted,
     .code = "service-interrupted",
     .title = QT_TRANSLATE_NOOP("Text",
                                "The service was interrupted for longer than the procedure allows"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Find the cause before you resume, because the next node may do the same."),
     .isFailure = true,
     .recurs = false},
    {.reason = PauseReason::PointOfNoReturn,
     .code = "point-of-no-return",
     .title = QT_TRANSLATE_NOOP("Text", "The run is paused at the point of no return"),
     .next = QT_TRANSLATE_NOOP("Text", "Test your applications. Then resume, or roll back."),
     .offers = PauseOffers::PassNoReturn,
     .isPlanned = true},
    {.reason = PauseReason::WarningsNotAccepted,
     .code = "warnings-not-accepted",
     .title = QT_TRANSLATE_NOOP("Text", "The checks for %1 reported warnings"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Fix these problems and check again, or accept the warnings."),
     .offers = PauseOffers::AcceptWarnings},
    {.reason = PauseReason::NodeSilent,
     .code = "node-silent",
     .title = QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 is not responding"),
     .next = QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume."),
     .mayLeaveToOperator = true},
    {.reason = PauseReason::DrainUndone,
     .code = "drain-undone",
     .title =
         QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 was returned to service"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Find out why. Then drain the node from its own console and resume, "
                               "or cancel this run and plan again.")},
    {.reason = PauseReason::PackageChanged,
     .code = "package-changed",
     .title = QT_TRANSLATE_NOOP("Text", "The planned package is not ready on %1"),
     .next = QT_TRANSLATE_NOOP("Text", "Stage the package again, then resume.")},
    {.reason = PauseReason::OperationFailed,
     .code = "operation-failed",
     .title = QT_TRANSLATE_NOOP("Text", "\"%2\" failed on %1"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Fix the problem that the node reported, then retry the step."),
     .offers = PauseOffers::Retry,
     .isFailure = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::OutcomeUnknown,
     .code = "outcome-unknown",
     .title = QT_TRANSLATE_NOOP("Text", "Cannot determine whether \"%2\" was completed on %1"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Inspect the node and fix the problem, then retry the step. It is "
                               "repeated only if the node confirms that it was not completed."),
     .offers = PauseOffers::SettleOutcome,
     .isFailure = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::JobLost,
     .code = "job-lost",
     .title = QT_TRANSLATE_NOOP("Text", "The outcome of \"%2\" on %1 is unknown"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Read the step's output and inspect the node. Then run the step "
                                   "again, or mark it as done."),
     .offers = PauseOffers::RunAgain,
     .isFailure = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::StillLeader,
     .code = "still-leader",
     .title =
         QT_TRANSLATE_NOOP("Text", "\"%2\" was not started because %1 still has the leading role"),
     .next = QT_TRANSLATE_NOOP("Text", "Move the role to another node, then resume."),
     .offers = PauseOffers::HandOverAgain},
    {.reason = PauseReason::HostKeyChanged,
     .code = "host-key-changed",
     .title = QT_TRANSLATE_NOOP("Text", "The run cannot continue safely"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Verify the new host key and update your known hosts file, then resume.")},
    {.reason = PauseReason::LimitPassed,
     .code = "limit-passed",
     .title = QT_TRANSLATE_NOOP("Text", "\"%2\" timed out on %1"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Check the node's own console. Then keep waiting, or cancel the run."),
     .offers = PauseOffers::KeepWaiting,
     .isFailure = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::WrongVersion,
     .code = "wrong-version",
     .title = QT_TRANSLATE_NOOP("Text", "The upgrade failed on %1"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Check the upgrade log on the node. To repeat the installation, end "
                               "this run and plan again."),
     .offers = PauseOffers::CheckVersion,
     .isFailure = true},
    {.reason = PauseReason::TargetNotReached,
     .code = "target-not-reached",
     .title = QT_TRANSLATE_NOOP("Text", "All steps have finished, but the upgrade is not complete"),
     .next = QT_TRANSLATE_NOOP(
         "Text", "Inspect these nodes and resume to check again, or end this run and plan again."),
     .offers = PauseOffers::CheckVersion,
     .isFailure = true},
    {.reason = PauseReason::VerificationFailed,
     .code = "verification-failed",
     .title = QT_TRANSLATE_NOOP("Text", "%1 is responding again but failed its own verification"),
     .next = QT_TRANSLATE_NOOP("Text", "Repair the node with the vendor's tools, then resume."),
     .isFailure = true},
    {.reason = PauseReason::ObligationUnverified,
     .code = "obligation-unverified",
     .title =
         QT_TRANSLATE_NOOP("Text", "\"%2\" was completed on %1, but the result cannot be verified"),
     .next = QT_TRANSLATE_NOOP("Text",
                               "Check the service on the node, then resume to verify it again."),
     .isFailure = true},
    {.reason = PauseReason::ObligationOpen,
     .code = "obligation-open",
     .title =
         QT_TRANSLATE_NOOP("Text", "All steps have finished, but a cleanup task is still pending"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Complete the task manually, then cancel the run to end it.")},
    {.reason = PauseReason::NotDone,
     .code = "not-done",
     .title = QT_TRANSLATE_NOOP("Text", "The manual step \"%2\" is not done"),
     .next = QT_TRANSLATE_NOOP("Text", "Resume to return to this step."),
     .isPlanned = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::ValueMissing,
     .code = "value-missing",
     .title = QT_TRANSLATE_NOOP("Text", "A value for \"%2\" is missing"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Find the value in the output or on the node, then enter it."),
     .offers = PauseOffers::EnterValue},
    {.reason = PauseReason::FactMissing,
     .code = "fact-missing",
     .title = QT_TRANSLATE_NOOP("Text", "Cannot determine whether \"%2\" is needed"),
     .next =
         QT_TRANSLATE_NOOP("Text", "Inspect the node. Then check again, run the step or skip it."),
     .offers = PauseOffers::DecideCondition},
    {.reason = PauseReason::WindowClosed,
     .code = "window-closed",
     .title =
         QT_TRANSLATE_NOOP("Text", "The next part would not finish within the maintenance window"),
     .next = QT_TRANSLATE_NOOP(
         "Text",
         "Continue outside the window, or cancel the run and plan the rest for another window."),
     .offers = PauseOffers::OverrunWindow},
    {.reason = PauseReason::OutageRefused,
     .code = "outage-refused",
     .title =
         QT_TRANSLATE_NOOP("Text", "The outage was not started because a node is not responding"),
     .next = QT_TRANSLATE_NOOP("Text", "Check the node and its network connection, then resume.")},
    {.reason = PauseReason::ConnectionLost,
     .code = "connection-lost",
     .title = QT_TRANSLATE_NOOP("Text", "The connection to %1 was lost and cannot be reopened"),
     .next = QT_TRANSLATE_NOOP("Text", "Restore access to the node, then resume."),
     .isFailure = true,
     .mayLeaveToOperator = true},
    {.reason = PauseReason::Manual, .code = "manual", .isPlanned = true},
    {.reason = PauseReason::Unknown,
     .next = QT_TRANSLATE_NOOP("Text", "Check the steps of the run and the state of the nodes "
                                       "before you continue or cancel it.")},
});
static_assert(kPauses.size() == std::size_t(PauseReason::Unknown) + 1);

} // namespace

const PauseTraits& pauseTraits(PauseReason reason) { return kPauses.at(std::size_t(reason)); }

PauseReason pauseReasonOf(const QString& code)
{
    const auto found = std::ranges::find_if(
        kPauses, [&code](const PauseTraits& each) { return code == QLatin1String(each.code); });
    return found == kPauses.end() ? PauseReason::Unknown : found->reason;
}

} // namespace quorate::run
