// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/SystemCommands.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "core/base/Log.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/Systems.h"
#include "core/system/Folders.h"
#include "core/system/Jq.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::ctl {
namespace {

constexpr int kRepeatsMax = 1000;

Result<void> review(Session& session, const systems::Definition& definition)
{
    service::Systems& all = session.services().systems();
    if (all.isAccepted(definition)) {
        return {};
    }
    printError(QStringLiteral("The definition in %1 runs these commands on your hosts:")
                   .arg(definition.folder));
    printErrorLines(systems::commandsText(definition));
    if (session.arguments().has("--accept-system")) {
        return all.accept(definition);
    }
    return fail(ErrorKind::Precondition, QStringLiteral("system-not-accepted"),
                QStringLiteral("The definition of %1 is new or has changed, so nothing was run")
                    .arg(definition.id),
                QStringLiteral("Review the commands above, then repeat with --accept-system"));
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
                           .sshConfig = arguments.value("--ssh-config")};
    for (const QString& host : hosts.join(u',').split(u',', Qt::SkipEmptyParts)) {
        list.hosts.append(arguments.has("--user") && !host.contains(u'@')
                              ? arguments.value("--user") + u'@' + host
                              : host);
    }
    for (const QString& given : arguments.values("--setting")) {
        if (given.indexOf(u'=') < 1) {
            return fail(usage(QStringLiteral("--setting needs ID=VALUE, not \"%1\"").arg(given)));
        }
        list.settings[given.section(u'=', 0, 0)] = given.section(u'=', 1);
    }
    return service::clusterOfHosts(definition, list);
}

QString verdictOf(const Observation& observation)
{
    const NodeSelf& self = observation.self;
    QStringList parts{self.state == NodeState::Ready
                          ? QStringLiteral("%1 is ready").arg(self.name)
                          : QStringLiteral("%1 is not ready").arg(self.name)};
    if (!self.version.isNull()) {
        parts.append(QStringLiteral("it runs version %1").arg(self.version.toString()));
    }
    if (self.leader) {
        parts.append(QStringLiteral("it is the leader"));
    }
    if (!self.roles.isEmpty()) {
        parts.append(QStringLiteral("its roles are %1").arg(self.roles.join(QStringLiteral(", "))));
    }
    std::ranges::transform(self.conditions, std::back_inserter(parts), &Condition::text);
    return parts.join(QStringLiteral("; "));
}

void printTrial(const platform::Trial& trial)
{
    for (auto it = trial.answers.begin(); it != trial.answers.end(); ++it) {
        const QJsonValue answer = *it;
        const QJsonValue status = answer[QLatin1String("status")];
        printHead(status.isNull()
                      ? QStringLiteral("Answer %1: no response").arg(it.key())
                      : QStringLiteral("Answer %1: status %2").arg(it.key()).arg(status.toInt()));
        for (const char* part : {"text", "error"}) {
            if (const QString text = answer[QLatin1String(part)].toString().trimmed();
                !text.isEmpty()) {
                printLines(text);
            }
        }
    }
    if (!trial.output.isEmpty()) {
        printHead(QStringLiteral("Result of jq"));
        printLines(QString::fromUtf8(QJsonDocument(trial.output).toJson()).trimmed());
    }
    printHead(QStringLiteral("Verdict"));
    print(trial.observation ? verdictOf(*trial.observation) : trial.observation.error().message);
}

/// Polls one host once, or several times over the same connection.
class HostTrial final : public QObject {
public:
    HostTrial(Session& session, std::unique_ptr<platform::Platform> platform, NodeId node,
              int repeats)
        : QObject(&session)
        , m_session(session)
        , m_platform(std::move(platform))
        , m_node(std::move(node))
        , m_left(repeats)
    {}

    void poll()
    {
        const auto ask = [this](platform::Trials& trials) { return trials.trial(m_node); };
        m_session.whenReady<platform::Trial>(
            platform::askOffered<platform::Trials>(*m_platform, ask),
            [this, since = m_session.now()](const platform::Trial& trial) {
                m_times.push_back(m_session.now() - since);
                m_left-- > 0 ? poll() : finish(trial);
            });
    }

private:
    void finish(const platform::Trial& trial)
    {
        m_times.erase(m_times.begin()); // it includes the login
        std::ranges::sort(m_times);
        const QJsonValue median = m_times.empty()
                                      ? QJsonValue()
                                      : QJsonValue(qint64(m_times[m_times.size() / 2].count()));
        const bool isReady = trial.observation && trial.observation->self.state == NodeState::Ready;
        if (m_session.arguments().json()) {
            printJson(
                {{QStringLiteral("answers"), trial.answers},
                 {QStringLiteral("output"), trial.output},
                 {QStringLiteral("valid"), trial.observation.has_value()},
                 {QStringLiteral("ready"), isReady},
                 {QStringLiteral("verdict"), trial.observation ? verdictOf(*trial.observation)
                                                               : trial.observation.error().message},
                 {QStringLiteral("medianPollMs"), median}});
        } else {
            printTrial(trial);
            if (!median.isNull()) {
                print(QStringLiteral("Median poll time: %1 ms").arg(median.toInteger()));
            }
        }
        m_session.end(isReady ? kDone : kRefused);
    }

    Session& m_session;
    std::unique_ptr<platform::Platform> m_platform;
    NodeId m_node;
    int m_left;
    std::vector<Millis> m_times;
};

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
    for (const auto& [name, answer] : definition.answers) {
        check(QLatin1String("poll.answers.") + name, answer);
    }
    for (const auto& [name, action] : definition.actions) {
        check(QLatin1String("actions.") + name, action.run);
        check(QLatin1String("actions.") + name + QLatin1String(".check"), action.check);
    }
    check(QStringLiteral("package.check"), {definition.package.check});
    check(QStringLiteral("package.verify"), {definition.package.verify});
    check(QStringLiteral("logs"), {definition.logs});
    return errors;
}

