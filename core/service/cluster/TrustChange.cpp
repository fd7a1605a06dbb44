// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/TrustChange.h"

namespace quorate::service {
namespace {

void compare(TrustChange& out, const QByteArray& knownPem, const QByteArray& wantedPem,
             const Text& role, TimePoint now)
{
    const auto known = QSslCertificate::fromData(knownPem, QSsl::Pem);
    const auto wanted = QSslCertificate::fromData(wantedPem, QSsl::Pem);
    const auto note = [&out, &role, now](const Text& sentence, const QSslCertificate& one) {
        const auto info = net::describeCertificate(one, {}, now);
        out.notes.append(sentence.arg(role, info.subject, net::fingerprintText(info.sha256)));
        return info;
    };
    for (const QSslCertificate& one : wanted) {
        if (!known.contains(one)) {
            out.added.push_back(
                {note(Text::tr("Trusted certificate added (%1): %2, SHA-256 %3"), one), role});
        }
    }
    for (const QSslCertificate& one : known) {
        if (!wanted.contains(one)) {
            (void)note(Text::tr("Trusted certificate removed (%1): %2, SHA-256 %3"), one);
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
    compare(out, known.caPem, file.caPem, Text::tr("CA of %1").arg(known.name), now);
    compare(out, known.publisherCertificate, file.publisherCertificate,
            Text::tr("package publisher for %1").arg(known.name), now);
    return out;
}

Error trustChangeError(const TrustChange& change, const QString& clusterName)
{
    TextList parts;
    for (const TrustChange::Addition& one : change.added) {
        parts.append(Text::layout("%1 (%2)").arg(one.certificate.subject, one.role));
    }
    return makeError(
        ErrorKind::Tls, QStringLiteral("trust-widened"),
        Text::tr(
            "%1 is already connected, and this file changes which certificates are trusted: %2")
            .arg(clusterName, Text::join(parts, "; ")),
        Text::tr("Accept them only if the cluster's administrator confirms the fingerprints"));
}

} // namespace quorate::service
