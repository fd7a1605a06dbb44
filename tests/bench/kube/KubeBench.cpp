// SPDX-License-Identifier: GPL-3.0-or-later
// What a person waits for, as whole programs from exec to exit, against Debian's kubectl in the
// same run: the table of 5,000 nodes, of recorded answers behind a local TLS server (`quoratectl
// nodes` and `kubectl get nodes`). Both have been run once before and know the
// cluster. kubectl asks for the table that the server prints for it, as it does by itself; we ask
// for the nodes.
#include "tests/bench/kube/NodeServer.h"
#include "tests/bench/kube/Peer.h"
#include "tests/bench/support/Authority.h"
#include "tests/bench/support/Child.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

namespace {

using namespace quorate::bench;

constexpr int kReadySeconds = 60;
constexpr double kListMax = 0.5;
const QString kList = QStringLiteral("Table of 5,000 nodes, against `kubectl get nodes`: %1");
const QString kListTarget = QStringLiteral("≤ 0.5 ×");

QStringList oursOf(const QString& kubeconfig, const QString& home)
{
    return QStringList{ownProgram(QStringLiteral("quoratectl")),
                       QStringLiteral("--home"),
                       home,
                       QStringLiteral("--kubeconfig"),
                       kubeconfig,
                       QStringLiteral("nodes")};
}

QStringList theirsOf(const QString& kubeconfig)
{
    return QStringList{debianKubectl(), QStringLiteral("--kubeconfig"), kubeconfig,
                       QStringLiteral("get"), QStringLiteral("nodes")};
}

int skip(const QStringList& figures, const QString& target, const QString& why)
{
    for (const QString& figure : figures) {
        reportSkipped(figure, target, why);
    }
    return 0;
}

int measureList(const NodeServerOptions& options)
{
    const QStringList figures{kList.arg(QStringLiteral("time")),
                              kList.arg(QStringLiteral("peak memory"))};
    const QString& folder = options.folder;
    QDir().mkpath(folder);
    if (!makeCertificates(folder) || !writeKubeconfig(options)) {
        return skip(figures, kListTarget, QStringLiteral("openssl is needed"));
    }
    QFile::remove(folder + QStringLiteral("/ready"));
    const Child server(QStringList{QCoreApplication::applicationFilePath()} + toArguments(options),
                       {});
    if (!waitForFile(folder + QStringLiteral("/ready"), kReadySeconds)) {
        return skip(figures, kListTarget, QStringLiteral("the server did not start")) + 1;
    }
    const QString home = folder + QStringLiteral("/home");
    const QString kubeconfig = kubeconfigOf(options);
    const ContestResult result =
        compete({.ours = oursOf(kubeconfig, home + QStringLiteral("/quorate")),
                 .theirs = theirsOf(kubeconfig),
                 .home = home});
    if (!result.failure.isEmpty()) {
        return skip(figures, kListTarget, result.failure) + 1;
    }
    result.print();
    reportContest(figures[0], result.ourWall, result.theirWall, kListMax, kListTarget);
    reportContest(figures[1], result.ourMemory, result.theirMemory, kListMax, {});
    return 0;
}

} // namespace

int main(int argc, char** argv)
{
    if (const auto served = serveIfAsked(argc, argv)) {
        return *served;
    }
    const QCoreApplication app(argc, argv);
    if (debianKubectl().isEmpty()) {
        const QString why = QStringLiteral("Debian's kubernetes-client is not installed");
        return skip({kList.arg(QStringLiteral("time"))}, kListTarget, why);
    }
    const QString folder = scratchFolder(QStringLiteral("kube"));
    const int code = measureList({.folder = folder});
    QDir(folder).removeRecursively();
    return code;
}
