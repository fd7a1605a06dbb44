// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/Lint.h"
#include "core/system/check/ShellText.h"

namespace quorate::systems::check {
namespace {

QStringList stoppedUnits(const ShellText& script)
{
    QStringList units;
    const QRegularExpression stop = regex(
        R"(\b(?|systemctl(?: +-\S+)* +(?:stop|(?:try-)?restart)\b([^\n;&|>]*)|service +(\S+) +(?:stop|restart)\b))");
    for (const auto& match : stop.globalMatch(script.expanded)) {
        if (script.commands.at(match.capturedStart()) != u' ') {
            units += captures(match.captured(1).remove(regex(R"(["{}]|\.service)")),
                              R"((?<!\S)([$\w]\S*))");
        }
    }
    for (const auto& call :
         regex(R"(\bservice_restart(?:_after|\b *([^\s;&|]*)))").globalMatch(script.expanded)) {
        units += call.capturedLength(1) > 0 ? call.captured(1).remove(u'"') : word("$unit");
    }
    return units;
}

/// Whether it stops the product's own service. Others, such as a metrics exporter, do not count.
bool stopsService(const Definition& definition, const ShellText& script)
{
    const SourceFile merged{.root = definition.source};
    QStringList own{word("$unit"), word("$service"), definition.id, merged.text(word("service"))};
    for (const auto& [name, action] : definition.actions) {
        if (action.restarts == act::Command::Restarts::Service) {
            own += stoppedUnits(scanShell(merged.text(word("actions.%1.run").arg(name))));
        }
    }
    return std::ranges::any_of(stoppedUnits(script),
                               [&own](const QString& unit) { return own.contains(unit); });
}

} // namespace

void lintActions(const Subject& subject, Outcome& out)
{
    for (const auto& [name, action] : subject.definition->actions) {
        if (!action.host.isEmpty() || action.run.isEmpty()) {
            continue;
        }
        const QString field = word("actions.") + name;
        const ShellText script = scanShell(subject.file.text(field + word(".run")));
        const bool reboots =
            name == word("reboot")
            || script.commands.contains(regex(
                R"((^|[;&|({]|bin/|\b(then|else|do|sudo|systemctl)( +-\S+)*) *(reboot|shutdown +-r)(?![^\s;&]))"));
        // Without a shell there is no boot ID.
        if (reboots && action.isJob && action.restarts != act::Command::Restarts::Host) {
            out.mistakes.append(subject.file.at(
                field, Text::tr("reboots the host, so it needs \"restarts: host\"")));
        } else if (!action.takesNodeAway
                   && (reboots || name == word("restart")
                       || stopsService(*subject.definition, script))) {
            out.mistakes.append(
                subject.file.at(field + word(".takes-node-away"),
                                Text::tr("must be true for an action that stops or restarts the "
                                         "service; otherwise no quorum check precedes it")));
        }
    }
}

} // namespace quorate::systems::check
