// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Help.h"

#include "core/base/VisibleText.h"

namespace quorate::ctl {
namespace {

constexpr int kHelpColumn = 34; ///< wider than every command and option

QString helpLine(const QString& left, const Text& help)
{
    return QStringLiteral("  ") + left.leftJustified(kHelpColumn) + visibleText(help.translated())
           + QLatin1Char('\n');
}

QString synopsis(const CommandSpec& command)
{
    return (preferredName(command) + u' ' + QLatin1String(command.positionals)).trimmed();
}
QString optionLines(const std::vector<OptionSpec>& options)
{
    QString text;
    for (const OptionSpec& option : options) {
        text += helpLine(
            QStringLiteral("%1 %2").arg(QLatin1String(option.name), QLatin1String(option.value)),
            option.help);
    }
    return text;
}

QString generalHelp()
{
    QString text = Text::tr("quoratectl: monitor clustered appliances, and upgrade them without "
                            "losing quorum.\n\nquoratectl [OPTIONS] COMMAND …\n\nCommands\n")
                       .translated();
    for (const CommandSpec& command : commands()) {
        text += helpLine(synopsis(command), command.help);
    }
    text += Text::tr("\nGlobal options\n").translated();
    text += optionLines(commonOptions());
    return text
           + Text::tr(
                 "\nExit codes: 0 success, 1 refused or failed, 2 usage error, 3 outcome unknown.\n"
                 "For status: 0 healthy, 1 degraded or at risk, 2 not serving, 3 unknown or any "
                 "error.\n"
                 "Run quoratectl COMMAND --help to see the options of a command.\n")
                 .translated();
}

QString commandHelp(const CommandSpec& command)
{
    QString text =
        QStringLiteral("quoratectl %1\n%2\n").arg(synopsis(command), command.help.translated());
    if (preferredName(command) != QLatin1String(command.words)) {
        text += Text::tr("Alias: %1\n").arg(QLatin1String(command.words)).translated();
    }
    text += optionLines(command.options);
    return text + Text::tr("For global options, run quoratectl --help.\n").translated();
}

} // namespace

QString helpText(const Arguments& arguments)
{
    if (const CommandSpec* command = arguments.spec()) {
        return commandHelp(*command);
    }
    const QString group = arguments.positional(0);
    QString lines;
    for (const CommandSpec& command : commands()) {
        if (preferredName(command).startsWith(group + u' ')) {
            lines += helpLine(synopsis(command), command.help);
        }
    }
    return lines.isEmpty()
               ? generalHelp()
               : Text::tr("quoratectl [OPTIONS] %1 COMMAND …\n\nCommands\n%2\nRun quoratectl %1 "
                          "COMMAND --help to see the options of a command.\n")
                     .arg(group, lines)
                     .translated();
}
} // namespace quorate::ctl
