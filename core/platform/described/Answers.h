// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/PollResult.h"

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

using systems::HostFacts;
using systems::observationFrom;

struct PollOutput {
    std::map<QString, Answer> answers{};
    HostFacts facts{};
    QString machine{}; ///< a hash of the machine ID
};

/// Splits the output of q_answer and q_facts (resources/node/session.sh).
[[nodiscard]] PollOutput parsePoll(const QByteArray& output, const QByteArray& marker);

/// The line by which a node lists a staged package.
[[nodiscard]] QByteArray stagedRecord(const StagedPackage& package);

} // namespace quorate::platform::described
