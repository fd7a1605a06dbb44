// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Words.h"
#include "core/procedure/yaml/YamlReader.h"
#include "core/system/Definition.h"
#include "core/system/Library.h"

namespace quorate::systems::detail {

namespace yaml = procedure::yaml;
using procedure::word;

inline constexpr qsizetype kRoleMax = 60; ///< also how much of a wrong name an error shows

/// A system.yaml that is being read: its errors, and the sections that were read so far.
struct Reading {
    yaml::Report& report;
    Definition& out;
    Library& library;

    [[nodiscard]] bool isFormat2() const { return out.format >= 2; }
    /// The fields of a map: `always`, and in format 2 also `added`.
    [[nodiscard]] QStringList known(std::initializer_list<const char*> always,
                                    std::initializer_list<const char*> added) const;
};

[[nodiscard]] QStringList fields(std::initializer_list<const char*> names);
/// Whether the regular expression matches all of `text`.
[[nodiscard]] bool matches(const char* pattern, const QString& text);
/// A map that may be absent.
[[nodiscard]] yaml::MapReader section(const Reading& file, yaml::MapReader& in, const char* key,
                                      const QStringList& known);
/// The entries of a map whose keys are names that match `pattern`.
[[nodiscard]] const std::vector<yaml::Entry>& named(const Reading& file, yaml::MapReader& in,
                                                    const char* key, const char* pattern);

/// A field that is one text or a list of them.
[[nodiscard]] QStringList oneOrMore(yaml::MapReader& in, const char* key);

/// A shell command; empty if the field is absent.
[[nodiscard]] QString script(const Reading& file, yaml::MapReader& in, const char* key);
[[nodiscard]] bool hasRequests(const yaml::MapReader& in);
/// Checks what depends on the rest of the definition. Only an action may save files.
[[nodiscard]] Instruction requests(const Reading& file, yaml::MapReader& in, bool maySave = false);
/// The field `run`, `request` or `requests`.
[[nodiscard]] Instruction instruction(const Reading& file, yaml::MapReader& in,
                                      bool maySave = false);

} // namespace quorate::systems::detail
