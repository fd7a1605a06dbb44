// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/HostCommands.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/HostText.h"
#include "app/quoratectl/commands/SystemCommands.h"
#include "app/quoratectl/commands/estate/ShareCommands.h"
#include "core/base/ShellQuote.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/HostSurvey.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace quorate::ctl {
namespace {

void printRunningServices(const Arguments& arguments, const service::HostSurvey& survey)
{
    printHead(service::noKnownSystem(survey.host.name));
    print(service::serviceOffer());
    std::vector<TextList> rows;
    rows.reserve(survey.services.size());
    for (const service::RunningService& each : survey.services) {
        rows.push_back({each.unit, each.packageText(), each.portsText()});
    }
    printTable({Text::tr("SERVICE"), Text::tr("PACKAGE"), Text::tr("LISTENS ON")}, rows);
    print(Text::tr("To connect one, give a command that succeeds only while a host is healthy, "
                   "and add the other hosts. A majority of them must then stay up."));
    const QString option = QLatin1String(kSettingOption.name);
    const QString unit = service::kUnitSetting + u'=' + survey.services.front().unit;
    const QString health = service::kHealthSetting + QStringLiteral("=COMMAND");
    printData(commandToCopy(
        arguments, connectWords(service::kAnyService) + QStringList{option, unit, option, health},
        {service::hostText(survey.host)}));
}

QJsonArray runningServicesJson(const service::RunningServices& services)
{
    QJsonArray list;
    for (const service::RunningService& each : services) {
        QJsonArray ports;
        for (const int port : each.ports.value_or(QList<int>())) {
            ports.append(port);
        }
        list.append(
            QJsonObject{{QStringLiteral("unit"), each.unit},
                        {QStringLiteral("package"), each.package},
                        {QStringLiteral("version"), each.version},
                        {QStringLiteral("ports"), each.ports ? QJsonValue(ports) : QJsonValue()}});
    }
    return list;
}

void printSurvey(const Arguments& arguments, const service::HostSurvey& survey)
{
    for (const service::FoundSystem& system : survey.found) {
        printHead(Text::tr("%1 runs %2").arg(survey.host.name, system.definition->title));
        printHostReports(*system.definition, {.nodes = {survey.host}}, {system.report},
                         DefaultSettings::Hidden);
        if (!system.members.isEmpty()) {
            print(Text::tr("Other members, not contacted: %1")
                      .arg(system.members.join(QStringLiteral(", "))));
        }
        std::ranges::for_each(system.notes, print);
        print(Text::tr("To connect, check the hosts and run:"));
        printData(commandToCopy(arguments, connectWords(system.definition->id),
                                QStringList{service::hostText(survey.host)} + system.members));
        print({});
    }
    if (!survey.services.empty()) {
        printRunningServices(arguments, survey);
    }
    std::ranges::for_each(survey.remarks(), print);
    for (const QString& id : survey.unaccepted()) {
        printData(commandToCopy(arguments, {QStringLiteral("system"), QStringLiteral("test"), id},
                                {service::hostText(survey.host)}));
    }
    if (survey.found.empty() && survey.services.empty()) {
        print(Text::tr(
            "Try another member, or specify the system: quoratectl connect --system ID HOST…"));
    }
}

QJsonObject surveyJson(const service::HostSurvey& survey)
{
    QJsonArray found;
    for (const service::FoundSystem& system : survey.found) {
        found.append(QJsonObject{
            {QStringLiteral("id"), system.definition->id},
            {QStringLiteral("title"), system.definition->title},
            {QStringLiteral("host"),
             hostReportsJson(*system.definition, {.nodes = {survey.host}}, {system.report})
                 .first()},
            {QStringLiteral("members"), QJsonArray::fromStringList(system.members)},
            {QStringLiteral("notes"), QJsonArray::fromStringList(english(system.notes))}});
    }
    QJsonArray unchecked;
    for (const auto& [id, error] : survey.unchecked) {
        unchecked.append(QJsonObject{{QStringLiteral("id"), id},
                                     {QStringLiteral("code"), error.code},
                                     {QStringLiteral("message"), error.message.english()}});
    }
    return {{QStringLiteral("host"), service::hostText(survey.host)},
            {QStringLiteral("systems"), found},
            {QStringLiteral("absent"), QJsonArray::fromStringList(survey.absent)},
            {QStringLiteral("unchecked"), unchecked},
            {QStringLiteral("services"), survey.servicesError
                                             ? QJsonValue()
                                             : QJsonValue(runningServicesJson(survey.services))}};
}

void discoverHost(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (arguments.has("--inventory")) {
        discoverInventory(session);
        return;
    }
    if (arguments.positionals().isEmpty() || arguments.has("-o")) {
        session.endWith(usage(Text::tr("discover needs HOST, or --inventory FILE [-o DIR]")));
        return;
    }
    const service::HostList list{.hosts = {arguments.positional(0)},
                                 .sshConfig = arguments.value("--ssh-config"),
                                 .sshUser = arguments.value("--user")};
    session.whenReady<service::HostSurvey>(
        service::discoverHost(session.services().systems(), list, &session),
        [&session](const service::HostSurvey& survey) {
            session.arguments().json() ? printJson(surveyJson(survey))
                                       : printSurvey(session.arguments(), survey);
            session.end(!survey.found.empty()      ? kDone
                        : survey.unchecked.empty() ? kRefused
                                                   : kCouldNotTell);
        });
}

Result<systems::DefinitionPtr> definitionOfHosts(Session& session, const ClusterFile& file)
{
    if (!factsOf(file.platform).hasEditableHosts) {
        return fail(ErrorKind::Precondition, QStringLiteral("not-offered"),
                    Text::tr("%1 has no system definition, so it has no hosts or settings to edit")
                        .arg(file.name),
                    Text::tr("To change its connection, run quoratectl connect again"));
    }
    return acceptSystem(session, file.system.id).and_then([&] {
        return session.services().systems().find(file.system.id);
    });
}

void endWithHosts(Session& session, const ClusterFile& file,
                  const std::vector<service::HostReport>& reports)
{
    const auto definition = definitionOfHosts(session, file);
    if (!definition) {
        session.endWith(definition.error());
        return;
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("cluster"), file.name},
                   {QStringLiteral("hosts"), hostReportsJson(**definition, file, reports)}});
    } else {
        printHostReports(**definition, file, reports, DefaultSettings::Shown);
    }
    session.end(kDone);
}

