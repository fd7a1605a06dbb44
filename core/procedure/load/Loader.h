// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include <functional>

namespace quorate::procedure {

/// What a procedure takes from its system's definition.
struct SystemActions {
    std::map<QString, act::Command> actions{};
    QString runningVersion{};      ///< for runningVersionOf
    QByteArray sha256{};           ///< of the file's bytes
    QByteArray digest{};           ///< of what the definition executes
    QByteArrayList formerSha256{}; ///< of earlier files that count as the same definition
    QStringList settingIds{};      ///< texts may refer to them
    HostKinds kinds{};
};
/// Returns null if there is no definition with this id.
using SystemLookup = std::function<const SystemActions*(const QString& id)>;

/// Parses a procedure. Validation errors name file:line:column, the field and its allowed values.
/// Unknown fields and capabilities are errors. Size, depth and step count are limited.
/// `resources/procedures/procedure.schema.json` is the same contract for editors; a test keeps the
/// two in sync.
[[nodiscard]] Result<Procedure> parseProcedure(const QByteArray& yaml, const QString& fileName,
                                               const SystemLookup& systems = {});
/// All procedures that come with Quorate (compiled in), then those of `folder` (operator's copies;
/// may be empty).
[[nodiscard]] Result<std::vector<Procedure>> loadProcedures(const QString& folder = {});

} // namespace quorate::procedure
