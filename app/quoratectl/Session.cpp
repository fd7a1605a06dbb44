// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Session.h"

#include "app/quoratectl/Json.h"
#include "app/quoratectl/SecretInput.h"
#include "app/quoratectl/commands/SystemCommands.h"
#include "app/quoratectl/commands/estate/ShareCommands.h"
#include "app/quoratectl/commands/task/TaskCommands.h"
#include "core/base/TypedAddress.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/InputLogs.h"
#include "core/service/cluster/KnownClusters.h"
#include "core/service/cluster/Systems.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

namespace quorate::ctl {
namespace {

constexpr qint64 kPasswordMax = 4096; ///< our own limit
/// For slow node lists: a poll takes 2 s, a list at most a minute.
constexpr int kLooksMax = 25;

/// Whether a node responds, but needs longer than one poll to list thousands of nodes.
bool isStillListing(const service::ClusterStatus& status)
{
    return std::ranges::any_of(status.snapshot->nodes, [](const NodeRecord& record) {
        return record.error && record.error->code == QLatin1String("no-node-list");
    });
}

Async<service::StatusPtr> look(service::ClusterService& cluster, int left)
{
    return andThen(cluster.refresh(), [&cluster, left](const service::StatusPtr& status) {
        return left > 1 && isStillListing(*status) ? look(cluster, left - 1)
                                                   : ready<service::StatusPtr>(status);
    });
}

ClusterId idOfFile(const service::ClusterRegistry& clusters, const ClusterFile& file)
{
    const auto known = service::knownFor(clusters, file);
    return known ? known->id : service::clusterIdOf(file);
}

/// A password for such a cluster answers a prompt; it is no reason to connect again.
bool isOverSsh(const Result<std::optional<store::ClusterProfile>>& profile)
{
    return profile && *profile && factsOf((*profile)->file.platform).usesSsh;
}

Text choiceAdvice(const CommandSpec& command)
{
    const bool takesAll = std::ranges::any_of(command.options, [](const OptionSpec& option) {
        return qstrcmp(option.name, "--all") == 0;
    });
    return takesAll ? Text::tr("Choose one with --cluster FILE, ID or NAME, or add --all")
                    : Text::tr("Choose one with --cluster FILE, ID or NAME");
}

/// The options of all platforms for which `fits` returns true.
QStringList optionsThat(bool (*fits)(const platform::Option&))
{
    QStringList names;
    for (const platform::Registration& each : platform::accessRegistrations()) {
        for (const platform::Option& option : each.options) {
            if (fits(option)) {
                names.append(QString::fromLatin1(option.name));
            }
        }
    }
    return names;
}

} // namespace

Session::Session(Arguments arguments, service::Services& services)
    : m_arguments(std::move(arguments))
    , m_services(services)
{
    connect(&services.clusters(), &service::ClusterRegistry::waiting, this, [](const Text& what) {
        if (!what.isEmpty()) {
            printError(Text::layout("quoratectl: %1").arg(what));
        }
    });
}

std::vector<QByteArray> Session::acceptedFingerprints() const
{
    std::vector<QByteArray> list;
    for (QString text : m_arguments.values("--accept-certificate")) {
        text.remove(QLatin1Char(':'));
        list.push_back(QByteArray::fromHex(text.toLatin1()));
    }
    return list;
}

void Session::end(int code)
{
    if (std::exchange(m_ended, true)) {
        return;
    }
    m_progress.show({});
    const int exitCode = code == kDone && m_hasDoubt ? kCouldNotTell : code;
    if (!m_lastStep) {
        QCoreApplication::exit(exitCode);
        return;
    }
    deliver(m_lastStep(code, m_error), this,
            [exitCode](const Result<bool>&) { QCoreApplication::exit(exitCode); });
}

void Session::endWith(const Error& error)
{
    if (m_ended && m_lastStep) { // the result has been printed
        return;
    }
    sayError(error, m_arguments.json());
    m_error = error;
    end(exitCodeOf(error, m_arguments.command()));
}

bool Session::wantsConnect() const
{
    return m_arguments.has("--password-stdin") || m_arguments.has("--accept-certificate")
           || m_arguments.has("--user");
}

Result<std::optional<store::ClusterProfile>> Session::known(const QString& reference)
{
    const auto profiles = m_services.store().clusters().profiles();
    if (!profiles) {
        return fail(profiles.error());
    }
    const auto found = service::called(*profiles, reference);
    if (!found) {
        return fail(found.error());
    }
    return *found ? std::optional(**found) : std::nullopt;
}

Result<std::optional<ClusterId>> Session::namedCluster()
{
    const QString reference = m_arguments.value("--cluster");
    if (m_used || reference.isEmpty()) {
        return m_used;
    }
    const auto named = known(reference);
    if (!named || *named) {
        return named ? Result<std::optional<ClusterId>>((*named)->id) : fail(named.error());
    }
    const auto file = ClusterFile::read(reference);
    return file ? Result<std::optional<ClusterId>>(idOfFile(m_services.clusters(), *file))
                : fail(file.error());
}

void Session::withCluster(std::function<void(service::ClusterService&)> use)
{
    const auto useId = [this, use = std::move(use)](const ClusterId& id) {
        service::ClusterService& cluster = *m_services.clusters().service(id);
        const auto carryOn = [use, &cluster] { use(cluster); };
        std::exchange(m_used, id) ? carryOn() : routeToTask(*this, cluster, carryOn);
    };
    if (const auto* access = m_arguments.access()) {
        connectAccess(*access, useId);
        return;
    }
    if (const auto stray = strayOption()) {
        endWith(*stray);
        return;
    }
    const QString reference = m_arguments.value("--cluster");
    if (reference.isEmpty()) {
        const std::vector<ClusterId> all = m_services.clusters().clusters();
        if (all.size() == 1 && wantsConnect() && !isOverSsh(known(all.front().value))) {
            connectReference(all.front().value, useId);
        } else if (all.size() == 1) {
            useId(all.front());
        } else {
            endWith(all.empty()
                        ? usage(Text::tr("No cluster is connected"),
                                Text::tr("Connect to one with quoratectl connect FILE or ADDRESS. "
                                         "For other ways, see quoratectl connect --help"))
                        : usage(Text::tr("More than one cluster is connected"),
                                choiceAdvice(*m_arguments.spec())));
        }
        return;
    }
    const auto named = known(reference);
    if (named && *named && (!wantsConnect() || isOverSsh(named))) {
        useId((*named)->id);
    } else {
        connectReference(reference, useId);
    }
}

void Session::connectReference(const QString& reference, std::function<void(const ClusterId&)> use)
{
    if (m_arguments.command() == QLatin1String("connect") && namesHosts(m_arguments)) {
        auto hosts = clusterOfArguments(*this);
        hosts ? connectFile(*hosts, std::move(use)) : endWith(hosts.error());
        return;
    }
    if (const auto* access = m_arguments.access()) {
        connectAccess(*access, std::move(use));
        return;
    }
    if (const auto stray = strayOption()) {
        endWith(*stray);
        return;
    }
    if (reference.isEmpty()) {
        endWith(usage(Text::tr("connect needs FILE, ADDRESS or one of these options: %1")
                          .arg(accessOptions())));
        return;
    }
    const auto named = known(reference);
    if (!named) {
        endWith(named.error());
        return;
    }
    if (*named) {
        connectFile((*named)->file, std::move(use), (*named)->id);
        return;
    }
    if (const QUrl url(reference); url.scheme() == QLatin1String("https")) {
        // A password may hold characters that end the host part.
        connectAddress(reference.contains(u'@') ? reference : url.authority(), std::move(use));
        return;
    }
    if (!QFileInfo::exists(reference)) {
        if (reference.contains(QLatin1Char('/')) || reference.endsWith(QLatin1String(".json"))) {
            endWith(makeError(
                ErrorKind::Validation, QStringLiteral("no-cluster-file"),
                Text::tr("The cluster file %1 does not exist").arg(withoutPassword(reference))));
            return;
        }
        connectAddress(reference, std::move(use));
        return;
    }
    auto file = reviewedClusterFile(*this, reference);
    if (!file) {
        endWith(file.error());
        return;
    }
    // Reuse a cluster that was connected with an identical file, even if no node responds now.
    const ClusterId id = idOfFile(m_services.clusters(), *file);
    const auto before = known(id.value);
    ClusterFile same = *file;
    same.id = {};
    same.environment = before && *before ? (*before)->file.environment : same.environment;
    if (before && *before
        && std::ranges::includes((*before)->file.excludedPackages, same.excludedPackages)) {
        same.excludedPackages = (*before)->file.excludedPackages;
    }
    if (before && *before && (*before)->file == same && !wantsConnect()) {
        use(id);
    } else {
        connectFile(*file, std::move(use));
    }
}

Result<std::shared_ptr<Secret>> readPassword(const Arguments& arguments)
{
    if (!arguments.has("--password-stdin")) {
        return std::shared_ptr<Secret>();
    }
    QFile in;
    if (!in.open(stdin, QIODevice::ReadOnly)) {
        return fail(usage(Text::tr("Cannot read the password from standard input"), {}));
    }
    auto secret = secretIn(in.readLine(kPasswordMax));
    if (!secret) {
        return fail(secret.error());
    }
    if (secret->isEmpty()) {
        return fail(usage(Text::tr("No password was given on standard input"),
                          Text::tr("Send the password, followed by a newline")));
    }
    return std::make_shared<Secret>(*std::move(secret));
}

void Session::connectAddress(const QString& address, std::function<void(const ClusterId&)> use)
{
    auto file = ClusterFile::ofAddress(address);
    if (file) {
        connectFile(*file, std::move(use));
    } else {
        endWith(file.error());
    }
}

void Session::connectFile(const ClusterFile& file, std::function<void(const ClusterId&)> use,
                          std::optional<ClusterId> known)
{
    const auto ofHosts = [&] {
        return acceptSystem(*this, file.system.id)
            .and_then([&] { return m_services.systems().find(file.system.id); })
            .and_then([&](const systems::DefinitionPtr& definition) {
                return requestForHosts(*this, *definition, file);
            });
    };
    const auto ofNodes = [&](std::shared_ptr<Secret> password) {
        return service::ConnectRequest{.file = file,
                                       .user = m_arguments.value("--user"),
                                       .password = std::move(password),
                                       .acceptFingerprints = acceptedFingerprints(),
                                       .acceptedBy = m_services.userName()};
    };
    auto made = factsOf(file.platform).usesSsh ? ofHosts() : readPassword(m_arguments).map(ofNodes);
    if (!made) {
        endWith(made.error());
        return;
    }
    made->known = std::move(known);
    connectWith(*std::move(made), std::move(use));
}

void Session::connectWith(service::ConnectRequest request,
                          std::function<void(const ClusterId&)> use)
{
    const auto warnings = request.secrets.empty()
                              ? ready<TextList>(TextList())
                              : service::inputLogWarnings(m_services.systems(), request.file, this);
    whenReady<service::ConnectOutcome>(
        andThen(warnings,
                [this, request = std::move(request)](const TextList& found) {
                    for (const Text& warning : found) {
                        printError(Text::tr("Note: %1").arg(warning));
                    }
                    return m_services.clusters().connectCluster(request);
                }),
        [this, use = std::move(use)](const service::ConnectOutcome& outcome) {
            onOutcome(outcome, use);
        });
}

void Session::onOutcome(const service::ConnectOutcome& outcome,
                        const std::function<void(const ClusterId&)>& use)
{
    if (endIfNeedsInput(outcome)) {
        return;
    }
    if (outcome.reason) {
        reportError(*outcome.reason, Text::tr("quoratectl: Connected with a warning: "));
    }
    m_hostReports = outcome.hosts;
    use(*outcome.cluster);
}

bool Session::endIfNeedsInput(const service::ConnectOutcome& outcome)
{
    switch (outcome.need) {
    case service::ConnectOutcome::Need::Nothing: return false;
    case service::ConnectOutcome::Need::Trust:
        sayCertificates(outcome);
        endWith(
            outcome.reason.value_or(makeError(ErrorKind::Tls, QStringLiteral("certificate-unknown"),
                                              Text::tr("The certificate is not trusted"))));
        break;
    case service::ConnectOutcome::Need::Password:
        endWith(outcome.reason.value_or(
            makeError(ErrorKind::Unauthorized, QStringLiteral("password-needed"),
                      Text::tr("No password is saved for this cluster"),
                      Text::tr("Sign in with --user NAME --password-stdin"))));
        break;
    }
    return true;
}

void Session::sayCertificates(const service::ConnectOutcome& outcome)
{
    const bool ofFile = outcome.reason && outcome.reason->code == QLatin1String("trust-widened");
    for (std::size_t index = 0; index < outcome.certificates.size(); ++index) {
        const net::CertificateInfo& info = outcome.certificates[index];
        printError((ofFile
                        ? Text::tr("The cluster file now specifies a different certificate (%1):")
                        : Text::tr("%1 presents a certificate that is not trusted yet:"))
                       .arg(outcome.hostPorts[index]));
        printError(Text::tr("  subject  %1").arg(info.subject));
        printError(Text::tr("  issuer   %1").arg(info.issuer));
        printError(Text::tr("  names    %1").arg(info.names.join(QStringLiteral(", "))));
        printError(Text::tr("  valid    %1 to %2")
                       .arg(info.notBefore.toUTC().toString(Qt::ISODate),
                            info.notAfter.toUTC().toString(Qt::ISODate)));
        printError(Text::tr("  key      %1").arg(info.keyText));
        printError(Text::layout("  SHA-256  %1").arg(net::fingerprintText(info.sha256)));
    }
    printError(
        ofFile ? Text::tr("To trust it, run the command again with --accept-certificate SHA256.")
               : Text::tr("Verify the fingerprint on the node, then run the command again with "
                          "--accept-certificate SHA256."));
}

void Session::withFreshStatus(std::function<void(service::ClusterService&, service::StatusPtr)> use)
{
    withCluster([this, use = std::move(use)](service::ClusterService& cluster) {
        whenReady<service::StatusPtr>(freshStatus(cluster),
                                      std::bind_front(use, std::ref(cluster)));
    });
}

Async<service::StatusPtr> freshStatus(service::ClusterService& cluster)
{
    return look(cluster, kLooksMax);
}

QString accessOptions()
{
    return optionsThat([](const platform::Option& option) { return option.namesCluster; })
        .join(QStringLiteral(", "));
}

/// Returns an error for an option that requires access data but was given without it.
std::optional<Error> Session::strayOption() const
{
    const QStringList more =
        optionsThat([](const platform::Option& option) { return !option.label.isEmpty(); });
    for (const QString& option : QStringList{QStringLiteral("--lease-namespace")} + more) {
        if (m_arguments.options().contains(option)) {
            return makeError(ErrorKind::Validation, QStringLiteral("usage"),
                             Text::tr("%1 can only be used with one of these options: %2")
                                 .arg(option, accessOptions()),
                             Text::tr("For a connected cluster, change the namespace with "
                                      "quoratectl cluster lease-namespace NAME"));
        }
    }
    return std::nullopt;
}

/// A previously connected cluster is not identified again.
void Session::connectAccess(const platform::Registration& access,
                            std::function<void(const ClusterId&)> use)
{
    auto opened = access.open({}, {}, m_arguments.options());
    if (!opened || opened->question) {
        endWith(opened ? opened->question->refusal : opened.error());
        return;
    }
    const QString leaseNamespace = m_arguments.value("--lease-namespace");
    if (m_arguments.has("--lease-namespace") && access.checkLeaseNamespace != nullptr) {
        if (const auto checked = access.checkLeaseNamespace(leaseNamespace); !checked) {
            endWith(checked.error());
            return;
        }
    }
    for (const Text& warning : opened->warnings) {
        printError(Text::layout("quoratectl: %1").arg(warning));
    }
    const bool isAnew = wantsConnect() || m_arguments.command() == QLatin1String("connect");
    if (!isAnew) {
        if (const auto known = m_services.clusters().reuse(opened->file, opened->user,
                                                           opened->password, opened->etcd)) {
            reuse(*known, std::move(use));
            return;
        }
    }
    service::ConnectRequest connect;
    connect.file = std::move(opened->file);
    connect.user = opened->user;
    connect.password = std::move(opened->password);
    connect.acceptFingerprints = acceptedFingerprints();
    connect.acceptedBy = m_services.userName();
    connect.leaseNamespace = leaseNamespace;
    connect.etcd = std::move(opened->etcd);
    connectWith(std::move(connect), std::move(use));
}

/// Uses a known cluster, changing only its lease namespace if requested.
void Session::reuse(const ClusterId& id, std::function<void(const ClusterId&)> use)
{
    const QString leaseNamespace = m_arguments.value("--lease-namespace");
    if (leaseNamespace.isEmpty()) {
        use(id);
        return;
    }
    whenReady<bool>(m_services.clusters().service(id)->setLeaseNamespace(leaseNamespace),
                    [id, use = std::move(use)](bool) { use(id); });
}

} // namespace quorate::ctl
