// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/TrustChange.h"

namespace quorate::service {
namespace {

void compare(TrustChange& out, const QByteArray& knownPem, const QByteArray& wantedPem,
             const QString& role, TimePoint now)
{
    const auto known = QSslCertificate::fromData(knownPem, QSsl::Pem);
    const auto wanted = QSslCertificate::fromData(wantedPem, QSsl::Pem);
    const auto note = [&out, &role, now](const QString& sentence, const QSslCertificate& one) {
        const auto info = net::describeCertificate(one, {}, now);
        out.notes.append(sentence.arg(role, info.subject, net::fingerprintText(info.sha256)));
        return info;
    };
    for (const QSslCertificate& one : wanted) {
        if (!known.contains(one)) {
            out.added.push_back(
                {note(Text::tr("Accepted the %1: %2, SHA-256 %3"), one), role});
        }
    }
    for (const QSslCertificate& one : known) {
        if (!wanted.contains(one)) {
            (void)note(Text::tr("No longer the %1: %2, SHA-256 %3"), one);
        }
    }
}

} // namespace

TrustChange adoptTrust(const ClusterFile& known, ClusterFile& file, TimePoint now)
{
    if (file.caPem.isEmpty()) {
        file.caPem = known.caPem;
    }
    if (file.publisherCertificate.isEmpty()) {
        file.publisherName = known.publisherName;
        file.publisherCertificate = known.publisherCertificate;
    }
    TrustChange out;
    compare(out, known.caPem, file.caPem, Text::tr("authority of %1").arg(known.name), now);
    compare(out, known.publisherCertificate, file.publisherCertificate,
            Text::tr("publisher of packages for %1").arg(known.name), now);
    return out;
}

Error trustChangeError(const TrustChange& change, const QString& clusterName)
{
    QStringList parts;
    for (const TrustChange::Addition& one : change.added) {
        parts.append(Text::tr("%1 as %2").arg(one.certificate.subject, one.role));
    }
    return makeError(
        ErrorKind::Tls, QStringLiteral("trust-widened"),
        Text::tr("%1 is known here, and this file changes who is trusted: %2")
            .arg(clusterName, parts.join(QStringLiteral("; "))),
        Text::tr("Accept them only when whoever runs the cluster confirms the fingerprints"));
}

} // namespace quorate::service
