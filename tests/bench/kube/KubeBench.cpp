// SPDX-License-Identifier: GPL-3.0-or-later
// What a person waits for, as whole programs from exec to exit, against Debian's kubectl in the
// same run: the table of 5,000 nodes, of recorded answers behind a local TLS server (`quoratectl
// nodes` and `kubectl get nodes`); and the state of a real cluster of three nodes (`quoratectl
// status`), where the lab of tests/lab can run. Both have been run once before and know the
// cluster. kubectl asks for the table that the server prints for it, as it does by itself; we ask
// for the nodes.
#include "tests/bench/kube/NodeServer.h"
#include "tests/bench/kube/Peer.h"
#include "tests/bench/support/Authority.h"
#include "tests/bench/support/Child.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

#include <unistd.h>

namespace {

using namespace quorate::bench;

constexpr int kReadySeconds = 60;
constexpr int kLabSeconds = 240;
constexpr double kListMax = 0.5;
constexpr double kStatusMax = 0.7;
const QString kList = QStringLiteral("Table of 5,000 nodes, against `kubectl get nodes`: %1");
const QString kWorkloads = QStringLiteral(
    "Table of 5,000 workloads with their pods, against `kubectl get deploy,sts,ds -A`: %1");
const QString kListTarget = QStringLiteral("≤ 0.5 ×");
const QString kStatus =
    QStringLiteral("`status` of three nodes in the lab, against `kubectl get nodes`: time");
const QString kStatusTarget = QStringLiteral("≤ 0.7 ×");

QStringList oursOf(const QString& kubeconfig, const QString& home, const QString& command)
{
    return QStringList{ownProgram(QStringLiteral("quoratectl")), QStringLiteral("--home"), home,
                       QStringLiteral("--kubeconfig"), kubeconfig}
           + command.split(QLatin1Char(' '));
}

QStringList theirsOf(const QString& kubeconfig, const QString& what = QStringLiteral("nodes"))
{
    return QStringList{debianKubectl(), QStringLiteral("--kubeconfig"), kubeconfig,
                       QStringLiteral("get")}
           + what.split(QLatin1Char(' '));
}

int skip(const QStringList& figures, const QString& target, const QString& why)
{
    for (const QString& figure : figures) {
        reportSkipped(figure, target, why);
    }
    return 0;
}

int measureList(const QString& figure, const NodeServerOptions& options, const QString& ours,
                const QString& theirs)
{
    const QStringList figures{figure.arg(QStringLiteral("time")),
                              figure.arg(QStringLiteral("peak memory"))};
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
        compete({.ours = oursOf(kubeconfig, home + QStringLiteral("/quorate"), ours),
                 .theirs = theirsOf(kubeconfig, theirs),
                 .home = home});
    if (!result.failure.isEmpty()) {
        return skip(figures, kListTarget, result.failure) + 1;
    }
    result.print();
    reportContest(figures[0], result.ourWall, result.theirWall, kListMax, kListTarget);
    reportContest(figures[1], result.ourMemory, result.theirMemory, kListMax, kListTarget);
    return 0;
}

/// A lab of three nodes; taken down at the end.
class Lab {
public:
    explicit Lab(QString folder)
        : m_folder(std::move(folder))
    {
        m_up = isPossible()
               && runCommand({script(), QStringLiteral("up"), m_folder, QStringLiteral("--owner"),
                              QString::number(::getpid())},
                             kLabSeconds)
                          .exitCode
                      == 0;
    }
    ~Lab()
    {
        if (m_up) {
            runCommand({script(), QStringLiteral("down"), m_folder}, kLabSeconds);
        }
    }
    Lab(const Lab&) = delete;
    Lab& operator=(const Lab&) = delete;
    [[nodiscard]] bool isUp() const { return m_up; }
    [[nodiscard]] QString kubeconfig() const
    {
        return m_folder + QStringLiteral("/kubeconfig/admin");
    }

private:
    static QString script() { return QStringLiteral(QUORATE_SOURCE_DIR "/tests/lab/lab.sh"); }
    static bool isPossible()
    {
        return runCommand({script(), QStringLiteral("check")}, kReadySeconds).exitCode == 0;
    }

    QString m_folder;
    bool m_up = false;
};

int measureStatus(const QString& folder)
{
    const Lab lab(folder + QStringLiteral("/lab"));
    if (!lab.isUp()) {
        return skip({kStatus}, kStatusTarget,
                    QStringLiteral("no lab can run here (`./dev lab` says why)"));
    }
    const QString home = folder + QStringLiteral("/lab-home");
    // Our TLS follows the system's choice of key exchange, and kubectl does not.
    for (const bool plain : {false, true}) {
        const ContestResult result =
            compete({.ours = oursOf(lab.kubeconfig(), home + QStringLiteral("/quorate"),
                                    QStringLiteral("status")),
                     .theirs = theirsOf(lab.kubeconfig()),
                     .home = home,
                     .rounds = 31,
                     .ourCode = 1, // at risk: a kubeconfig alone does not prove who votes
                     .plainOpenSsl = plain});
        if (!result.failure.isEmpty()) {
            return skip({kStatus}, kStatusTarget, result.failure) + 1;
        }
        result.print();
        reportContest(plain ? QStringLiteral("The same with OpenSSL's built-in settings") : kStatus,
                      result.ourWall, result.theirWall, kStatusMax, kStatusTarget);
    }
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
        for (const QString& list : {kList, kWorkloads}) {
            skip({list.arg(QStringLiteral("time")), list.arg(QStringLiteral("peak memory"))},
                 kListTarget, why);
        }
        return skip({kStatus}, kStatusTarget, why);
    }
    const QString folder = scratchFolder(QStringLiteral("kube"));
    const int code =
        measureList(kList, {.folder = folder}, QStringLiteral("nodes"), QStringLiteral("nodes"))
        | measureList(kWorkloads,
                      {.folder = folder + QStringLiteral("/workloads"),
                       .nodes = 50,
                       .port = 28601,
                       .workloads = 5000},
                      QStringLiteral("service list"), QStringLiteral("deploy,sts,ds -A"))
        | measureStatus(folder);
    QDir(folder).removeRecursively();
    return code;
}
