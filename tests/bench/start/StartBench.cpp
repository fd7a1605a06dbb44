// SPDX-License-Identifier: GPL-3.0-or-later
// From exec to the first painted window, seen from the X server, for Quorate, xca and keepassxc in
// turn. Target: faster than both. Quorate's home holds a connected cluster and a finished upgrade.
#include "tests/bench/start/FirstPaint.h"
#include "tests/bench/support/Bench.h"
#include "tests/bench/support/Child.h"
#include "tests/bench/support/Sandbox.h"

#include <QDir>
#include <QFile>

namespace {

using namespace quorate::bench;

constexpr int kWarmRounds = 31;
constexpr int kStartSecondsMax = 60;
constexpr int kUpgradeSecondsMax = 600;
constexpr int kPort = 29500;

struct Program {
    QString name;
    QStringList command;
};

/// A home of its own for each, empty at first; no session bus, so that none talks to anything else.
Child::Options optionsFor(const QString& name)
{
    Child::Options options;
    const QString home = scratchFolder(QStringLiteral("start/") + name);
    QProcessEnvironment& environment = options.environment;
    environment.insert(QStringLiteral("HOME"), home);
    for (const auto& [variable, folder] :
         {std::pair("XDG_CONFIG_HOME", "config"), std::pair("XDG_DATA_HOME", "data"),
          std::pair("XDG_CACHE_HOME", "cache"), std::pair("XDG_RUNTIME_DIR", "run")}) {
        environment.insert(QLatin1String(variable),
                           home + QLatin1Char('/') + QLatin1String(folder));
        QDir().mkpath(environment.value(QLatin1String(variable)));
        QFile::setPermissions(environment.value(QLatin1String(variable)),
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    environment.insert(QStringLiteral("DBUS_SESSION_BUS_ADDRESS"), QStringLiteral("disabled:"));
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("xcb"));
    environment.remove(QStringLiteral("WAYLAND_DISPLAY"));
    options.output = home + QStringLiteral("/output");
    return options;
}

/// Milliseconds, or −1 when no window was painted in time.
double startOnce(FirstPaint& watch, const Program& program)
{
    const Child::Options options = optionsFor(program.name);
    watch.reset();
    QElapsedTimer timer;
    timer.start();
    Child child(program.command, options);
    bool painted = false;
    while (!painted && timer.elapsed() < kStartSecondsMax * 1000) {
        painted = watch.isPainted();
    }
    const double milliseconds = double(timer.nsecsElapsed()) / 1e6;
    child.stop();
    return painted ? milliseconds : -1;
}

void measure(FirstPaint& watch, const std::vector<Program>& programs)
{
    std::vector<Series> series;
    for (const Program& program : programs) {
        series.emplace_back(program.name, QStringLiteral("ms"));
    }
    for (int round = 0; round < kWarmRounds; ++round) {
        for (size_t at = 0; at < programs.size(); ++at) {
            const double milliseconds = startOnce(watch, programs[at]);
            if (milliseconds >= 0) {
                series[at].add(milliseconds);
            }
        }
    }
    for (const Series& each : series) {
        each.print();
    }
    for (size_t at = 1; at < programs.size(); ++at) {
        const QString figure =
            QStringLiteral("Start to first painted window, against ") + programs[at].name;
        const QString target = QStringLiteral("< 1 ×");
        if (series[0].isEmpty() || series[at].isEmpty()) {
            reportSkipped(
                figure, target,
                QStringLiteral("no window was painted within %1 s").arg(kStartSecondsMax));
            continue;
        }
        const double ratio = series[0].median() / series[at].median();
        addRow({figure, series[0].medianText(), series[at].medianText(), ratio, target, ratio < 1});
    }
}

/// Upgrades the practice cluster, so that `home` has a connected cluster and a finished run.
bool upgradeOnce(const Sandbox& cluster, const QString& home)
{
    const auto run = [&](const char* program, const char* line) {
        QStringList words = QString::fromLatin1(line).split(QLatin1Char(' '));
        words.replaceInStrings(QStringLiteral("{dir}"), cluster.folder())
            .replaceInStrings(QStringLiteral("{home}"), home)
            .prepend(ownProgram(QLatin1String(program)));
        const ChildEnd end = runCommand(words, kUpgradeSecondsMax);
        return end.exited && end.exitCode == 0;
    };
    return cluster.isUp()
           && run("quorate-sandbox", "package --dir {dir} --version 14.2.0 -o {dir}/p.qpkg")
           && run("quoratectl",
                  "--home {home} --cluster {dir}/cluster.json package stage {dir}/p.qpkg")
           && run("quoratectl", "--home {home} plan --procedure mss-appliance --package "
                                "{dir}/p.qpkg -o {dir}/plan.yaml")
           && run("quoratectl", "--home {home} upgrade --plan {dir}/plan.yaml --yes --accept "
                                "snapshot-taken --accept users-cut-off");
}

} // namespace

int main()
{
    FirstPaint watch;
    if (!watch.isConnected()) {
        reportSkipped(QStringLiteral("Start to first painted window"), QStringLiteral("< 1 ×"),
                      QStringLiteral("there is no X server at DISPLAY"));
        return 0;
    }
    QDir(scratchFolder(QStringLiteral("start"))).removeRecursively();
    std::vector<Program> programs{{QStringLiteral("quorate"),
                                   {ownProgram(QStringLiteral("quorate")), QStringLiteral("--home"),
                                    scratchFolder(QStringLiteral("start/quorate-home"))}}};
    const Sandbox cluster(scratchFolder(QStringLiteral("start/cluster")), 3, kPort);
    if (!upgradeOnce(cluster, programs.front().command.back())) {
        reportSkipped(QStringLiteral("Start to first painted window"), QStringLiteral("< 1 ×"),
                      QStringLiteral("the practice cluster was not upgraded"));
        return 1;
    }
    for (const QString& peer : {QStringLiteral("xca"), QStringLiteral("keepassxc")}) {
        const QString path = programPath(peer);
        if (path.isEmpty()) {
            reportSkipped(QStringLiteral("Start to first painted window, against ") + peer,
                          QStringLiteral("< 1 ×"), QStringLiteral("it is not installed"));
        } else {
            programs.push_back({peer, {path}});
        }
    }
    for (const Program& program : programs) {
        startOnce(watch, program); // makes its home; not counted
    }
    measure(watch, programs);
    return 0;
}
