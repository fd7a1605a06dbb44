// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/integration/ctl/Ctl.h"
#include "tests/support/StandInHosts.h"

namespace quorate::ctltest {

/// quoratectl with the stand-in hosts.
class HostsCtl : public ::testing::Test {
protected:
    /// Returns all that the command has printed. "~" stands for the hosts' folder "local".
    std::string call(const QByteArray& line, int exitCode)
    {
        test::ChildProcess process;
        process.start(Ctl::program(), QStringList{u"--home"_s, hosts.path("home")}
                                          + QString::fromUtf8(line).split(u' ').replaceInStrings(
                                              u"~"_s, hosts.path("local")));
        const auto ended = process.waitForEnd(Seconds(120)); // a failing step is tried three times
        std::string said = process.output().toStdString() + process.errors().toStdString();
        EXPECT_EQ(ended, exitCode) << line.toStdString() << '\n' << said;
        return said;
    }
    [[nodiscard]] bool has(const char* file) const { return QFile::exists(hosts.path(file)); }

    test::StandInHosts hosts;
};

} // namespace quorate::ctltest
