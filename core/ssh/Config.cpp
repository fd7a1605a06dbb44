// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Config.h"

#include "core/base/RunProgram.h"
#include "core/ssh/Diagnosis.h"
#include "core/ssh/Program.h"

#include <QDir>
#include <QRegularExpression>

namespace quorate::ssh {
namespace {

constexpr std::chrono::seconds kQueryTimeout{10};

Jump jumpOfHops(QStringList hops, const QString& config)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(?:(.+)@)?(?|\[(.+)\]|([^:%]+))(?::(\d+))?$)"));
    const QString last = hops.takeLast();
    const auto parts = form.match(last);
    if (!parts.hasMatch() || last.contains(u'%') || hops.join(u',').contains(u'%')) {
        return {.name = last};
    }
    Jump jump{.name = parts.captured(2)};
    for (const auto& [option, value] :
         {std::pair{"-F", config}, std::pair{"-J", hops.join(u',')},
          std::pair{"-l", parts.captured(1)}, std::pair{"-p", parts.captured(3)}}) {
        if (!value.isEmpty()) {
            jump.arguments << QLatin1String(option) << value;
        }
    }
    jump.arguments << QStringLiteral("--") << jump.name;
    return jump;
}

/// Understands `ssh -W %h:%p HOST` with further options, as long as no word needs a shell.
std::optional<Jump> jumpOfCommand(const QString& command)
{
    static const QRegularExpression usesSsh(
        QStringLiteral(R"(^\S*\bssh(\.exe)?\s|\s-\w*W\s?\W*%h)"));
    static const QRegularExpression forward(
        QStringLiteral(R"(\s-q?W\s*(['"]?)\[?%h\]?:%p\1(?=\s|$))"));
    static const QRegularExpression plain(QStringLiteral(R"(^ssh(\s+(~/)?[\w@.:/=,+-]+)+$)"));
    static const QRegularExpression option(
        QStringLiteral(R"(\s-[46AaCqTx]*[BbcEFIiJlmopS]\s*\S+|\s-\S+)"));
    if (!command.contains(usesSsh)) {
        return std::nullopt;
    }
    const QString rest = QString(command).remove(forward).simplified();
    if (!command.contains(forward) || !rest.contains(plain)) {
        return Jump{.name = command};
    }
    Jump jump{.name = QString(rest).remove(option).section(u' ', -1),
              .arguments = rest.split(u' ').mid(1)};
    jump.arguments.removeAll(QStringLiteral("-q"));
    jump.arguments.replaceInStrings(QStringLiteral("~"), QDir::homePath());
    return jump;
}

} // namespace

Async<QString> querySsh(const QString& host, const QStringList& arguments, QObject* owner)
{
    if (const Result<void> room = checkOpenFiles(/*isUrgent=*/true); !room) {
        return ready<QString>(fail(room.error()));
    }
    const ProgramCall call{.program = program(), .arguments = arguments, .timeout = kQueryTimeout};
    return andThen(runProgram(call, owner), [host](const ProgramEnd& end) -> Result<QString> {
        if (end.how == ProgramEnd::How::NotStarted) {
            return fail(programNotStarted());
        }
        if (!end.hasSucceeded()) {
            return fail(diagnose(host, QString::fromUtf8(end.errors), false));
        }
        return QString::fromUtf8(end.output->isEmpty() ? end.errors : end.output->reveal());
    });
}

QString optionIn(const QString& options, const char* name)
{
    const QString start = u'\n' + QString::fromLatin1(name) + u' ';
    const QString value = QString(u'\n' + options).section(start, 1).section(u'\n', 0, 0).trimmed();
    return value == QLatin1String("none") ? QString() : value;
}

bool isProxied(const QString& options)
{
    return !optionIn(options, "proxyjump").isEmpty()
           || !optionIn(options, "proxycommand").isEmpty();
}

std::optional<Jump> jumpIn(const QString& options, const QString& config)
{
    const QString hops =
        optionIn(options, "proxyjump").replace(QLatin1String("%r"), optionIn(options, "user"));
    return hops.isEmpty() ? jumpOfCommand(optionIn(options, "proxycommand"))
                          : jumpOfHops(hops.split(u','), config);
}

} // namespace quorate::ssh
