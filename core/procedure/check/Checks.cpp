// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/check/Checks.h"

#include "core/procedure/check/Catalogue.h"
#include "core/quorum/Overrides.h"
#include "core/quorum/Service.h"

#include <algorithm>
#include <array>

namespace quorate::procedure {
namespace detail {

bool CheckInput::isDone(const NodeId& node) const
{
    return std::find(context.doneNodes.begin(), context.doneNodes.end(), node)
           != context.doneNodes.end();
}

qint64 CheckInput::number(const char* key) const
{
    const auto found = spec.parameters.find(QString::fromLatin1(key));
    return found == spec.parameters.end() ? 0 : found->second.toLongLong();
}

QString CheckInput::nameOf(const NodeId& node) const
{
    const NodeRecord* record = snapshot.node(node);
    return record != nullptr && !record->name.isEmpty() ? record->name : node.value;
}

bool CheckInput::isWorker(const NodeRecord& node) const
{
    const auto callsIt = [&node](const NodeRecord& other) {
        const PeerView* view = other.last ? other.last->viewOf(node.id) : nullptr;
        return view != nullptr && view->worker;
    };
    return (node.last && node.last->self.worker) || std::ranges::any_of(snapshot.nodes, callsIt);
}

Finding passed(const Text& text) { return {CheckOutcome::Passed, std::nullopt, text}; }
Finding failed(const Text& text, const std::optional<NodeId>& node)
{
    return {CheckOutcome::Failed, node, text};
}
Finding unknown(const Text& text, const std::optional<NodeId>& node)
{
    return {CheckOutcome::Unknown, node, text};
}
Finding notVerified(const Text& text)
{
    return {CheckOutcome::NotVerified, std::nullopt, text, {}, kNeverVerifiable};
}

} // namespace detail

namespace {

struct CatalogueEntry {
    const char* id;
    detail::CheckFunction check;
    const char* parameters; ///< separated by spaces
};

constexpr std::array<CatalogueEntry, 14> kCatalogue{{
    {"all-nodes-ready", detail::checkAllReady, ""},
    {"quorum-margin", detail::checkMargin, ""},
    {"no-disagreements", detail::checkDisagreements, ""},
    {"no-foreign-work", detail::checkForeignWork, ""},
    {"node-conditions", detail::checkConditions, ""},
    {"activations-current", detail::checkActivations, ""},
    {"verification-passed", detail::checkVerification, ""},
    {"versions-supported", detail::checkVersions, ""},
    {"package-staged-everywhere", detail::checkStaged, ""},
    {"disk-free", detail::checkDisk, "bytes-min package-copies"},
    {"backup-recent", detail::checkBackup, ""},
    {"snapshot-taken", detail::checkSnapshotTaken, ""},
    {"odd-voters", detail::checkOddVoters, ""},
    {"mixed-versions", detail::checkMixedVersions, ""},
}};

const CatalogueEntry* entryOf(const QString& id)
{
    const auto found =
        std::find_if(kCatalogue.begin(), kCatalogue.end(),
                     [&](const CatalogueEntry& entry) { return id == QLatin1String(entry.id); });
    return found == kCatalogue.end() ? nullptr : &*found;
}

/// Whether the procedure exists to put this right, or the operator has overridden it.
bool isExcused(const detail::CheckInput& in, const detail::Finding& finding)
{
    const quorum::Policy& policy = in.context.policy;
    const QString& id = in.spec.id;
    if (finding.outcome == CheckOutcome::Passed || !finding.problem.isEmpty()) {
        return false;
    }
    const CheckResult found{id, {}, {}, finding.outcome, finding.node, finding.text, {}};
    if (excusesResult(policy.repairs, found)
        || (id == u"node-conditions" && toleratesErrors(policy))) {
        return true;
    }
    if (!isUnderRepair(in.assessment, policy)) {
        return false;
    }
    if (id == u"quorum-margin") {
        return true; // the gate still decides for each node
    }
    if (id == u"no-disagreements" && policy.repairs.contains(finding.code)) {
        return true;
    }
    const bool isUnknown = finding.outcome == CheckOutcome::Unknown;
    const quorum::VoterVerdict* voter = in.assessment.verdictOf(finding.node.value_or(NodeId{}));
    return policy.repairs.contains(quorum::kNotReady)
           && (voter == nullptr
                   ? isUnknown && (id == u"no-disagreements" || id == u"mixed-versions")
                   : voter->state != quorum::VoterState::Ready
                         && (isUnknown || id == u"all-nodes-ready" || id == u"node-conditions"));
}

CheckResult resultOf(const detail::CheckInput& in, const detail::Finding& finding)
{
    const CheckSpec& spec = in.spec;
    const bool isNotice = finding.outcome == CheckOutcome::NotVerified || isExcused(in, finding);
    return CheckResult{finding.problem.isEmpty() ? spec.id : finding.problem,
                       finding.problem.isEmpty() ? spec.title : Text::tr("The service is healthy"),
                       isNotice ? Severity::Info : spec.severity,
                       finding.outcome,
                       finding.node,
                       finding.text,
                       finding.cure.isEmpty() ? spec.cure : finding.cure,
                       finding.code};
}

} // namespace

QString findingKeyOf(const CheckResult& result)
{
    const bool hasAnswer = result.outcome == CheckOutcome::Failed;
    return quorum::findingKey(result.id, result.node.value_or(NodeId{}),
                              hasAnswer ? result.text : Text());
}

bool excusesResult(const QStringList& excused, const CheckResult& result)
{
    return !excused.isEmpty()
           && (excused.contains(result.id) || excused.contains(findingKeyOf(result))
               || (result.outcome == CheckOutcome::Unknown
                   && excused.contains(quorum::findingKey(result.id, {}, {}))));
}

bool needsAcceptance(const CheckResult& result)
{
    return result.severity == Severity::Warning && result.outcome != CheckOutcome::Passed
           && result.code == kNeedsAcceptance;
}

CheckResult asBlocking(CheckResult result)
{
    result.severity = Severity::Error;
    if (result.outcome == CheckOutcome::NotVerified) {
        result.outcome = CheckOutcome::Unknown;
    }
    return result;
}

Text snapshotAdvice(const Plan& plan)
{
    const auto check =
        std::ranges::find(plan.checks, QLatin1String("snapshot-taken"), &CheckSpec::id);
    if (check == plan.checks.end()) {
        return {};
    }
    const bool hasBegun =
        std::ranges::count(plan.warnings, QLatin1String("on-target-already"), &PlanWarning::id) > 0;
    return hasBegun ? detail::keepSnapshots() : check->cure;
}

Text consentText(const CheckResult& result)
{
    if (result.code == kUpgradeBegun) {
        return Text::tr("I have kept the snapshots from before the first node was upgraded, and "
                        "will not replace them. (Quorate cannot verify this.)");
    }
    return result.id == QLatin1String("snapshot-taken")
               ? Text::tr("I have taken a snapshot of every node. (Quorate cannot verify this.)")
               : Text::sentences({result.text});
}

QStringList checkIds()
{
    QStringList out;
    for (const CatalogueEntry& entry : kCatalogue) {
        out.append(QString::fromLatin1(entry.id));
    }
    return out;
}

QStringList checkParameters(const QString& id)
{
    const CatalogueEntry* entry = entryOf(id);
    return entry == nullptr
               ? QStringList()
               : QString::fromLatin1(entry->parameters).split(QLatin1Char(' '), Qt::SkipEmptyParts);
}

std::vector<CheckResult> runChecks(const std::vector<CheckSpec>& specs,
                                   const ClusterSnapshot& snapshot, const CheckContext& context)
{
    const quorum::Assessment assessment =
        quorum::findFaults(*quorum::read(snapshot, context.now, context.policy));
    std::vector<CheckResult> out;
    out.reserve(specs.size());
    for (const CheckSpec& spec : specs) {
        if (context.nextNode && !spec.beforeEachNode) {
            continue;
        }
        const CatalogueEntry* entry = entryOf(spec.id);
        const detail::CheckInput in{spec, snapshot, context, assessment};
        const detail::Findings findings =
            entry != nullptr
                ? entry->check(in)
                : detail::Findings{detail::unknown(
                    Text::tr("This version of Quorate does not support the check \"%1\"")
                        .arg(spec.id))};
        for (const detail::Finding& finding : findings) {
            if (std::ranges::count(context.beside, finding.node) == 0) {
                out.push_back(resultOf(in, finding));
            }
        }
    }
    return out;
}

} // namespace quorate::procedure
