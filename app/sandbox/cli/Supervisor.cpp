// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Supervisor.h"

#include "app/sandbox/Files.h"
#include "app/sandbox/Processes.h"
#include "app/sandbox/api/Routes.h"
#include "app/sandbox/api/Server.h"
#include "app/sandbox/node/ClusterCertificate.h"
#include "app/sandbox/node/Peers.h"
#include "core/os/Os.h"

#include <QCoreApplication>

#include <cstdio>
#include <cstdlib>

namespace quorate::sandbox {

namespace {

constexpr Millis kTick = Millis(50);

int explain(const Error& error)
{
    std::fprintf(stderr, "quorate-sandbox (practice cluster): %s\n",
                 qPrintable(describe(error).english()));
    return 1;
}

Result<void> writePid(const Settings& settings, const QString& node, const char* file)
{
    return writeDurably(settings.nodeFolder(node) + QLatin1Char('/') + QLatin1String(file),
                        QByteArray::number(QCoreApplication::applicationPid()));
}

void tickUntilTheEnd(Node& node)
{
    while (node.exitCode() == 0) {
        node.tick();
        std::this_thread::sleep_for(kTick);
    }
    // Everything is on disk. Exit without joining the connection threads, like a machine that is
    // switched off.
    std::_Exit(node.exitCode());
}

} // namespace

int superviseNode(const Settings& settings, const QString& node, bool fast)
{
    if (const Result<void> written = writePid(settings, node, kSupervisorPid); !written) {
        return explain(written.error());
    }
    const Faults faults(settings.nodeFolder(node));
    bool quick = fast;
    while (true) {
        QStringList arguments{QStringLiteral("node"), QStringLiteral("--dir"), settings.folder,
                              QStringLiteral("--node"), node};
        if (quick) {
            arguments.append(QStringLiteral("--fast"));
        }
        const Result<int> child = runChild(arguments);
        if (!child) {
            return explain(child.error());
        }
        if (*child != kExitReboot || faults.has(fault::kNeverReturns)) {
            return 0;
        }
        quick = false;
        std::this_thread::sleep_for(settings.scaled(vendor::kOff));
    }
}

int runNode(const Settings& settings, const QString& id, bool fast)
{
    os::ignoreBrokenPipes();
    if (const Result<void> written = writePid(settings, id, kNodePid); !written) {
        return explain(written.error());
    }
    const SystemClock clock;
    Node node(settings, id, clock);
    if (const Result<void> started = node.start(fast); !started) {
        return explain(started.error());
    }
    if (const Result<void> made = makeFolder(node.folder() + QStringLiteral("/packages")); !made) {
        return explain(made.error());
    }
    Uploads uploads(node.folder() + QStringLiteral("/uploads"));
    if (const Result<void> loaded = uploads.load(); !loaded) {
        return explain(loaded.error());
    }
    const Result<QByteArray> secret = readFile(settings.path(QStringLiteral("cluster.secret")));
    Result<Identity> identity = Identity::load(node.folder() + QStringLiteral("/server.pem"),
                                               node.folder() + QStringLiteral("/server.key"));
    if (!secret || !identity) {
        return explain(secret ? identity.error() : secret.error());
    }
    Peers peers(node, *secret);
    Server server(*std::move(identity), Faults(node.folder()));
    ClusterCertificate forUsers(node);
    server.serveUsers(
        [&forUsers](void* ssl, const QString& name) { return forUsers.serve(ssl, name); });
    Api api(node, uploads, *secret,
            [&peers](const QString& peer, const QString& path, const QJsonObject& body) {
                return peers.call(peer, path, body);
            });
    installRoutes(api, server.http());
    if (const Result<void> bound = server.bind(settings.find(id)->port); !bound) {
        return explain(bound.error());
    }
    peers.start();
    std::jthread ticker([&node] { tickUntilTheEnd(node); });
    server.listen();
    std::_Exit(1); // listen() should never return
}

} // namespace quorate::sandbox
