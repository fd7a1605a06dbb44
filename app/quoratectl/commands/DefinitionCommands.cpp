// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/commands/HostTrial.h"
#include "app/quoratectl/commands/SystemCommands.h"
#include "core/base/Log.h"
#include "core/service/cluster/Systems.h"
#include "core/system/Folders.h"
#include "core/system/Jq.h"
#include <QFileInfo>
#include <QJsonArray>

namespace quorate::ctl {
namespace {

constexpr int kRepeatsMax = 1000;

/// Accepts a folder, its system.yaml, or the id of a system.
Result<systems::DefinitionPtr> definitionAt(Session& session, const QString& place)
{
    const QFileInfo info(place);
    if (!info.exists() && anySystemFrom(place)) {
        return session.services().systems().find(place);
    }
    return systems::readDefinition(info.isFile() ? info.path() : place);
}

/// What the local shell finds wrong with the scripts, without running them.
QStringList syntaxErrors(const systems::Definition& definition)
{
    QStringList errors;
    const auto check = [&](const QString& field, const Instruction& script) {
        if (script.isEmpty() || script.isRequest || definition.shell != systems::Shell::Posix) {
            return;
        }
        QProcess shell;
        shell.start(QStringLiteral("sh"),
                    {QStringLiteral("-n"), QStringLiteral("-c"), script.text});
        if (shell.waitForFinished() && shell.exitCode() != 0) {
            errors.append(QStringLiteral("%1/system.yaml: %2: %3")
                              .arg(definition.folder, field,
                                   QString::fromUtf8(shell.readAllStandardError()).simplified()));
        }
    };
    for (const auto& [path, instruction] : systems::instructionsOf(definition)) {
        check(path, instruction);
    }
    check(QStringLiteral("package.check"), {definition.package.check});
    check(QStringLiteral("package.verify"), {definition.package.verify});
    check(QStringLiteral("logs"), {definition.logs});
    return errors;
}

void reportCheck(Session& session, const systems::Definition& definition,
                 const Result<QStringList>& ofJq)
{
    TextList problems = ofJq ? verbatim(*ofJq) : TextList{describe(ofJq.error())};
    problems += verbatim(syntaxErrors(definition));
    QStringList procedures;
    for (const auto& read : systems::readProcedures(definition)) {
        if (!read) {
            log::failure(read.error());
            problems.append(describe(read.error()));
        } else if (procedures.contains(read->id.value)) {
            problems.append(Text::tr("Two procedures have the ID \"%1\"").arg(read->id.value));
        } else {
            procedures.append(read->id.value);
        }
    }
    for (const Text& problem : problems) {
        printError(problem);
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("id"), definition.id},
                   {QStringLiteral("sha256"), QString::fromLatin1(definition.sha256.toHex())},
                   {QStringLiteral("procedures"), QJsonArray::fromStringList(procedures)},
                   {QStringLiteral("problems"), QJsonArray::fromStringList(english(problems))}});
    } else if (problems.isEmpty()) {
        print(procedures.isEmpty()
                  ? Text::tr("The definition of %1 is valid. It has no procedures yet.")
                        .arg(definition.id)
                  : Text::tr("The definition of %1 and its procedures are valid: %2")
                        .arg(definition.id, procedures.join(QStringLiteral(", "))));
    }
    session.end(problems.isEmpty() ? kDone : kRefused);
}

std::pair<QString, Text> stateOf(Session& session, const Result<systems::DefinitionPtr>& definition)
{
    if (!definition) {
        return {QStringLiteral("invalid"), Text::tr("invalid")};
    }
    if ((*definition)->isShipped) {
        return {QStringLiteral("shipped"), Text::tr("shipped")};
    }
    if (session.services().systems().isAccepted(**definition)) {
        return {QStringLiteral("accepted"), Text::tr("accepted")};
    }
    return {QStringLiteral("not-accepted"), Text::tr("not accepted")};
}

