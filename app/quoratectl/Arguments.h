// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"

#include <QStringList>

#include <vector>

namespace quorate::ctl {

/// An error for an invalid command line (exit code 2). The default cure points to the help.
Error usage(const QString& message, const QString& cure = {});

using OptionSpec = platform::Option;

struct CommandSpec {
    const char* words = "";             ///< "node drain"
    const char* positionals = "";       ///< "NODE"; "KIND NAME"; in brackets if optional
    const char* help = "";              ///< one sentence
    std::vector<const char*> options{}; ///< besides the common ones
};

const std::vector<CommandSpec>& commands();
const std::vector<OptionSpec>& options();

/// A command line, parsed and validated against the tables above.
class Arguments {
public:
    /// Fails with the Validation error "usage", which says what is wrong.
    [[nodiscard]] static Result<Arguments> parse(const QStringList& words);

    [[nodiscard]] QString command() const; ///< "node drain"; empty: none was given
    [[nodiscard]] const QStringList& positionals() const { return m_positionals; }
    [[nodiscard]] QString positional(int index) const { return m_positionals.value(index); }
    [[nodiscard]] bool has(const char* option) const
    {
        return m_options.contains(QString::fromLatin1(option));
    }
    [[nodiscard]] QString value(const char* option, const QString& fallback = {}) const;
    [[nodiscard]] QStringList values(const char* option) const
    {
        return m_options.value(QString::fromLatin1(option));
    }
    /// The value of -o. Empty means standard output (no -o, or "-").
    [[nodiscard]] QString outputFile() const
    {
        const QString file = value("-o");
        return file == QLatin1String("-") ? QString() : file;
    }
    [[nodiscard]] bool json() const { return has("--json"); }
    [[nodiscard]] const platform::Given& options() const { return m_options; }
    /// The platform whose access options identify the cluster instead of --cluster, or null.
    [[nodiscard]] const platform::Registration* access() const;

private:
    [[nodiscard]] Result<void> checkFiles() const;

    const CommandSpec* m_command = nullptr;
    QStringList m_positionals;
    platform::Given m_options;
};

QString helpText();
QString helpText(const CommandSpec& command);
const CommandSpec* findCommand(const QString& words);

} // namespace quorate::ctl
