// SPDX-License-Identifier: GPL-3.0-or-later
// For Windows and macOS.
#include "core/os/Os.h"

#include <QSslCertificate>
#include <QSslConfiguration>

namespace quorate::os {

QByteArrayList nativeRoots()
{
    QByteArrayList roots;
    for (const QSslCertificate& root : QSslConfiguration::systemCaCertificates()) {
        roots.append(root.toDer());
    }
    return roots;
}

} // namespace quorate::os