void listSystems(Session& session)
{
    QJsonArray list;
    std::vector<TextList> rows;
    bool allValid = true;
    bool anyUntested = false;
    for (const auto& [id, folder, definition] : session.services().systems().list()) {
        const bool isShipped = definition && (*definition)->isShipped;
        const auto [state, shown] = stateOf(session, definition);
        const QString title = definition ? (*definition)->title : QString();
        const bool isUntested = definition && (*definition)->isTestedOnStandIns;
        anyUntested = anyUntested || isUntested;
        list.append(QJsonObject{{QStringLiteral("id"), id},
                                {QStringLiteral("standInsOnly"), isUntested},
                                {QStringLiteral("title"), title},
                                {QStringLiteral("state"), state},
                                {QStringLiteral("folder"), isShipped ? QString() : folder}});
        rows.push_back({id, title, isUntested ? Text::layout("%1 *").arg(shown) : shown,
                        isShipped ? QString() : folder});
        if (!definition) {
            allValid = false;
            reportError(definition.error());
        }
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("systems"), list}});
    } else {
        printTable({Text::tr("ID"), Text::tr("TITLE"), Text::tr("STATE"), Text::tr("FOLDER")},
                   rows);
        if (anyUntested) {
            print(Text::tr("* Tested only against stand-ins, not against the real product. These "
                           "clusters start in read-only mode."));
            print(Text::tr("  Start with: quoratectl system test ID HOST"));
        }
    }
    session.end(allValid ? kDone : kRefused);
}

void newSystem(Session& session)
{
    const Arguments& arguments = session.arguments();
    const auto folderOf = [](const systems::DefinitionPtr& definition) {
        return definition->folder;
    };
    const auto from =
        arguments.has("--copy")
            ? session.services().systems().find(arguments.value("--copy")).map(folderOf)
            : QString();
    const auto folder = from.and_then([&](const QString& source) {
        return systems::createDefinition(session.services().home(), arguments.positional(0),
                                         source);
    });
    if (!folder) {
        session.endWith(folder.error());
        return;
    }
    if (arguments.json()) {
        printJson(
            {{QStringLiteral("id"), arguments.positional(0)}, {QStringLiteral("folder"), *folder}});
    } else {
        printData(*folder);
        printError(Text::tr("Edit system.yaml in this folder, then run: quoratectl system check %1")
                       .arg(arguments.positional(0)));
    }
    session.end(kDone);
}

void checkSystem(Session& session)
{
    const auto definition = definitionAt(session, session.arguments().positional(0));
    if (!definition) {
        session.endWith(definition.error());
        return;
    }
    auto* jq = new systems::Jq(*definition, &session);
    const auto compiled = (*definition)->jq.isEmpty() ? ready<bool>(true) : jq->compile();
    deliver(andThen(compiled, [jq](bool) { return jq->checkExpressions(); }), &session,
            [&session, definition](const Result<QStringList>& problems) {
                reportCheck(session, **definition, problems);
            });
}

void trySystem(Session& session)
{
    const Arguments& arguments = session.arguments();
    bool isNumber = false;
    const int repeats = arguments.value("--repeat", QStringLiteral("0")).toInt(&isNumber);
    if (!isNumber || repeats < 0 || repeats > kRepeatsMax) {
        session.endWith(usage(Text::tr("--repeat needs a number from 0 to %1").arg(kRepeatsMax)));
        return;
    }
    const auto definition = definitionAt(session, arguments.positional(0));
    const auto file = definition.and_then([&](const systems::DefinitionPtr& of) {
        return clusterOf(arguments, *of, {arguments.positional(1)});
    });
    const auto reviewed =
        file.and_then([&](const ClusterFile&) { return reviewSystem(session, **definition); });
    if (!reviewed) {
        session.endWith(reviewed.error());
        return;
    }
    const NodeId node = file->nodes.front().id;
    service::Systems& all = session.services().systems();
    if (!(*definition)->https) {
        auto platform = all.open(*definition, *file);
        platform ? tryHost(session, *std::move(platform), node, repeats)
                 : session.endWith(platform.error());
        return;
    }
    auto request = requestForHosts(session, **definition, *file);
    session.whenReady<service::Tryout>(
        request ? all.openWithTrust(*definition, *std::move(request), &session)
                : ready<service::Tryout>(fail(request.error())),
        [&session, node, repeats](const service::Tryout& tryout) {
            if (!session.endIfNeedsInput(tryout.outcome)) {
                tryHost(session, tryout.platform, node, repeats);
            }
        });
}

} // namespace

Commands systemCommands()
{
    return {
        {"system list", "", Text::tr("List the system definitions"), {}, inSession(listSystems)},
        {"system new",
         "ID",
         Text::tr("Create your own system definition"),
         {{"--copy", "ID", Text::tr("start from a copy of this system instead of the template")}},
         inSession(newSystem)},
        {"system check",
         "DIR",
         Text::tr("Validate a system definition and its procedures"),
         {},
         inSession(checkSystem)},
        {"system try",
         "DIR HOST",
         Text::tr("Poll one host and show the raw responses, the jq result and the verdict"),
         {kSshConfigOption,
          kSettingOption,
          kHostsCaOption,
          {"--repeat", "N", Text::tr("poll N more times and print the median time")}},
         inSession(trySystem)},
    };
}

} // namespace quorate::ctl
