// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/PlainFile.h"
#include "tests/support/StandInHosts.h"

namespace quorate::test {

/// Gives the hosts a stand-in for systemd and dpkg that runs "queue", and takes "demo" from host a.
/// The system "service" becomes the shipped one without sudo, which has yet to be accepted.
inline void runStandInServices(const StandInHosts& hosts)
{
    constexpr qint64 kBytesMax = 64LL * 1024;
    for (const QByteArray name : {"system.yaml", "functions.sh"}) {
        const QString path = sourcePath(u"resources/systems/service/"_s + QString::fromUtf8(name));
        hosts.write("home/systems/service/" + name,
                    readPlainFile(path, kBytesMax).value().replace("sudo: true", "sudo: false"));
    }
    hosts.write("remote/systemctl", R"sh(#!/bin/sh
[ ! -e "$HOST/no-systemd" ] || { echo 'Failed to connect to bus' >&2; exit 1; }
case $* in
  list-units*) printf '%s.service loaded active running\n' cron queue ssh systemd-journald getty@tty1 ;;
  *FragmentPath*) echo /bin/sh ;;
  *ExecStart*) echo '{ path=/bin/true ; argv[]=/bin/true }' ;;
  *LoadState*) printf '%s\n' LoadState=loaded ActiveState=active InvocationID=1 ;;
esac
)sh");
    hosts.write("remote/dpkg-query", R"sh(#!/bin/sh
case $* in
  --search*) echo "queue-server: $2" ;;
  *Package*) echo 'queue-server 1.2.3' ;;
  *) echo 1.2.3 ;;
esac
)sh");
    hosts.write("remote/ss", "#!/bin/sh\necho 'Netid State'\n");
    for (const char* program : {"remote/systemctl", "remote/dpkg-query", "remote/ss"}) {
        QFile::setPermissions(hosts.path(program), QFile::ReadOwner | QFile::ExeOwner);
    }
    QFile::remove(hosts.path("a/demo"));
}

} // namespace quorate::test
