// SPDX-License-Identifier: GPL-3.0-or-later
// `quoratectl cert list` over 300 endpoints, from its start to the whole table, against 300
// `openssl s_client` that a shell starts all at once: at most 1.2 of their time.
#include "tests/bench/certificate/Endpoints.h"
#include "tests/bench/support/Authority.h"
#include "tests/bench/support/Bench.h"
#include "tests/bench/support/Child.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

namespace {

using namespace quorate::bench;

constexpr int kRounds = 5;
constexpr int kLimitSeconds = 120;
constexpr int kReadySeconds = 30;
constexpr double kBoardMax = 1.2;
const QString kBoard =
    QStringLiteral("Certificate list of 300 endpoints, against 300 `openssl s_client` at once");
const QString kBoardTarget = QStringLiteral("≤ 1.2 ×");

QStringList inShell(const QString& script)
{
    return {QStringLiteral("sh"), QStringLiteral("-c"), script};
}

int measureBoard(const QString& folder)
{
    const QString list = folder + QStringLiteral("/endpoints.txt");
    QFile file(list);
    if (!file.open(QIODevice::WriteOnly)) {
        return 1;
    }
    for (int port = kFirstPort; port < kFirstPort + kEndpoints; ++port) {
        file.write("127.0.0.1:" + QByteArray::number(port) + '\n');
    }
    file.close();
    const QStringList board{ownProgram(QStringLiteral("quoratectl")),
                            QStringLiteral("cert"),
                            QStringLiteral("list"),
                            QStringLiteral("--json"),
                            QStringLiteral("--days"),
                            QStringLiteral("0"),
                            QStringLiteral("--home"),
                            folder + QStringLiteral("/home"),
                            QStringLiteral("--list"),
                            list};
    const QStringList peer = inShell(
        QStringLiteral("port=%1; while [ $port -lt %2 ]; do openssl s_client -connect "
                       "127.0.0.1:$port </dev/null >/dev/null 2>&1 & port=$((port+1)); done; wait")
            .arg(kFirstPort)
            .arg(kFirstPort + kEndpoints));
    Series ours(QStringLiteral("quoratectl cert list"), QStringLiteral("ms"));
    Series theirs(QStringLiteral("300 openssl s_client"), QStringLiteral("ms"));
    for (int round = 0; round < kRounds; ++round) {
        const ChildEnd end = runCommand(board, kLimitSeconds);
        if (end.exitCode != 0) { // 3: somebody did not answer
            reportSkipped(kBoard, kBoardTarget, QStringLiteral("an endpoint did not answer"));
            return 1;
        }
        ours.add(end.wallSeconds * 1e3);
        theirs.add(runCommand(peer, kLimitSeconds).wallSeconds * 1e3);
    }
    ours.print();
    theirs.print();
    const double ratio = ours.median() / theirs.median();
    addRow(
        {kBoard, ours.medianText(), theirs.medianText(), ratio, kBoardTarget, ratio <= kBoardMax});
    return 0;
}

} // namespace

int main(int argc, char** argv)
{
    if (argc > 2 && QByteArray(argv[1]) == "--serve") {
        return serveEndpoints(argc, argv, QString::fromLocal8Bit(argv[2]));
    }
    const QCoreApplication app(argc, argv);
    const QString folder = scratchFolder(QStringLiteral("certificate"));
    int code = 1;
    if (programPath(QStringLiteral("openssl")).isEmpty() || !makeCertificates(folder)) {
        reportSkipped(kBoard, kBoardTarget, QStringLiteral("openssl is needed"));
    } else {
        const Child server(
            {QCoreApplication::applicationFilePath(), QStringLiteral("--serve"), folder}, {});
        if (waitForFile(folder + QStringLiteral("/ready"), kReadySeconds)) {
            code = measureBoard(folder);
        } else {
            reportSkipped(kBoard, kBoardTarget, QStringLiteral("the endpoints did not start"));
        }
    }
    QDir(folder).removeRecursively();
    return code;
}
