// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Availability.h"

#include <QStringList>

#include <algorithm>

namespace quorate {
namespace {
constexpr QLatin1String kKindsMark(" [kinds: ");
constexpr QLatin1String kHostsMark(" [min-hosts: ");
} // namespace

bool AvailabilityRule::counts(const NodeKind& host) const
{
    return (kinds.isEmpty() ? host.isVoter : kinds.contains(host.id))
           && (kind != Kind::ExactlyOne || host.isUpgraded);
}

int AvailabilityRule::counted(int nodes, const NodeKinds& hosts) const
{
    int sum = kinds.isEmpty() || kinds.contains(kOrdinaryKind) ? nodes - int(hosts.size()) : 0;
    for (const auto& [node, host] : hosts) {
        sum += counts(host) ? 1 : 0;
    }
    return sum;
}

int AvailabilityRule::needed(int nodes) const
{
    return kind == Kind::Majority ? std::max(nodes, 0) / 2 + 1 : count;
}

QString AvailabilityRule::toString() const
{
    const QString head = kind == Kind::Majority ? QStringLiteral("majority")
                         : kind == Kind::ExactlyOne
                             ? QStringLiteral("exactly-one")
                             : QStringLiteral("at-least") + u' ' + QString::number(count);
    return (role.isEmpty() ? head : head + u' ' + role)
           + (kinds.isEmpty() ? QString() : kKindsMark + kinds.join(u' ') + u']')
           + (hostsMin == 0 ? QString() : kHostsMark + QString::number(hostsMin) + u']');
}

std::optional<AvailabilityRule> AvailabilityRule::parse(const QString& text)
{
    const QString head = text.section(kHostsMark, 0, 0).section(kKindsMark, 0, 0);
    const auto after = [&text](QLatin1String mark) {
        return text.section(mark, 1).section(u']', 0, 0);
    };
    for (AvailabilityRule rule : {AvailabilityRule{Kind::Majority, head.section(u' ', 1)},
                                  AvailabilityRule{Kind::ExactlyOne, head.section(u' ', 1)},
                                  AvailabilityRule{Kind::AtLeast, head.section(u' ', 2),
                                                   head.section(u' ', 1, 1).toInt()}}) {
        rule.kinds = after(kKindsMark).split(u' ', Qt::SkipEmptyParts);
        rule.hostsMin = after(kHostsMark).toInt();
        if (rule.count > 0 && rule.toString() == text) {
            return rule;
        }
    }
    return std::nullopt;
}

bool countsVoters(const AvailabilityRules& rules)
{
    return std::ranges::all_of(rules, [](const auto& rule) { return rule == AvailabilityRule{}; });
}

int nodesNeeded(const AvailabilityRules& rules, int nodes, const NodeKinds& hosts, int unlisted)
{
    if (countsVoters(rules)) { // then `nodes` are only the voters
        return AvailabilityRule{}.needed(nodes);
    }
    int needed = 1;
    for (const AvailabilityRule& rule : rulesInForce(rules, nodes, hosts, unlisted)) {
        const int more = rule == votersRule(rules) ? unlisted : 0;
        needed = std::max(needed, rule.needed(rule.counted(nodes, hosts) + more) - more);
    }
    return needed;
}

AvailabilityRules rulesInForce(AvailabilityRules rules, int nodes, const NodeKinds& hosts,
                               int unlisted)
{
    std::erase_if(rules, [&, ofVoters = votersRule(rules)](const AvailabilityRule& rule) {
        return rule.kind != AvailabilityRule::Kind::ExactlyOne
               && rule.counted(nodes, hosts) + (rule == ofVoters ? unlisted : 0)
                      < std::max(rule.hostsMin, rule.kinds.isEmpty() ? 0 : 1);
    });
    if (rules.empty()) {
        rules.emplace_back();
    }
    return rules;
}

AvailabilityRule votersRule(const AvailabilityRules& rules)
{
    const auto found =
        std::ranges::find(rules, AvailabilityRule::Kind::Majority, &AvailabilityRule::kind);
    return found == rules.end() ? AvailabilityRule{} : *found;
}

bool isInTotal(const AvailabilityRules& rules, const NodeKind& host)
{
    return host.isVoter || !countsVoters(rules);
}

const AvailabilityRule* ownerRule(const AvailabilityRules& rules)
{
    const auto found =
        std::ranges::find(rules, AvailabilityRule::Kind::ExactlyOne, &AvailabilityRule::kind);
    return found == rules.end() ? nullptr : &*found;
}

} // namespace quorate
