// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include "core/procedure/yaml/Yaml.h"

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
/// The names of the fields come from `resources/procedures/procedure.schema.json`.
/// The result has the first error; all of them are appended to `errors`.
[[nodiscard]] Result<Procedure> parseProcedure(const QByteArray& yaml, const QString& fileName,
                                               const SystemLookup& systems = {},
                                               std::vector<Error>* errors = nullptr);
/// The same for a procedure that has no file of its own. Its `sha256` is that of `origin`.
[[nodiscard]] Result<Procedure> procedureFrom(const yaml::Node& root, const QByteArray& origin,
                                              const QString& fileName, const SystemLookup& systems,
                                              std::vector<Error>* errors);
/// The ID that a file was meant to have, even if it is not valid YAML. Failing that, its base name.
[[nodiscard]] ProcedureId declaredId(const QByteArray& yamlText, const QString& fileName);
/// All procedures that come with Quorate (compiled in), then those of `folder` (operator's copies;
/// may be empty).
[[nodiscard]] Result<std::vector<Procedure>> loadProcedures(const QString& folder = {});

} // namespace quorate::procedure
