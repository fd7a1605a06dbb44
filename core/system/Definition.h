// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/domain/Availability.h"
#include "core/procedure/Loader.h"

#include <memory>

namespace quorate::systems {

/// A value that differs between clusters of one system.
struct Setting {
    QString id{};
    QString title{};
    QString defaultValue{};
};

enum class Shell { Posix, Bare, None };

/// How to recognise and check the vendor's files. Every field may be empty.
struct PackageRules {
    QString fileName{}; ///< a regular expression with the group "version"
    QString check{};    ///< runs on the node after the upload
    QString verify{};   ///< likewise, and proves that the files are the vendor's
};

/// A system.yaml (docs/guide/systems.md). Immutable once loaded.
struct Definition : procedure::SystemActions {
    QString id{};
    QString title{};
    QString folder{};
    bool isShipped = false;
    Shell shell = Shell::Posix;
    bool sudo = false;
    std::vector<Setting> settings{};
    std::map<QString, Instruction> answers{};
    QString jq{};
    int jqLine = 1;    ///< the line of the file on which the program starts
    QString observe{}; ///< the platform that polls instead of `answers` and `jq`
    AvailabilityRules rules{};
    PackageRules package{};
    QString logs{};
    QStringList tlsEndpoints{};
};
using DefinitionPtr = std::shared_ptr<const Definition>;

/// Validation error "bad-system" with file, line and column.
[[nodiscard]] Result<Definition> parseDefinition(const QByteArray& yamlText,
                                                 const QString& fileName);

/// Every command and request in the definition, for review before it is accepted.
[[nodiscard]] QString commandsText(const Definition& definition);

/// The defaults of the settings, overridden by `given`, as variables. Validation error
/// "setting-unknown".
[[nodiscard]] Result<Variables> settingVariables(const Definition& definition,
                                                 const Variables& given);

} // namespace quorate::systems
