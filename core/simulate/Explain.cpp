// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Explain.h"

#include <algorithm>
#include <array>

namespace quorate::simulate {
namespace {

struct Consequence {
    const char* invariant;
    const char* text;
};

constexpr std::array kConsequences{
    Consequence{
        "below-majority",
        QT_TRANSLATE_NOOP("Text", "The run would take a node offline that is needed for quorum")},
    Consequence{"below-minimum",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would take a node offline that an availability rule needs")},
    Consequence{
        "no-standby",
        QT_TRANSLATE_NOOP(
            "Text", "The run would take the active node offline although no other can take over")},
    Consequence{
        "no-handover",
        QT_TRANSLATE_NOOP(
            "Text",
            "The run would take the active node offline before its handover has taken effect")},
    Consequence{
        "out-of-turn",
        QT_TRANSLATE_NOOP("Text", "The run would start an action before its step is reached")},
    Consequence{
        "two-out",
        QT_TRANSLATE_NOOP(
            "Text",
            "The run would take a node offline before the previous one is back in service")},
    Consequence{
        "batch-apart",
        QT_TRANSLATE_NOOP(
            "Text",
            "The run would go on with a node before the rest of its batch is ready for that")},
    Consequence{
        "leader-early",
        QT_TRANSLATE_NOOP("Text", "The run would take the leader offline before the other nodes")},
    Consequence{"false-success",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would finish without a working target version on every node")},
    Consequence{
        "not-serving",
        QT_TRANSLATE_NOOP("Text", "The run would continue although a node does not serve clients")},
    Consequence{"cannot-return",
                QT_TRANSLATE_NOOP("Text", "The run would stop a node that cannot start again")},
    Consequence{"not-whole",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would continue although a service is missing on a host")},
    Consequence{"left-cordoned", QT_TRANSLATE_NOOP("Text", "The run would leave a node cordoned")},
    Consequence{"left-down",
                QT_TRANSLATE_NOOP("Text", "The run would leave a node out of service")},
    Consequence{"not-restored",
                QT_TRANSLATE_NOOP("Text", "The run would end without completing a cleanup task")},
    Consequence{
        "wrong-value",
        QT_TRANSLATE_NOOP("Text", "The run would pass a missing or wrong value to an action")},
    Consequence{"outside-window",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would take a node offline outside the maintenance window")},
    Consequence{
        "acted-twice",
        QT_TRANSLATE_NOOP("Text", "The run would repeat an action that must run only once")},
    Consequence{"both-ends",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would both undo an outage and pass its point of no return")},
    Consequence{"outage-left-open",
                QT_TRANSLATE_NOOP(
                    "Text", "The run would wait for an operator in an outage that it could undo")},
    Consequence{"never-ends", QT_TRANSLATE_NOOP("Text", "The run would never end")}};

Text causeOf(const Fault& fault)
{
    switch (fault.kind) {
    case FaultKind::NeverReturns: return Text::tr("%1 does not come back");
    case FaultKind::ReturnsOld: return Text::tr("%1 stays on its old version");
    case FaultKind::VerifyFails: return Text::tr("%1 fails its own verification");
    case FaultKind::OperationFails: return Text::tr("an action fails on %1");
    case FaultKind::Unreachable: return Text::tr("%1 becomes unreachable");
    case FaultKind::DiskFull: return Text::tr("the disk of %1 fills up");
    case FaultKind::PeerDies: return Text::tr("%1 goes down");
    case FaultKind::LeaderMoves: return Text::tr("%1 takes the leading role");
    case FaultKind::AnswerLost: return Text::tr("a response from %1 is lost");
    case FaultKind::JobLost: return Text::tr("a job on %1 is killed");
    case FaultKind::NotServing: return Text::tr("%1 comes back ready but does not serve");
    case FaultKind::CannotStart: return Text::tr("the configuration of %1 is broken");
    case FaultKind::LosesService: return Text::tr("another service on %1 does not come back");
    case FaultKind::NoOutput: return Text::tr("an action on %1 prints no value");
    case FaultKind::CoordinatorKilled: break;
    }
    return {};
}

} // namespace

Text explain(const procedure::Plan& plan, const QString& invariant, const Scenario& scenario)
{
    const auto* known = std::ranges::find_if(kConsequences, [&](const Consequence& each) {
        return invariant == QLatin1String(each.invariant);
    });
    const Text consequence =
        known != kConsequences.end()
            ? Text::tr(known->text)
            : Text::tr("The run would break the safety rule \"%1\"").arg(invariant);
    TextList causes;
    for (const Fault& fault : scenario.faults) {
        causes.append(fault.kind == FaultKind::CoordinatorKilled
                          ? Text::tr("Quorate is interrupted")
                          //: What happens, the number of the step, and its title.
                          : Text::tr("%1 at step %2 (\"%3\")")
                                .arg(causeOf(fault).arg(fault.node.value), fault.step + 1,
                                     plan.steps.at(static_cast<std::size_t>(fault.step)).title));
    }
    //: What the run would do, and after which faults.
    return causes.isEmpty() ? Text::tr("%1, even without a fault").arg(consequence)
                            : Text::tr("%1 if %2").arg(consequence, Text::list(causes));
}

} // namespace quorate::simulate
