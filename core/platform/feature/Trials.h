// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/domain/Observation.h"

#include <QJsonObject>

namespace quorate::platform {

/// One poll of a node, with every intermediate result.
struct Trial {
    QJsonObject answers{};           ///< the input of the jq program
    QJsonObject output{};            ///< its output; empty if it failed
    Result<Observation> observation; ///< or why the output is not one
};

/// Optional interface of a Platform: shows how a system definition arrives at its verdict.
class Trials {
public:
    virtual ~Trials() = default;

    /// Fails only if the node could not be polled at all.
    [[nodiscard]] virtual Async<Trial> trial(NodeId node) = 0;
    /// Masks the secret settings that polls have used.
    [[nodiscard]] virtual QByteArray withoutSecrets(QByteArray text) const = 0;
};

} // namespace quorate::platform
