// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/query/HostProperties.h"

#include "core/base/HostOutput.h"
#include "core/base/Json.h"
#include "core/platform/described/host/RunOnce.h"
#include "core/platform/described/host/Secrets.h"
#include "core/platform/described/host/WebClient.h"
#include "core/ssh/Diagnosis.h"
#include "core/system/Tasks.h"

#include <QCryptographicHash>
#include <QJsonDocument>

#include <algorithm>

namespace quorate::platform::described {
namespace {

using product::PropertySet;
using NodeProperties = std::pair<NodeId, PropertySet>;

Async<Answer> runForProperties(Hosts& hosts, const NodeId& node, const Instruction& instruction,
                               Variables variables, const Text& failure, bool readsOnly)
{
    variables.merge(hosts.variables(node));
    return andThen(
        runOnce(hosts, node, instruction, variables, kRequestTimeout, readsOnly),
        [&hosts, failure](const Answer& answer) -> Result<Answer> {
            if (answer.ok) {
                return answer;
            }
            const QByteArray said =
                answer.printed.value_or(QString::fromUtf8(answer.text) + answer.error.english())
                    .toUtf8();
            return fail(ErrorKind::Conflict, QStringLiteral("command-failed"),
                        Text::join({failure, answer.failure,
                                    hostOutput(ssh::lastLines(hosts.secrets().hidden(said)))},
                                   ": "));
        });
}

Result<PropertySet> propertySetFrom(const QJsonValue& items)
{
    const QJsonObject list{{QStringLiteral("items"), items}};
    PropertySet set{.id = QStringLiteral("properties"),
                    .title = Text::tr("Properties"),
                    .tag =
                        QString::fromLatin1(QCryptographicHash::hash(QJsonDocument(list).toJson(),
                                                                     QCryptographicHash::Sha256)
                                                .toHex())};
    auto read = itemsOf<product::Property>(items, [](JsonReader& item) {
        return product::Property{item.string("key"), item.string("value"),
                                 product::propertyTypeFrom(item.stringOr("type", {})),
                                 item.optionalString("default"), item.stringOr("description", {})};
    });
    if (!read) {
        return fail(read.error());
    }
    set.properties = *std::move(read);
    std::ranges::sort(set.properties, {}, &product::Property::key);
    return set;
}

Async<PropertySet> propertiesOn(Hosts& hosts, const NodeId& node, const QString& service)
{
    Variables variables = hosts.variables(node);
    variables[QStringLiteral("service")] = service;
    const auto asked = runForProperties(
        hosts, node, hosts.definition()->properties.source, variables,
        Text::tr("Cannot read the properties on %1").arg(node.value), /*readsOnly=*/true);
    return andThen(asked, [&hosts, variables](const Answer& answer) {
        return andThen(hosts.web().jq().evaluate(hosts.definition()->properties.jq, answer.toJson(),
                                                 variables),
                       propertySetFrom);
    });
}

/// Asks the nodes from `index` on, until one answers.
Async<NodeProperties> firstProperties(Hosts& hosts, const QString& service, std::size_t index = 0)
{
    const NodeId node = hosts.file().nodes[index].id;
    const auto next = hosts.then<std::optional<PropertySet>>(
        propertiesOn(hosts, node, service),
        [isLast = index + 1 == hosts.file().nodes.size()](
            const Result<PropertySet>& set) -> Result<std::optional<PropertySet>> {
            if (!set && isLast) {
                return fail(set.error());
            }
            return set ? std::optional(*set) : std::nullopt;
        });
    return andThen(next, [&hosts, service, index, node](const std::optional<PropertySet>& set) {
        return set ? ready<NodeProperties>(NodeProperties{node, *set})
                   : firstProperties(hosts, service, index + 1);
    });
}

std::optional<QString> propertyValueIn(const PropertySet& set, const QString& key)
{
    const product::Property* found = set.find(key);
    return found != nullptr ? std::optional(found->value) : std::nullopt;
}

Result<void> mayChangeProperties(const systems::Definition& definition, const PropertySet& now,
                                 const std::vector<product::PropertyChange>& changes)
{
    for (const product::PropertyChange& change : changes) {
        if (!change.after && !definition.actions.contains(systems::kResetProperty)) {
            return fail(ErrorKind::Precondition, QStringLiteral("not-offered"),
                        Text::tr("Properties cannot be removed on this system"),
                        Text::tr("Set %1 to another value instead").arg(change.key));
        }
        if (const auto value = propertyValueIn(now, change.key);
            value != change.before && value != change.after) {
            return fail(ErrorKind::Conflict, QStringLiteral("changed-meanwhile"),
                        Text::tr("Someone else has changed %1").arg(change.key),
                        Text::tr("Read the properties again"));
        }
    }
    return {};
}

} // namespace

Async<PropertySet> readProperties(Hosts& hosts, const QString& service)
{
    return andThen(firstProperties(hosts, service),
                   [](const NodeProperties& read) -> Result<PropertySet> { return read.second; });
}

Async<PropertySet> writeProperties(Hosts& hosts, const QString& service,
                                   const std::vector<product::PropertyChange>& changes)
{
    const auto write = [&hosts, service, changes](const NodeProperties& read) {
        const NodeId node = read.first;
        Async<Answer> done =
            ready<Answer>(mayChangeProperties(*hosts.definition(), read.second, changes).map([] {
                return Answer{};
            }));
        QStringList earlier;
        for (const product::PropertyChange& change : changes) {
            const Text failure = earlier.isEmpty() ? Text::tr("Cannot change %1").arg(change.key)
                                                   : Text::tr("Changed %2, but cannot change %1")
                                                         .arg(change.key, Text::list(earlier));
            earlier.append(change.key);
            done = andThen(done, [&hosts, node, service, change, failure](const Answer&) {
                return runForProperties(
                    hosts, node,
                    hosts.definition()
                        ->actions.at(change.after ? systems::kSetProperty : systems::kResetProperty)
                        .run,
                    {{QStringLiteral("service"), service},
                     {QStringLiteral("key"), change.key},
                     {QStringLiteral("value"), change.after.value_or(QString())}},
                    failure, /*readsOnly=*/false);
            });
        }
        return andThen(done, [&hosts, node, service](const Answer&) {
            return propertiesOn(hosts, node, service);
        });
    };
    return andThen(
        andThen(firstProperties(hosts, service), write),
        [changes](const PropertySet& after) -> Result<PropertySet> {
            for (const product::PropertyChange& change : changes) {
                if (change.after && propertyValueIn(after, change.key) != change.after) {
                    return fail(
                        ErrorKind::Conflict, QStringLiteral("property-not-saved"),
                        Text::tr("The change was accepted, but %1 does not have the new value")
                            .arg(change.key),
                        Text::tr("Read the properties again"));
                }
            }
            return after;
        });
}

} // namespace quorate::platform::described