void showHostSettings(Session& session)
{
    session.withFreshStatus(
        [&session](service::ClusterService& cluster, const service::StatusPtr&) {
            endWithHosts(session, cluster.clusterFile(), service::hostReports(cluster));
        });
}

/// Applies --unset, --remove and --add. Secrets that are unset become null.
Result<service::HostList> editedHosts(const Arguments& arguments,
                                      const systems::Definition& definition,
                                      const ClusterFile& file)
{
    service::HostList list = service::hostListOf(file);
    for (const QString& name : arguments.values("--unset")) {
        const auto [host, id] = hostAndSetting(name);
        const auto index = host.isEmpty() ? size_t(0) : service::findHost(file.nodes, host);
        if (!index) {
            return fail(index.error());
        }
        Variables& given =
            host.isEmpty() ? list.settings : list.hostSettings[file.nodes[*index].id.value];
        const auto setting = std::ranges::find(definition.settings, name, &systems::Setting::id);
        if (setting != definition.settings.end() && setting->isSecret) {
            list.secrets[name] = nullptr;
        } else if (given.erase(id) == 0) {
            return fail(
                ErrorKind::Validation, QStringLiteral("setting-not-set"),
                host.isEmpty() ? Text::tr("\"%1\" is not set for all hosts").arg(id)
                               : Text::tr("\"%1\" is not set for %2").arg(id, host),
                Text::tr("To see where each value comes from, run: quoratectl cluster settings"));
        }
    }
    for (const QString& host : arguments.values("--remove")) {
        const auto index = service::findHost(file.nodes, host);
        if (!index) {
            return fail(index.error());
        }
        list.hosts.removeOne(service::hostText(file.nodes[*index]));
    }
    list.hosts += arguments.values("--add");
    return list;
}

