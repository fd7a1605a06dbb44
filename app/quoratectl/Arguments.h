// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"

#include <QStringList>

#include <functional>
#include <vector>

namespace quorate::ctl {

/// An error for an invalid command line (exit code 2). The default cure points to the help.
Error usage(const Text& message, const Text& cure = {});

class Arguments;

enum class Value { Input, OutputFile }; ///< an output file must not overwrite an input

/// Commands may describe an option differently, but must agree on whether it takes a value.
struct OptionSpec {
    const char* name = "";  ///< "--days"
    const char* value = ""; ///< the value's name in the help; empty: a switch
    Text help{};
    Value kind = Value::Input;
};

inline const OptionSpec kOutputOption{
    "-o", "FILE", Text::tr("write to this file; \"-\" is standard output"), Value::OutputFile};

using Handler = std::function<int(const Arguments&)>; ///< returns the exit code

enum class Home { Used, Unused }; ///< without a home, a command writes no log file

struct CommandSpec {
    const char* words = "";            ///< "node drain"
    const char* positionals = "";      ///< "NODE"; "KIND NAME"; in brackets if optional
    Text help{};                       ///< one sentence
    std::vector<OptionSpec> options{}; ///< besides the common ones
    Handler run{};
    Home home = Home::Used;
};
using Commands = std::vector<CommandSpec>;

const Commands& commands();
/// The options that every command accepts, including those that platforms add.
const std::vector<OptionSpec>& commonOptions();

/// A command line, parsed and validated against what its command declares.
class Arguments {
public:
    /// Fails with the Validation error "usage", which says what is wrong.
    [[nodiscard]] static Result<Arguments> parse(const QStringList& words);

    [[nodiscard]] QString command() const; ///< "node drain"; empty: none was given
    [[nodiscard]] const CommandSpec* spec() const { return m_command; } ///< null: none was given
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
    /// The value of --home, or the folder that the window uses.
    [[nodiscard]] QString home() const;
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

} // namespace quorate::ctl
