// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Time.h"
#include "core/os/Workstation.h"

#include <QByteArray>
#include <QList>
#include <QSslCertificate>
#include <QSslError>
#include <QStringList>

#include <map>

namespace quorate::net {

/// The certificate details that the user sees before trusting it.
struct CertificateInfo {
    QString subject;
    QString issuer;
    QStringList names; ///< DNS and IP SANs, or the CN when there are none
    QDateTime notBefore;
    QDateTime notAfter;
    QString keyText;   ///< "EC P-256", "RSA 2048"
    QByteArray sha256; ///< of the DER
    bool selfSigned = false;
    TextList problems; ///< "Expired 3 days ago", "Not valid for 10.0.0.5"
    bool operator==(const CertificateInfo&) const = default;
};
/// "host:port", the key for pins: lower case, IPv6 in brackets.
QString hostPortText(const QString& host, int port);
QByteArray certificateSha256(const QSslCertificate& certificate);
/// DNS and IP SANs, or the CN when there are none.
QStringList certificateNames(const QSslCertificate& certificate);
bool certificateNamesHost(const QSslCertificate& certificate, const QString& host);
/// `host` is the expected host; empty for an authority or a publisher.
CertificateInfo describeCertificate(const QSslCertificate& certificate, const QString& host,
                                    TimePoint now);
/// "9C:1E:40:…"
QString fingerprintText(const QByteArray& sha256);

/// All roots that the operating system trusts.
QList<QSslCertificate> systemAuthorities();

enum class TrustDecision { Trusted, Unknown, Changed, Expired, WrongHost, NotYetValid, Broken };

/// What we trust for one cluster: its CA or the system roots, plus pins by host:port. A pin is
/// exact: any other certificate at a pinned host:port is `Changed`, even if a CA signed it, until
/// the user decides.
struct TrustPolicy {
    QList<QSslCertificate> authorities; ///< empty: system roots
    std::map<QString, QByteArray> pins; ///< host:port → SHA-256
    /// Knows roots besides `authorities`. If those are empty, it defaults to the system's.
    os::RootFinder findRoot = nullptr;
    bool operator==(const TrustPolicy&) const = default;
};
struct TrustVerdict {
    TrustDecision decision = TrustDecision::Unknown;
    Text text;
    Text cure{};
};
/// Decides whether to trust a server's chain. Pure. `errors` come from verifying it against
/// `authorities`.
TrustVerdict judge(const TrustPolicy& policy, const QString& host, int port,
                   const QList<QSslCertificate>& chain, const QList<QSslError>& errors,
                   TimePoint now);
/// The Error of kind Tls for a verdict; codes "certificate-unknown", "certificate-changed",
/// "certificate-expired", "certificate-wrong-host", "certificate-not-yet-valid",
/// "certificate-broken".
Error trustError(const TrustVerdict& verdict, const QString& endpoint);

} // namespace quorate::net
