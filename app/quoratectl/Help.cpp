// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Help.h"

#include "core/base/VisibleText.h"

namespace quorate::ctl {
namespace {

constexpr int kHelpColumn = 32; ///< wider than every command and option

QString helpLine(const QString& left, const char* help)
{
    return QStringLiteral("  ") + left.leftJustified(kHelpColumn)
           + visibleText(QString::fromUtf8(help)) + QLatin1Char('\n');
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

} // namespace

QString helpText()
{
    QString text = visibleLines(Text::tr(
        "quoratectl: see clustered appliances as their nodes do, and upgrade them without "
        "losing quorum.\n\nquoratectl [OPTIONS] COMMAND …\n\nCommands\n"));
    for (const CommandSpec& command : commands()) {
        const QString left =
            QStringLiteral("%1 %2")
                .arg(QLatin1String(command.words), QLatin1String(command.positionals))
                .trimmed();
        text += helpLine(left, command.help);
    }
    text += visibleLines(Text::tr("\nOptions of every command\n"));
    text += optionLines(commonOptions());
    text += visibleLines(Text::tr(
        "\nExit codes: 0 done, 1 refused or failed, 2 wrong usage, 3 could not tell.\n"
        "Of status: 0 quorate, 1 at risk, 2 lost, 3 unknown, also when it cannot be asked.\n"
        "quoratectl COMMAND --help shows the options of a command.\n"));
    return text;
}

QString helpText(const CommandSpec& command)
{
    QString text = Text::tr("quoratectl %1 %2\n%3\n")
                       .arg(QLatin1String(command.words), QLatin1String(command.positionals),
                            visibleText(QString::fromLatin1(command.help)));
    text += optionLines(command.options);
    return text + visibleLines(Text::tr("Options of every command: quoratectl --help\n"));
}

} // namespace quorate::ctl