Result<service::ConnectRequest> editRequest(Session& session, const systems::Definition& definition,
                                            const ClusterFile& before)
{
    const auto list = editedHosts(session.arguments(), definition, before);
    const auto file = list.and_then([&](const service::HostList& of) {
        return clusterOfList(session.arguments(), definition, of);
    });
    auto request = file.and_then(
        [&](const ClusterFile&) { return requestForHosts(session, definition, before); });
    if (request) {
        request->file = *file;
        request->secrets.insert(list->secrets.begin(), list->secrets.end());
    }
    return request;
}

/// Does not open the cluster first, which would sign in with what is being corrected.
void editHosts(Session& session)
{
    const std::vector<ClusterId> all = session.services().clusters().clusters();
    const auto profile = session.known(
        session.arguments().value("--cluster", all.size() == 1 ? all.front().value : QString()));
    if (!profile || !*profile) {
        session.endWith(
            profile ? usage(Text::tr("Choose a connected cluster with --cluster ID or NAME"),
                            Text::tr("To list them, run: quoratectl clusters"))
                    : profile.error());
        return;
    }
    const ClusterFile& before = (*profile)->file;
    auto request =
        definitionOfHosts(session, before).and_then([&](const systems::DefinitionPtr& definition) {
            return editRequest(session, *definition, before);
        });
    if (!request) {
        session.endWith(request.error());
        return;
    }
    request->known = (*profile)->id;
    session.connectWith(*request, [&session, file = request->file](const ClusterId& id) {
        if (session.services().runs().activeRun(id)) {
            printError(Text::tr("The actions of the unfinished run still use the settings in its "
                                "plan. To change those, cancel the run and plan again."));
        }
        endWithHosts(session, file, session.hostReports());
    });
}

} // namespace

QString commandToCopy(const Arguments& arguments, QStringList words, const QStringList& hosts)
{
    static const QRegularExpression special(QStringLiteral(R"([^\w@:./=-])"));
    words.prepend(QStringLiteral("quoratectl"));
    for (const char* option : {"--home", "--ssh-config"}) {
        if (arguments.has(option)) {
            words << QLatin1String(option) << arguments.value(option);
        }
    }
    words << hosts;
    for (QString& word : words) {
        word = word.contains(special) ? QString::fromUtf8(shellQuote(word)) : word;
    }
    return QLatin1String("  ") + words.join(u' ');
}

QStringList connectWords(const QString& system)
{
    return {QStringLiteral("connect"), QStringLiteral("--system"), system};
}

Commands hostCommands()
{
    return {
        {"discover",
         "[HOST]",
         Text::tr("Find out which systems an SSH host runs and their other members, or find the "
                  "clusters of an Ansible inventory"),
         {{"--inventory", "FILE",
           Text::tr("ask the hosts in this output of ansible-inventory --list; \"-\" is standard "
                    "input")},
          kFolderOption,
          kSshConfigOption},
         inSession(discoverHost)},
        {"cluster settings",
         "",
         Text::tr("Show each host's settings and where they come from"),
         {},
         inSession(showHostSettings)},
        {"cluster edit",
         "",
         Text::tr("Change the hosts, settings or secrets of a connected cluster"),
         {kSettingOption,
          {"--unset", "[HOST:]ID",
           Text::tr("remove an override or a saved secret (may be repeated)")},
          {"--add", "[KIND=]HOST", Text::tr("add a host to the connection (may be repeated)")},
          {"--remove", "HOST", Text::tr("remove a host from the connection (may be repeated)")},
          kSshConfigOption,
          kHostsCaOption},
         inSession(editHosts)},
    };
}

} // namespace quorate::ctl
