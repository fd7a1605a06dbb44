// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/RunFacts.h"

#include "core/procedure/Words.h"
#include "core/procedure/yaml/Yaml.h"
#include "core/run/SnapshotJson.h"

#include <algorithm>
#include <array>

namespace quorate::run {
namespace {

/// Parsing the steps too would take a hundred times as long.
procedure::yaml::Node headingOfPlan(const QByteArray& planYaml)
{
    static constexpr std::array kFields{
        "procedure:", "cluster:", "connected-as:", "ticket:", "purpose:", "rolls-back:"};
    QByteArray heading;
    bool isWanted = false;
    for (const QByteArray& line : planYaml.split('\n')) {
        if (!line.startsWith(' ')) {
            isWanted = std::ranges::any_of(
                kFields, [&line](const char* field) { return line.startsWith(field); });
        }
        if (isWanted) {
            heading += line + '\n';
        }
    }
    return procedure::yaml::parse(heading, {}, {}).value_or(procedure::yaml::Node());
}

} // namespace

RunFacts storedFacts(const QByteArray& planYaml, const QByteArray& summaryJson)
{
    const procedure::yaml::Node heading = headingOfPlan(planYaml);
    const auto field = [&heading](const QString& path) {
        const procedure::yaml::Node* found = heading.findPath(path);
        return found != nullptr ? found->text : QString();
    };
    const QString cluster = heading.find(QStringLiteral("connected-as")) != nullptr
                                ? QStringLiteral("connected-as")
                                : QStringLiteral("cluster");
    const qsizetype purpose = procedure::purposeWords().indexOf(field(QStringLiteral("purpose")));
    RunFacts facts{.clusterName = field(cluster + QStringLiteral("/name")),
                   .environment = environmentFrom(field(cluster + QStringLiteral("/environment")))
                                      .value_or(Environment::Untagged),
                   .ticket = field(QStringLiteral("ticket")),
                   .procedure = ProcedureId{field(QStringLiteral("procedure/id"))},
                   .purpose = static_cast<procedure::Purpose>(std::max<qsizetype>(purpose, 0)),
                   .rollsBack = RunId{field(QStringLiteral("rolls-back"))}};
    if (const auto summary = parseJsonObject(summaryJson).and_then(summaryFromJson)) {
        facts.clusterName = summary->cluster.name;
        facts.environment = summary->cluster.environment;
        facts.startedAt = summary->startedAt;
        facts.hasLeftovers =
            summary->nodeOut || std::ranges::any_of(summary->obligations, &ObligationView::isOpen);
    }
    return facts;
}

} // namespace quorate::run
