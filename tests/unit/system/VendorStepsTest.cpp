// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Planner.h"
#include "core/system/Folders.h"
#include "core/system/StandardProcedures.h"
#include "core/system/Tasks.h"
#include "tests/support/Test.h"

#include <QProcess>
#include <QRegularExpression>

#include <gmock/gmock.h>

namespace quorate::systems {
namespace {

DefinitionPtr vendorSystem(const char* id)
{
    return readDefinition(u":/quorate/systems/"_s + QLatin1String(id)).value();
}

TEST(VendorSteps, ReferOnlyToTasksThatTheSystemCanDo)
{
    const QRegularExpression reference(u"the task ([a-z-]+)"_s);
    for (const char* id : {"mss-linux", "mss-vm", "mss-legacy"}) {
        QStringList offered;
        TextList steps;
        for (const Task& task : tasksOf(*vendorSystem(id), {})) {
            offered << (task.hasMethod() ? task.id : QString());
            steps << task.steps;
        }
        const QString said = english(steps).join(u' ');
        ASSERT_TRUE(said.contains(reference)) << id;
        for (const auto& match : reference.globalMatch(said)) {
            EXPECT_TRUE(offered.contains(match.captured(1)))
                << id << ": " << match.captured().toStdString();
        }
    }
}

/// The exit status and output of the check on a host with these ports.
std::string withPorts(const HostCheck& check, const char* taken, const char* closed)
{
    const QString host = uR"sh(
        ss() { echo State; [ "$2" != "sport = :%1" ] || echo 'users:(("grafana"))'; }
        ip() { echo 'default dev eth0'; }
        firewall-cmd() {
          case $* in *=eth0) echo dmz ;; *"=dmz --query-port=%2/tcp") false ;; esac
        }
    )sh"_s.arg(QLatin1String(taken), QLatin1String(closed));
    QProcess shell;
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.start(u"bash"_s, {u"-ec"_s, host + check.run.text});
    EXPECT_TRUE(shell.waitForFinished());
    return std::to_string(shell.exitCode()) + ' ' + shell.readAll().trimmed().toStdString();
}

TEST(VendorSteps, AnOptionalPortOfMssThatIsTakenOrClosedGivesANote)
{
    const DefinitionPtr definition = vendorSystem("mss-linux");
    const auto check =
        std::ranges::find(definition->preflight, u"optional-ports"_s, &HostCheck::id);
    ASSERT_NE(check, definition->preflight.end());
    EXPECT_EQ(check->severity, Severity::Info);
    EXPECT_EQ(withPorts(*check, "80", "80"), "0 ");
    EXPECT_EQ(withPorts(*check, "3000", "80"), "1 Other programs use these ports: 3000 (grafana).");
    EXPECT_EQ(withPorts(*check, "80", "8001"),
              "1 firewalld does not list these ports as open: 8001.");
}

} // namespace
} // namespace quorate::systems
