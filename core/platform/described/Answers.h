// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/domain/Observation.h"
#include "core/system/Definition.h"

#include <QJsonObject>

namespace quorate::platform::described {

/// The result of one command or request.
struct Answer {
    bool ok = false;
    std::optional<int> status{}; ///< exit status or HTTP status; nullopt: no response
    QByteArray text{};
    Text error{};
    // Only of requests.
    Text failure{};                   ///< which one has failed, and how
    std::optional<QString> printed{}; ///< replaces `text` as an action's output
    Text saved{};                     ///< describes the downloads

    /// As the jq program receives it.
    [[nodiscard]] QJsonObject toJson() const;
};

/// What Quorate itself reads on a host that has a shell.
struct HostFacts {
    QString bootId{};
    QString hostName{};
    std::optional<qint64> diskFreeBytes{};
    std::optional<qint64> diskTotalBytes{};
    std::vector<StagedPackage> staged{};
    std::optional<double> load{};
};

struct PollOutput {
    std::map<QString, Answer> answers{};
    HostFacts facts{};
};

/// Splits the output of q_answer and q_facts (resources/node/session.sh).
[[nodiscard]] PollOutput parsePoll(const QByteArray& output, const QByteArray& marker);

/// The line by which a node lists a staged package.
[[nodiscard]] QByteArray stagedRecord(const StagedPackage& package);

/// Validates the output of a jq program. Protocol error "bad-observation" names the field;
/// kCannotAsk has the sentence of `unknown`. Each of `hosts` has its kind in its settings.
[[nodiscard]] Result<Observation> observationFrom(QJsonObject output, const HostFacts& facts,
                                                  const NodeId& node,
                                                  const std::vector<ClusterFileNode>& hosts,
                                                  const systems::Definition& definition = {});
[[nodiscard]] inline Result<Observation> observationFrom(const QJsonObject& output,
                                                         const HostFacts& facts, const NodeId& node,
                                                         const std::vector<ClusterFileNode>& hosts,
                                                         bool needsVersion)
{
    systems::Definition definition;
    definition.needsVersion = needsVersion;
    return observationFrom(output, facts, node, hosts, definition);
}

} // namespace quorate::platform::described
