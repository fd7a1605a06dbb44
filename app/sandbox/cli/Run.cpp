// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Commands.h"

#include <algorithm>
#include <cstdio>
#include <iterator>

namespace quorate::sandbox {
namespace {

void printHelp(const Commands& commands, std::FILE* file)
{
    std::string text = "quorate-sandbox: run a practice cluster on this computer. It does not "
                       "affect any real system.\n\n";
    for (const Command& command : commands) {
        text += command.help;
    }
    text += "\nExit codes: 0 success, 1 refused or failed, 2 usage error.\n";
    std::fputs(text.c_str(), file);
}

Result<int> runCommand(const Commands& commands, const QString& name, const QStringList& arguments)
{
    const auto command = std::ranges::find_if(
        commands, [&name](const Command& each) { return name == QLatin1String(each.name); });
    if (command == commands.end()) {
        return usage(QStringLiteral("unknown command %1").arg(name));
    }
    const Result<Options> options = Options::parse(arguments, command->withValue, command->flags);
    if (options && options->words().size() != command->words) {
        return usage(QStringLiteral("wrong number of arguments for %1").arg(name));
    }
    return options.and_then(command->run);
}

} // namespace

Handler exitingZero(Result<void> (*carryOut)(const Options&))
{
    return [carryOut](const Options& options) { return carryOut(options).map([] { return 0; }); };
}

int run(const QStringList& arguments)
{
    Commands commands;
    for (const auto group : {upCommands, controlCommands, activationCommands}) {
        std::ranges::move(group(), std::back_inserter(commands));
    }
    const QString name = arguments.value(0);
    if (name.isEmpty() || name == QLatin1String("help")
        || arguments.contains(QStringLiteral("--help"))) {
        printHelp(commands, name.isEmpty() ? stderr : stdout);
        return name.isEmpty() ? 2 : 0;
    }
    const Result<int> outcome = runCommand(commands, name, arguments.mid(1));
    if (!outcome) {
        std::fprintf(stderr, "quorate-sandbox: %s\n",
                     qPrintable(describe(outcome.error()).english()));
        return outcome.error().code == QLatin1String("usage") ? 2 : 1;
    }
    return *outcome;
}

} // namespace quorate::sandbox
