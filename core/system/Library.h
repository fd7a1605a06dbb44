// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Command.h"
#include "core/procedure/yaml/YamlReader.h"

namespace quorate::systems {

/// The shell functions that the scripts of a format 2 definition can call.
class Library {
public:
    /// Those of resources/standard.
    [[nodiscard]] static const Library& standard();

    /// Adds or replaces the functions of a file. Anything but functions and comments is an error.
    void add(const QByteArray& file, procedure::yaml::Report& report);
    /// Adds a variable that is the same in every cluster.
    void define(const QString& name, const QString& value);

    [[nodiscard]] QStringList names() const;
    /// The definitions of everything that `script` uses, directly or not.
    [[nodiscard]] QStringList usedBy(const QString& script) const;
    /// A script that runs `script` under `set -u` and needs nothing else.
    [[nodiscard]] QString linked(const QString& script) const;

private:
    struct Symbol {
        QString code;
        QStringList words;
    };

    std::map<QString, Symbol> m_symbols;
};

/// The text of a file of functions, whatever its line ends.
[[nodiscard]] QString functionsText(const QByteArray& file);

/// The inverse of Library::linked: the script as it was written, and the definitions that it uses.
[[nodiscard]] std::pair<QString, QStringList> unlinked(const QString& script);

} // namespace quorate::systems
