// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/estate/GroupHints.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <set>

namespace quorate::service {
namespace {

/// The words of a group's name, with a space between them.
QString wordsOfGroup(const QString& group)
{
    static const QRegularExpression gap(QStringLiteral("[^a-z0-9]+"));
    return group.toLower().replace(gap, QStringLiteral(" ")).trimmed();
}

/// A group whose whole name is an environment, such as "qa" or "tag_Env_qa".
bool isOnlyEnvironment(const QString& words)
{
    static const QRegularExpression whole(QStringLiteral(
        "^((\\w+ )?env(ironment)? )?(prod|prd|production|pre ?prod|staging|stage|stg|"
        "test|testing|dev|development|qa|uat)$"));
    return words.contains(whole);
}

/// Nullopt if the name says nothing. Untagged if it raises a doubt, as "non_prod" does.
std::optional<Environment> environmentOfGroup(const QString& group)
{
    static const QRegularExpression denied(QStringLiteral(R"(\b(non?|not) ?(prod|prd|stag))"));
    static const QRegularExpression staging(QStringLiteral(R"(\b(staging|pre ?prod(uction)?)\b)"));
    static const QRegularExpression production(
        QStringLiteral(R"((?<!\bpre )\b(prod|prd|production)\d*\b)"));
    const QString words = wordsOfGroup(group);
    if (words.contains(denied) || (words.contains(staging) && words.contains(production))) {
        return Environment::Untagged;
    }
    if (words.contains(production)) {
        return Environment::Production;
    }
    if (words.contains(staging)) {
        return Environment::Staging;
    }
    if (!isOnlyEnvironment(words)) { // "test_runners" and "dev_tools" may well be production
        return std::nullopt;
    }
    return words.endsWith(u"stage") || words.endsWith(u"stg") ? Environment::Staging
                                                              : Environment::Test;
}

} // namespace

Environment environmentOfGroups(const std::vector<QStringList>& groups)
{
    std::set<Environment> stated;
    bool isStatedForAll = true;
    for (const QStringList& ofHost : groups) {
        bool isStated = false;
        for (const QString& group : ofHost) {
            if (const auto environment = environmentOfGroup(group)) {
                stated.insert(*environment);
                isStated = true;
            }
        }
        isStatedForAll = isStatedForAll && isStated;
    }
    const bool isClear =
        stated.size() == 1 && (isStatedForAll || stated.contains(Environment::Production));
    return isClear ? *stated.begin() : Environment::Untagged;
}

QString groupOfExactly(const InventoryHosts& inventory,
                       const std::vector<std::vector<std::size_t>>& members, const QString& system)
{
    QMap<QString, std::size_t> covered; // how many members each group has
    QSet<QString> direct;
    std::set<std::size_t> own;
    for (const std::vector<std::size_t>& names : members) {
        QSet<QString> groups;
        for (const std::size_t index : names) {
            const InventoryHost& host = inventory[index];
            own.insert(index);
            groups.unite({host.groups.begin(), host.groups.end()});
            direct.unite({host.ownGroups.begin(), host.ownGroups.end()});
        }
        for (const QString& group : std::as_const(groups)) {
            ++covered[group];
        }
    }
    QStringList fitting = covered.keys(members.size());
    fitting.removeIf([](const QString& group) { return isOnlyEnvironment(wordsOfGroup(group)); });
    for (std::size_t index = 0; index < inventory.size(); ++index) {
        if (!own.contains(index)) {
            fitting.removeIf(
                [&](const QString& group) { return inventory[index].groups.contains(group); });
        }
    }
    const auto prefer = [&fitting](const auto& isBetter) {
        if (std::ranges::any_of(fitting, isBetter)) {
            fitting.removeIf([&isBetter](const QString& group) { return !isBetter(group); });
        }
    };
    prefer([&system](const QString& group) { return group.contains(system, Qt::CaseInsensitive); });
    prefer([&direct](const QString& group) { return direct.contains(group); });
    return fitting.size() == 1 ? fitting.front() : QString();
}

} // namespace quorate::service