void reportCheck(Session& session, const systems::Definition& definition,
                 const Result<bool>& compiled)
{
    QStringList problems = compiled ? QStringList() : QStringList{describe(compiled.error())};
    problems += syntaxErrors(definition);
    QStringList procedures;
    for (const auto& read : systems::readProcedures(definition)) {
        if (!read) {
            log::failure(read.error());
            problems.append(describe(read.error()));
        } else if (procedures.contains(read->id.value)) {
            problems.append(
                QStringLiteral("Two procedures have the id \"%1\"").arg(read->id.value));
        } else {
            procedures.append(read->id.value);
        }
    }
    for (const QString& problem : problems) {
        printError(problem);
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("id"), definition.id},
                   {QStringLiteral("sha256"), QString::fromLatin1(definition.sha256.toHex())},
                   {QStringLiteral("procedures"), QJsonArray::fromStringList(procedures)},
                   {QStringLiteral("problems"), QJsonArray::fromStringList(problems)}});
    } else if (problems.isEmpty()) {
        print(procedures.isEmpty()
                  ? QStringLiteral("The definition of %1 is valid. It has no procedures yet.")
                        .arg(definition.id)
                  : QStringLiteral("The definition of %1 is valid, and so are its procedures: %2")
                        .arg(definition.id, procedures.join(QStringLiteral(", "))));
    }
    session.end(problems.isEmpty() ? kDone : kRefused);
}

void listSystems(Session& session)
{
    QJsonArray list;
    std::vector<QStringList> rows;
    bool allValid = true;
    for (const auto& [id, folder, definition] : session.services().systems().list()) {
        const bool isShipped = definition && (*definition)->isShipped;
        const QString state = !definition ? QStringLiteral("invalid")
                              : isShipped ? QStringLiteral("shipped")
                              : session.services().systems().isAccepted(**definition)
                                  ? QStringLiteral("accepted")
                                  : QStringLiteral("not-accepted");
        const QString title = definition ? (*definition)->title : QString();
        list.append(QJsonObject{{QStringLiteral("id"), id},
                                {QStringLiteral("title"), title},
                                {QStringLiteral("state"), state},
                                {QStringLiteral("folder"), isShipped ? QString() : folder}});
        rows.push_back({id, title, state, isShipped ? QString() : folder});
        if (!definition) {
            allValid = false;
            reportError(definition.error());
        }
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("systems"), list}});
    } else {
        printTable({QStringLiteral("ID"), QStringLiteral("TITLE"), QStringLiteral("STATE"),
                    QStringLiteral("FOLDER")},
                   rows, false);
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
        printError(
            QStringLiteral("Edit system.yaml in this folder, then run: quoratectl system check %1")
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
    deliver((*definition)->jq.isEmpty() ? ready<bool>(true) : jq->compile(), &session,
            [&session, definition](const Result<bool>& compiled) {
                reportCheck(session, **definition, compiled);
            });
}

void trySystem(Session& session)
{
    const Arguments& arguments = session.arguments();
    bool isNumber = false;
    const int repeats = arguments.value("--repeat", QStringLiteral("0")).toInt(&isNumber);
    if (!isNumber || repeats < 0 || repeats > kRepeatsMax) {
        session.endWith(
            usage(QStringLiteral("--repeat needs a number from 0 to %1").arg(kRepeatsMax)));
        return;
    }
    const auto definition = definitionAt(session, arguments.positional(0));
    const auto file = definition.and_then([&](const systems::DefinitionPtr& of) {
        return clusterOf(arguments, *of, {arguments.positional(1)});
    });
    auto platform = file.and_then([&](const ClusterFile& of) {
        return review(session, **definition).and_then([&] {
            return session.services().systems().open(*definition, of);
        });
    });
    if (!platform) {
        session.endWith(platform.error());
        return;
    }
    (new HostTrial(session, *std::move(platform), file->nodes.front().id, repeats))->poll();
}

} // namespace

bool namesHosts(const Arguments& arguments)
{
    return arguments.positionals().size() > 1
           || std::ranges::any_of(std::array{"--system", "--ssh-config", "--setting", "--name"},
                                  [&](const char* option) { return arguments.has(option); });
}

Result<ClusterFile> clusterOfArguments(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (!arguments.has("--system") || arguments.positionals().isEmpty()) {
        return fail(
            usage(QStringLiteral("To connect hosts over SSH, give --system ID and every HOST"),
                  QStringLiteral("See quoratectl system list")));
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
                   ? fail(usage(QStringLiteral(
                       "--accept-system needs --cluster, because several clusters are known")))
                   : Result<void>();
    }
    if (arguments.has("--accept-system") && session.services().runs().activeRun((*profile)->id)) {
        printError(QStringLiteral("The unfinished run keeps the commands of its plan. To use "
                                  "changed actions, cancel it and plan again."));
    }
    return acceptSystem(session, (*profile)->file.system.id);
}

Commands systemCommands()
{
    return {
        {"system list", "", "List the system definitions", {}, inSession(listSystems)},
        {"system new",
         "ID",
         "Create a system definition of your own",
         {{"--copy", "ID", "start from a copy of this system instead of the template"}},
         inSession(newSystem)},
        {"system check",
         "DIR",
         "Validate a system definition and its procedures",
         {},
         inSession(checkSystem)},
        {"system try",
         "DIR HOST",
         "Poll one host, and show the raw answers, the result of jq and the verdict",
         {kSshConfigOption,
          kSettingOption,
          {"--repeat", "N", "poll N more times, and print the median time"}},
         inSession(trySystem)},
    };
}

} // namespace quorate::ctl
