// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/SystemCommands.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/commands/HostTrial.h"
#include "core/base/Log.h"
#include "core/base/PlainFile.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/Systems.h"
#include "core/system/Folders.h"
#include "core/system/Jq.h"

#include <QFileInfo>
#include <QJsonArray>

namespace quorate::ctl {
namespace {

constexpr int kRepeatsMax = 1000;
constexpr qint64 kSecretBytesMax = 4096;

using SecretSettings = std::map<QString, std::shared_ptr<const Secret>>;

Result<SecretSettings> secretsIn(const Arguments& arguments)
{
    SecretSettings secrets;
    for (const QString& given : arguments.values("--secret")) {
        const QString path = given.section(u'=', 1);
        if (given.indexOf(u'=') < 1 || !QFileInfo(path).isFile()) { // it may be the secret itself
            return fail(usage(Text::tr("--secret needs ID=FILE, and the file must exist")));
        }
        if (auto checked = requirePrivate(QFile(path), "credentials-exposed"); !checked) {
            return fail(std::move(checked).error());
        }
        auto bytes = readPlainFile(path, kSecretBytesMax);
        while (bytes && (bytes->endsWith('\n') || bytes->endsWith('\r'))) {
            bytes->chop(1);
        }
        if (!bytes || bytes->isEmpty()) {
            return fail(bytes ? usage(Text::tr("%1 is empty").arg(path)) : bytes.error());
        }
        secrets[given.section(u'=', 0, 0)] = std::make_shared<const Secret>(*std::move(bytes));
    }
    return secrets;
}

Result<void> review(Session& session, const systems::Definition& definition)
{
    service::Systems& all = session.services().systems();
    if (all.isAccepted(definition)) {
        return {};
    }
    printError(
        Text::tr("The definition in %1 runs these commands on your hosts:").arg(definition.folder));
    printErrorLines(systems::commandsText(definition));
    if (session.arguments().has("--accept-system")) {
        return all.accept(definition);
    }
    return fail(ErrorKind::Precondition, QStringLiteral("system-not-accepted"),
                Text::tr("The definition of %1 is new or has changed, so nothing was run")
                    .arg(definition.id),
                Text::tr("Review the commands above, then try again with --accept-system"));
}

/// Accepts a folder, its system.yaml, or the id of a system.
Result<systems::DefinitionPtr> definitionAt(Session& session, const QString& place)
{
    const QFileInfo info(place);
    if (!info.exists() && anySystemFrom(place)) {
        return session.services().systems().find(place);
    }
    return systems::readDefinition(info.isFile() ? info.path() : place);
}

Result<ClusterFile> clusterOf(const Arguments& arguments, const systems::Definition& definition,
                              const QStringList& hosts)
{
    service::HostList list{.name = arguments.value("--name"),
                           .sshConfig = arguments.value("--ssh-config"),
                           .caFile = arguments.value("--ca"),
                           .secrets = secretsIn(arguments).value_or(SecretSettings())};
    for (const QString& host : hosts.join(u',').split(u',', Qt::SkipEmptyParts)) {
        list.hosts.append(arguments.has("--user") && !definition.signsIn() && !host.contains(u'@')
                              ? arguments.value("--user") + u'@' + host
                              : host);
    }
    for (const QString& given : arguments.values("--setting")) {
        if (given.indexOf(u'=') < 1) {
            return fail(usage(Text::tr("--setting needs ID=VALUE, not \"%1\"").arg(given)));
        }
        list.settings[given.section(u'=', 0, 0)] = given.section(u'=', 1);
    }
    return service::clusterOfHosts(definition, list);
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
        file.and_then([&](const ClusterFile&) { return review(session, **definition); });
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

Result<void> readSecrets(Session& session)
{
    return secretsIn(session.arguments()).map([&session](const SecretSettings& secrets) {
        for (const auto& [id, value] : secrets) {
            session.services().systems().giveSecret(id, value);
        }
    });
}

Result<service::ConnectRequest>
requestForHosts(Session& session, const systems::Definition& definition, const ClusterFile& file)
{
    const Arguments& arguments = session.arguments();
    const auto known = session.known(service::clusterIdOf(file).value).value_or(std::nullopt);
    // Without an account of the definition's own, the password answers a prompt of SSH or sudo.
    const auto password =
        definition.signsIn() ? readPassword(arguments) : std::shared_ptr<Secret>();
    return password.map([&](const std::shared_ptr<Secret>& given) {
        return service::ConnectRequest{.file = file,
                                       .user = definition.signsIn() ? arguments.value(
                                                   "--user", known ? known->user : QString())
                                                                    : QString(),
                                       .password = given,
                                       .acceptFingerprints = session.acceptedFingerprints(),
                                       .acceptedBy = session.services().userName(),
                                       .secrets = secretsIn(arguments).value_or(SecretSettings())};
    });
}

void sayIfUntested(Session& session, const service::ClusterService& cluster)
{
    const ClusterFile file = cluster.clusterFile();
    const auto definition =
        factsOf(file.platform).usesSsh
            ? session.services().systems().find(file.system.id).value_or(nullptr)
            : nullptr;
    if (definition && definition->isTestedOnStandIns && cluster.status()->readOnly) {
        printError(service::standInNotice(*definition));
        printError(Text::tr("The cluster is read-only. First compare the verdict of \"quoratectl "
                            "system test %1 HOST\" with the product's own console. To allow "
                            "changes, run: quoratectl --cluster %2 cluster read-only off")
                       .arg(definition->id, cluster.status()->identity.id.value));
    }
}

bool namesHosts(const Arguments& arguments)
{
    return arguments.positionals().size() > 1
           || std::ranges::any_of(
               std::array{"--system", "--ssh-config", "--setting", "--name", "--ca"},
               [&](const char* option) { return arguments.has(option); });
}

Result<ClusterFile> clusterOfArguments(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (!arguments.has("--system") || arguments.positionals().isEmpty()) {
        return fail(
            usage(Text::tr("To connect to hosts over SSH, specify --system ID and every HOST"),
                  Text::tr("See quoratectl system list")));
    }
    return session.services()
        .systems()
        .find(arguments.value("--system"))
        .and_then([&](const systems::DefinitionPtr& definition) {
            return clusterOf(arguments, *definition, arguments.positionals());
        });
}

Result<void> acceptSystem(Session& session, const QString& id)
{
    return session.services().systems().find(id).and_then(
        [&](const systems::DefinitionPtr& definition) { return review(session, *definition); });
}

Result<void> acceptKnownSystem(Session& session)
{
    const Arguments& arguments = session.arguments();
    const QString command = arguments.command();
    const bool isLocal =
        command == QLatin1String("connect") || command.startsWith(QLatin1String("system"));
    const bool needsIt = command == QLatin1String("status") || command == QLatin1String("plan")
                         || command == QLatin1String("upgrade")
                         || command == QLatin1String("run resume")
                         || command == QLatin1String("run retry");
    if (isLocal || arguments.access() != nullptr
        || !(needsIt || arguments.has("--accept-system"))) {
        return {};
    }
    const std::vector<ClusterId> all = session.services().clusters().clusters();
    const auto profile = session.known(
        arguments.value("--cluster", all.size() == 1 ? all.front().value : QString()));
    if (!profile || !*profile || !factsOf((*profile)->file.platform).usesSsh) {
        return arguments.has("--accept-system") && !arguments.has("--cluster") && all.size() > 1
                   ? fail(usage(Text::tr(
                       "--accept-system needs --cluster when more than one cluster is known")))
                   : Result<void>();
    }
    if (arguments.has("--accept-system") && session.services().runs().activeRun((*profile)->id)) {
        printError(Text::tr("The unfinished run still uses the commands in its plan. To use the "
                            "changed actions, cancel the run and plan again."));
    }
    return acceptSystem(session, (*profile)->file.system.id);
}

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
