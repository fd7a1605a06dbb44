// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Commands.h"

#include "app/sandbox/Authority.h"
#include "app/sandbox/Files.h"
#include "app/sandbox/Processes.h"
#include "app/sandbox/node/ClusterCertificate.h"
#include "app/sandbox/node/Faults.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QRegularExpression>

#include <cstdio>
#include <set>

namespace quorate::sandbox {

namespace {

constexpr int kPortDefault = 19443;
constexpr int kPortStep = 20;   ///< more than the maximum number of nodes
constexpr int kPortsTried = 50; ///< how many clusters can run side by side
constexpr int kNodesMax = 7;    // etcd's advice; more voters only add overhead
constexpr int kSpeedDefault = 60;
constexpr int kSpeedMax = 3600; ///< the most that plans accept (core/procedure)

/// SHA-256 of a certificate in the cluster's folder; empty if it cannot be read.
QString fingerprintOf(const Settings& settings, const QString& file)
{
    const Result<QByteArray> pem = readFile(settings.path(file));
    const auto certificate = pem ? certificateFromPem(*pem) : fail(pem.error());
    return certificate ? fingerprint(certificate->get()) : QString();
}

/// The credentials are tied to this cluster, so another cluster file cannot use them.
Result<void> writeUsers(const Settings& settings)
{
    const QString authority = fingerprintOf(settings, QStringLiteral("ca.pem"));
    const QString publisher = fingerprintOf(settings, QStringLiteral("publisher.pem"));
    QJsonObject users;
    for (const bool canWrite : {true, false}) {
        const QString user = canWrite ? QStringLiteral("operator") : QStringLiteral("auditor");
        const QString password = randomHex(12);
        const QByteArray salt = QByteArray::fromHex(randomHex(16).toLatin1());
        const QByteArray hash = passwordHash(password.toUtf8(), salt);
        users.insert(user, QJsonObject{{QStringLiteral("salt"), QString::fromLatin1(salt.toHex())},
                                       {QStringLiteral("hash"), QString::fromLatin1(hash.toHex())},
                                       {QStringLiteral("canWrite"), canWrite}});
        const QString file = canWrite ? QStringLiteral("credentials.json")
                                      : QStringLiteral("credentials-readonly.json");
        const Result<void> written =
            writeDurably(settings.path(file),
                         QJsonObject{{QStringLiteral("user"), user},
                                     {QStringLiteral("password"), password},
                                     {QStringLiteral("authority"), authority},
                                     {QStringLiteral("publisher"), publisher}},
                         Access::OwnerOnly);
        if (!written) {
            return written;
        }
    }
    return writeDurably(settings.path(QStringLiteral("users.json")), users, Access::OwnerOnly);
}

Result<void> writeIdentities(const Settings& settings)
{
    Result<Identity> authority =
        makeAuthority(QStringLiteral("Quorate practice CA %1").arg(settings.name));
    if (!authority) {
        return fail(authority.error());
    }
    Result<void> saved = authority->save(settings.path(QStringLiteral("ca.pem")),
                                         settings.path(QStringLiteral("ca.key")));
    const Result<Identity> publisher = makePublisher(QStringLiteral("Quorate practice publisher"));
    if (!saved || !publisher) {
        return saved ? fail(publisher.error()) : saved;
    }
    saved = publisher->save(settings.path(QStringLiteral("publisher.pem")),
                            settings.path(QStringLiteral("publisher.key")));
    for (const NodeEntry& node : settings.nodes) {
        const QString folder = settings.nodeFolder(node.id);
        const Result<void> made = saved ? makeFolder(Faults(folder).folder()) : saved;
        const Result<Identity> server = makeServer(*authority, node.id, {node.id});
        if (!made || !server) {
            return made ? fail(server.error()) : made;
        }
        saved = server->save(folder + QStringLiteral("/server.pem"),
                             folder + QStringLiteral("/server.key"));
    }
    return saved;
}

Result<void> writeClusterFile(const Settings& settings)
{
    const Result<QByteArray> authority = readFile(settings.path(QStringLiteral("ca.pem")));
    const Result<QByteArray> publisher = readFile(settings.path(QStringLiteral("publisher.pem")));
    if (!authority || !publisher) {
        return fail(authority ? publisher.error() : authority.error());
    }
    QJsonArray nodes;
    for (const NodeEntry& node : settings.nodes) {
        if (node.spare) {
            continue;
        }
        nodes.append(
            QJsonObject{{QStringLiteral("id"), node.id},
                        {QStringLiteral("name"), node.id},
                        {QStringLiteral("address"), QStringLiteral("https://") + node.address()}});
    }
    const QJsonObject publisherTrust{
        {QStringLiteral("name"), QStringLiteral("Quorate practice publisher")},
        {QStringLiteral("certificate"), QString::fromLatin1(*publisher)},
        {QStringLiteral("sha256"), fingerprintOf(settings, QStringLiteral("publisher.pem"))}};
    const QJsonObject practice{{QStringLiteral("speed"), settings.speed},
                               {QStringLiteral("credentials"), QStringLiteral("credentials.json")}};
    return writeDurably(settings.path(QStringLiteral("cluster.json")),
                        QJsonObject{{QStringLiteral("format"), QStringLiteral("quorate-cluster/1")},
                                    {QStringLiteral("name"), settings.name},
                                    {QStringLiteral("system"), settings.system},
                                    {QStringLiteral("platform"), QStringLiteral("nodeadmin")},
                                    {QStringLiteral("environment"), QStringLiteral("practice")},
                                    {QStringLiteral("nodes"), nodes},
                                    {QStringLiteral("ca"), QString::fromLatin1(*authority)},
                                    {QStringLiteral("publisher"), publisherTrust},
                                    {QStringLiteral("practice"), practice}});
}

/// Quorate knows a cluster by its addresses, so a new one must not take those of a stopped one.
std::set<int> portsOfNeighbours(const QString& folder)
{
    std::set<int> ports;
    const QDir parent = QFileInfo(folder).dir();
    for (const QString& name : parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const Settings other = Settings::load(parent.filePath(name)).value_or(Settings());
        for (const NodeEntry& node : other.nodes) {
            ports.insert(node.port);
        }
    }
    return ports;
}

/// Picks the default ports or the next free range, since users may run several clusters. If none is
/// free, returns the default so that `up` reports the conflict.
int choosePorts(int count, const std::set<int>& taken)
{
    for (int tried = 0; tried < kPortsTried; ++tried) {
        const int first = kPortDefault + tried * kPortStep;
        int port = first;
        while (port < first + count && !taken.contains(port) && portIsFree(port)) {
            ++port;
        }
        if (port == first + count) {
            return first;
        }
    }
    return kPortDefault;
}

Result<Settings> describeCluster(const Options& options, const QString& folder)
{
    const Result<int> count = options.number("--nodes", 3, 1, kNodesMax);
    const Result<int> speed = options.number("--speed", kSpeedDefault, 1, kSpeedMax);
    const Result<int> spare = options.number("--spare", 0, 0, kNodesMax);
    const Result<int> port = options.number("--port", 0, 1024, 65535 - kNodesMax);
    for (const Result<int>* number : {&count, &speed, &spare, &port}) {
        if (!*number) {
            return fail(number->error());
        }
    }
    Settings settings;
    settings.folder = folder;
    const QString system = options.value("--system", QStringLiteral("mss"));
    const bool isMsr = system == QLatin1String("msr"); // MSS before version 14
    if (system != QLatin1String("mss") && system != QLatin1String("cm") && !isMsr) {
        return usage(QStringLiteral("--system is mss, msr or cm; \"%1\" cannot be practised yet")
                         .arg(system));
    }
    settings.system = isMsr ? QStringLiteral("mss") : system;
    settings.version = isMsr                            ? QStringLiteral("13.1.0")
                       : system == QLatin1String("mss") ? QStringLiteral("14.1.0")
                                                        : QStringLiteral("2.10.0");
    settings.name = QStringLiteral("practice-") + system;
    // A rollout's clusters need different names.
    const QRegularExpression numbered(QStringLiteral("^%1-[0-9]{1,3}$").arg(settings.name));
    if (const QString own = QFileInfo(folder).fileName(); numbered.match(own).hasMatch()) {
        settings.name = own;
    }
    settings.speed = *speed;
    const int first = *port > 0 ? *port : choosePorts(*count + *spare, portsOfNeighbours(folder));
    for (int node = 0; node < *count + *spare; ++node) {
        settings.nodes.push_back(
            {QStringLiteral("node-%1").arg(node + 1), first + node, node >= *count});
    }
    return settings;
}

Result<void> create(const Settings& settings)
{
    if (!QDir(settings.folder).isEmpty()) {
        return fail(ErrorKind::Conflict, QStringLiteral("folder-in-use"),
                    QStringLiteral("%1 contains other files").arg(settings.folder),
                    QStringLiteral("Choose a new or empty folder"));
    }
    const Result<void> made = makeFolder(settings.folder);
    const Result<void> identities = made ? writeIdentities(settings) : made;
    const Result<void> generated = identities ? ClusterCertificate::generate(settings) : identities;
    const Result<void> users = generated ? writeUsers(settings) : generated;
    const Result<void> secret = users
                                    ? writeDurably(settings.path(QStringLiteral("cluster.secret")),
                                                   randomHex(32).toLatin1(), Access::OwnerOnly)
                                    : users;
    const Result<void> file = secret ? writeClusterFile(settings) : secret;
    return file ? settings.save() : file; // saved last: marks the folder as complete
}

Result<void> up(const Options& options)
{
    const Result<QString> folder = options.required("--dir");
    if (!folder) {
        return fail(folder.error());
    }
    const QString absolute = QDir(*folder).absolutePath();
    const bool existing = QFileInfo::exists(absolute + QStringLiteral("/sandbox.json"));
    Result<Settings> settings =
        existing ? Settings::load(absolute) : describeCluster(options, absolute);
    if (!settings) {
        return fail(settings.error());
    }
    std::vector<NodeEntry> toStart;
    QStringList ids;
    for (const NodeEntry& node : settings->nodes) {
        ids.append(node.id);
        if (existing && processOf(*settings, node.id, kSupervisorPid)) {
            continue; // already running
        }
        if (!portIsFree(node.port)) {
            return fail(ErrorKind::Transport, QStringLiteral("port-in-use"),
                        QStringLiteral("port %1, wanted for %2, is used by another program")
                            .arg(node.port)
                            .arg(node.id),
                        QStringLiteral("Choose other ports with --port"));
        }
        toStart.push_back(node);
    }
    if (!existing) {
        if (const Result<void> created = create(*settings); !created) {
            return created;
        }
    }
    if (const Result<void> offered = offerNextVersion(*settings); !offered) {
        return offered;
    }
    for (const NodeEntry& node : toStart) {
        if (const Result<void> started = startNode(*settings, node.id, true); !started) {
            return started;
        }
    }
    if (Result<void> answered = waitForNodes(*settings, ids); !answered) {
        for (const NodeEntry& node : toStart) {
            endNode(*settings, node.id, true); // do not leave a half-started cluster
        }
        return answered;
    }
    std::printf("%s\n", qPrintable(settings->path(QStringLiteral("cluster.json"))));
    return {};
}

} // namespace

Commands upCommands()
{
    return {
        {"up",
         "  quorate-sandbox up --dir DIR [--system mss|msr|cm] [--nodes N] [--spare N] [--speed "
         "60] [--port 19443]\n      starts N nodes on consecutive ports of 127.0.0.1, or the "
         "existing cluster in DIR; waits until all\n      respond, then prints DIR/cluster.json. "
         "Spare nodes run outside the cluster and can join it\n",
         {"--dir", "--system", "--nodes", "--spare", "--speed", "--port"},
         {},
         0,
         exitingZero(up)},
    };
}

} // namespace quorate::sandbox
