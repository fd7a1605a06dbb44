// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/OpenFiles.h"
#include "core/os/Os.h"

#include <QFile>
#include <QProcess>
#include <QRegularExpression>

#include <csignal>
#include <ctime>

#include <sys/prctl.h>
#include <unistd.h>

namespace quorate::os {
namespace {

QByteArrayList certificatesIn(const QByteArray& pem)
{
    static const QRegularExpression block(QStringLiteral("-----BEGIN CERTIFICATE-----([^-]+)"));
    QByteArrayList certificates;
    for (const QRegularExpressionMatch& match : block.globalMatch(QString::fromLatin1(pem))) {
        certificates.append(QByteArray::fromBase64(match.captured(1).toLatin1()));
    }
    return certificates;
}

} // namespace

Family family() { return Family::Linux; }

void prepareProcess() { allowManyOpenFiles(); }

std::chrono::nanoseconds steadyNow()
{
    timespec now{};
    clock_gettime(CLOCK_BOOTTIME, &now); // steady_clock stops during sleep
    return std::chrono::seconds(now.tv_sec) + std::chrono::nanoseconds(now.tv_nsec);
}

/// The archive brings Debian's OpenSSL, which knows only Debian's folder.
QByteArrayList nativeRoots()
{
    if (qEnvironmentVariableIsSet("SSL_CERT_FILE") || qEnvironmentVariableIsSet("SSL_CERT_DIR")) {
        return {};
    }
    for (const char* path : {"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Red Hat
                             "/etc/pki/tls/certs/ca-bundle.crt",                  // the same
                             "/var/lib/ca-certificates/ca-bundle.pem",            // SUSE
                             "/etc/ssl/ca-bundle.pem",                            // the same
                             "/etc/ssl/cert.pem"}) {                              // Arch
        QFile bundle(QString::fromLatin1(path));
        if (bundle.open(QIODevice::ReadOnly)) {
            return certificatesIn(bundle.readAll());
        }
    }
    return {};
}

void endWithThisProcess(QProcess& process)
{
    process.setChildProcessModifier([parent = ::getpid()] {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (::getppid() != parent) {
            ::_exit(1);
        }
    });
}

QStringList commandLineOf(qint64 pid)
{
    QFile file(QStringLiteral("/proc/%1/cmdline").arg(pid));
    return file.open(QIODevice::ReadOnly)
               ? QString::fromLocal8Bit(file.readAll()).split(QChar(0), Qt::SkipEmptyParts)
               : QStringList();
}

} // namespace quorate::os
