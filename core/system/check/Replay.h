// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/Jq.h"
#include "core/system/check/Recording.h"

namespace quorate::systems::check {

/// The valid results of the two programs. That of the poll has the added field "verdict".
struct Replayed {
    Result<QJsonObject> discover{};
    Result<QJsonObject> poll{};
};

/// "ready", "not-ready" or "unknown".
[[nodiscard]] QString verdictIn(const QJsonObject& pollResult);

/// The input of a jq program. An answer that was not recorded has failed.
[[nodiscard]] QJsonObject inputOf(const std::map<QString, Instruction>& asked,
                                  const QJsonObject& recorded, bool hasShell);

/// Runs discovery and then the poll on recorded answers. `jq` belongs to `definition`.
[[nodiscard]] Async<Replayed> replay(Jq& jq, const DefinitionPtr& definition,
                                     const Recording& recording);

/// The recording, expecting these results.
[[nodiscard]] Recording expecting(Recording recording, const Replayed& results);

/// Where `actual` is not as expected, by the path below `field`.
[[nodiscard]] std::map<QString, Text> differences(const QString& field, const QJsonValue& expected,
                                                  const QJsonValue& actual);

} // namespace quorate::systems::check
