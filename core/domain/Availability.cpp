// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Availability.h"

#include <QStringList>

#include <algorithm>

namespace quorate {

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
    return role.isEmpty() ? head : head + u' ' + role;
}

std::optional<AvailabilityRule> AvailabilityRule::parse(const QString& text)
{
    for (const AvailabilityRule& rule : {AvailabilityRule{Kind::Majority, text.section(u' ', 1)},
                                         AvailabilityRule{Kind::ExactlyOne, text.section(u' ', 1)},
                                         AvailabilityRule{Kind::AtLeast, text.section(u' ', 2),
                                                          text.section(u' ', 1, 1).toInt()}}) {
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

int nodesNeeded(const AvailabilityRules& rules, int nodes)
{
    int needed = rules.empty() ? AvailabilityRule{}.needed(nodes) : 1;
    for (const AvailabilityRule& rule : rules) {
        needed = std::max(needed, rule.needed(nodes));
    }
    return needed;
}

const AvailabilityRule* ownerRule(const AvailabilityRules& rules)
{
    const auto found =
        std::ranges::find(rules, AvailabilityRule::Kind::ExactlyOne, &AvailabilityRule::kind);
    return found == rules.end() ? nullptr : &*found;
}

} // namespace quorate
