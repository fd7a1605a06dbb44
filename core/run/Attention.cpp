// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Progress.h"

namespace quorate::run::detail {
namespace {

struct Wording {
    const char* code;
    const char* title; ///< %1: the node or "the cluster", %2: the step
    const char* next;
};

constexpr Wording kWordings[] = {
    {"paused", "The run is paused", "Resume when you are ready."},
    {"interrupted", "The run was interrupted before \"%2\" was finished",
     "Resume: every node is first asked what was done."},
    {"journal-failed", "The run cannot be recorded, so nothing is sent",
     "Make room on the disk of this workstation, then resume."},
    {"lease-held", "Somebody else coordinates this cluster now",
     "Wait until they have finished, or agree with them; then resume."},
    {"lease-lost", "The right to coordinate this cluster was taken over by somebody else",
     "Find out who works on the cluster; then resume, which asks for the right again."},
    {"lease-unreachable", "The right to coordinate this cluster cannot be had: it does not answer",
     "Check the connection to the cluster, then resume."},
    {"plan-outdated", "The plan is not for %1 as it is by now",
     "Cancel this run and make a new plan, which leaves out what is done."},
    {"gate-refused", "%1 can't be taken out now", "Then resume: it is judged again."},
    {"gate-unknown", "It can't be told whether %1 can be taken out safely",
     "Make every node answer, then resume: it is judged again."},
    {"checks-failed", "The checks before %1 do not pass",
     "Solve what is named, then resume. The checks run again."},
    {"warnings-not-accepted", "The checks before %1 warn",
     "Solve what is named and resume, or accept the warnings."},
    {"node-silent", "%1 does not answer, so \"%2\" was not sent",
     "Check the node and its network, then resume."},
    {"drain-undone", "%1 was put back into service, so \"%2\" was not started",
     "Find out why. Then drain it on its own console and resume, or cancel this run and plan "
     "again."},
    {"package-changed", "The package on %1 is not the planned one",
     "Stage the package again, then resume."},
    {"operation-failed", "\"%2\" failed on %1",
     "Read the node's own message, solve the problem, then retry the step."},
    {"outcome-unknown", "It isn't known whether \"%2\" was done on %1",
     "Look at the node itself, solve the problem, then retry the step. It is only sent again when "
     "the "
     "node says that it was not done."},
    {"job-lost", "The outcome of \"%2\" on %1 is unknown",
     "Read the step's output and inspect the node. Then run the step again, or confirm that it was "
     "done."},
    {"still-leader", "%1 still has the leading role, so \"%2\" was not started",
     "Move the role to another node by hand, then resume."},
    {"host-key-changed", "The run cannot continue safely",
     "Verify the new host key and update your known hosts file, then resume."},
    {"limit-passed", "\"%2\" on %1 takes longer than its limit",
     "Look at the node's own console. Then wait again, or cancel the run."},
    {"wrong-version", "%1 came back on another version than the target",
     "Read the node's upgrade log. To repeat the installation, end this run and plan again."},
    {"verification-failed", "%1 came back, and its own verification failed",
     "Repair the node with its vendor's tools, then resume."},
    {"obligation-unverified", "\"%2\" was done on %1, but it cannot be seen",
     "Look at the service on the node, then resume: it is looked at again."},
    {"obligation-open", "The steps are done, but something temporary was not undone",
     "Undo it by hand, then cancel the run to end it."},
    {"not-done", "The manual step \"%2\" is not done", "Resume asks for it again."},
    {"value-missing", "A value for \"%2\" is missing",
     "Find it in the output or on the node, and enter it."},
    {"fact-missing", "It is not known whether \"%2\" is needed",
     "Check the node. Then check again, carry out the step, or skip it."},
    {"window-closed", "The next part would not finish within the maintenance window",
     "Continue outside the window, or cancel the run and plan the rest for another window."},
    {"outage-refused", "The outage was not started, because a node does not answer",
     "Check the node and its network, then resume."},
    {"connection-lost", "The connection to %1 is lost and cannot be reopened",
     "Restore access to the node, then resume."},
};

QString unharmedOf(const procedure::Plan& plan, const RunState& state)
{
    if (!state.nodesDown.empty()) {
        return Text::tr("The outage continues until the stopped services are started again");
    }
    if (state.nodeOut && stepAt(plan, state.current).span == procedure::Span::Spread) {
        return Text::tr("The product upgrades the other nodes by itself");
    }
    if (state.nodeOut) {
        return plan.voters > 1
                   ? Text::tr("This run is working only on %1").arg(state.nodeOut->value)
                   : Text::tr("Nothing else is sent to it");
    }
    return state.current < 0 ? Text::tr("Nothing was sent to any node")
                             : Text::tr("No node is held out by this run");
}

} // namespace

Attention attentionFor(const procedure::Plan& plan, const RunState& state, const QString& code,
                       const QString& what, std::optional<Error> error)
{
    QString node = Text::tr("the cluster");
    QString title = Text::tr("the first step");
    if (state.current >= 0 && state.current < static_cast<int>(plan.steps.size())) {
        const procedure::PlanStep& step = stepAt(plan, state.current);
        node = step.node ? step.node->value : node;
        title = step.title;
    }
    Attention attention;
    attention.code = code;
    attention.error = std::move(error);
    attention.unharmed = code == QLatin1String("drain-undone")
                             ? Text::tr("Its users were not interrupted")
                             : unharmedOf(plan, state);
    for (const Wording& wording : kWordings) {
        if (code == QLatin1String(wording.code)) {
            attention.title = QString::fromLatin1(wording.title)
                                  .replace(QLatin1String("%1"), node)
                                  .replace(QLatin1String("%2"), title);
            attention.next = QString::fromLatin1(wording.next);
        }
    }
    if (code == QLatin1String("operation-failed") && attention.error
        && !attention.error->cure.isEmpty()) {
        const QString& cure = attention.error->cure;
        attention.next = cure.endsWith(u'.') ? cure : cure + u'.';
    }
    if (!what.isEmpty()) {
        // A gate refusal already says what cannot be done.
        attention.title = what.startsWith(QLatin1String("Can't "))
                              ? what
                              : attention.title + QStringLiteral(": ") + what;
    }
    if (attention.title.startsWith(QLatin1String("the cluster"))) { // a node's name stays as it is
        attention.title[0] = QLatin1Char('T');
    }
    return attention;
}

} // namespace quorate::run::detail
