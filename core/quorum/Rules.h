// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Evidence.h"

/// The availability rules of a system definition. Such a node is judged only by its own answer,
/// because member lists go on calling a dead peer healthy.
namespace quorate::quorum::detail {

/// Replaces the majority count in `a` with that of the rules, if there are others.
void countRules(const Evidence& evidence, const std::vector<Judgement>& judgements, Assessment& a);

/// Reasons to doubt that the hosts are the members of one cluster, each listed once.
[[nodiscard]] TextList findInventoryConflicts(const Evidence& evidence);

/// One text for each thing that several nodes own (NodeSelf::owns).
[[nodiscard]] TextList doubleClaims(const Evidence& evidence);

/// "primary: host-1", "replica in sync: 2 ready, 1 needed".
[[nodiscard]] Text ruleText(const Evidence& evidence, const RuleCount& count);
[[nodiscard]] TextList brokenRules(const Evidence& evidence, const Assessment& a);
/// `out` says which nodes are not ready, and may be empty.
[[nodiscard]] Sentence rulesSentence(const Evidence& evidence, const Assessment& a,
                                     const Text& out);

/// Whether every rule still holds without one node.
struct RulesWithout {
    Verdict verdict = Verdict::Yes;
    Text text{};     ///< the rules in the way, or all of them
    Text sentence{}; ///< as GateVerdict::sentence
};
[[nodiscard]] RulesWithout rulesWithout(const Evidence& evidence, const Assessment& a,
                                        const GateRequest& request, bool isReady);

/// Whether the request is for the only voter, whose outage has been accepted.
bool isPlannedOutage(const Evidence& evidence, const Assessment& a, const GateRequest& request);

} // namespace quorate::quorum::detail
