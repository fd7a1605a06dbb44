// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Command.h"
#include "core/procedure/yaml/YamlReader.h"

namespace quorate::systems {

/// The shell functions that the scripts of a format 2 definition can call. If a definition reuses
/// the name of a standard function, the standard one is renamed, so that each side calls its own.
class Library {
public:
    /// Those of resources/standard.
    [[nodiscard]] static const Library& standard();
    /// The standard functions that docs/guide/library.md offers to definitions.
    [[nodiscard]] static const QStringList& publicNames();

    /// Adds the functions of a file. Anything but functions and comments is an error.
    void add(const QByteArray& file, procedure::yaml::Report& report);
    /// Adds a variable that is the same in every cluster.
    void define(const QString& name, const QString& value);

    [[nodiscard]] QStringList names() const;
    /// A script of Quorate's own, with the names that the standard functions have here.
    [[nodiscard]] QString withStandardCalls(QString script) const;
    /// A script that runs `script` under `set -u` and needs nothing else.
    [[nodiscard]] QString linked(const QString& script) const;

private:
    struct Symbol {
        QString code;
        QStringList words;
        bool isStandard = false;
    };

    [[nodiscard]] bool isStandard(const QString& name) const;
    /// Renames a standard function, and leaves one in its place that may be replaced.
    void release(const QString& name);
    /// The definitions of everything that `script` uses, directly or not.
    [[nodiscard]] QStringList usedBy(const QString& script) const;

    std::map<QString, Symbol> m_symbols;
    QStringList m_released;
};

/// The names of the functions that the code defines, at any depth.
[[nodiscard]] QStringList functionsDefinedIn(const QString& code);

/// The text of a file of functions, whatever its line ends.
[[nodiscard]] QString functionsText(const QByteArray& file);

/// The inverse of Library::linked: the script as it was written, and the definitions that it uses.
[[nodiscard]] std::pair<QString, QStringList> unlinked(const QString& script);

} // namespace quorate::systems
