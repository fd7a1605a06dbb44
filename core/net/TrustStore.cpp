// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/TrustStore.h"

#include "core/os/Os.h"

#include <QCryptographicHash>
#include <QHostAddress>
#include <QSslConfiguration>
#include <QSslKey>
#include <QUrl>

#include <openssl/evp.h>
#include <openssl/x509.h>

#include <algorithm>

namespace quorate::net {
namespace {

QString commonName(const QStringList& names)
{
    return names.isEmpty() ? QString() : names.constFirst();
}

QString distinguishedName(const QStringList& common, const QStringList& organisation)
{
    QStringList parts;
    if (!common.isEmpty()) {
        parts.append(QStringLiteral("CN=%1").arg(commonName(common)));
    }
    if (!organisation.isEmpty()) {
        parts.append(QStringLiteral("O=%1").arg(commonName(organisation)));
    }
    return parts.join(QStringLiteral(", "));
}

/// Describes the key. Falls back to OpenSSL's type name for algorithms that Qt does not know.
QString keyText(const QSslCertificate& certificate)
{
    const QSslKey key = certificate.publicKey();
    switch (key.algorithm()) {
    case QSsl::Rsa: return QStringLiteral("RSA %1").arg(key.length());
    case QSsl::Dsa: return QStringLiteral("DSA %1").arg(key.length());
    case QSsl::Dh: return QStringLiteral("DH %1").arg(key.length());
    case QSsl::Ec:
        return key.length() == 256 || key.length() == 384 || key.length() == 521
                   ? QStringLiteral("EC P-%1").arg(key.length())
                   : QStringLiteral("EC %1").arg(key.length());
    default: break; // newer versions of Qt have more
    }
    const QByteArray der = certificate.toDer();
    const auto* at = reinterpret_cast<const unsigned char*>(der.constData());
    const std::unique_ptr<X509, decltype(&X509_free)> x509(d2i_X509(nullptr, &at, der.size()),
                                                           &X509_free);
    EVP_PKEY* publicKey = x509 ? X509_get0_pubkey(x509.get()) : nullptr;
    return publicKey == nullptr ? QStringLiteral("?")
                                : QString::fromLatin1(EVP_PKEY_get0_type_name(publicKey));
}

TimePoint toTimePoint(const QDateTime& at) { return TimePoint(Millis(at.toMSecsSinceEpoch())); }

bool labelMatches(const QString& pattern, const QString& host)
{
    if (!pattern.startsWith(QStringLiteral("*."))) {
        return pattern.compare(host, Qt::CaseInsensitive) == 0;
    }
    // A wildcard matches exactly one label, never directly under a top-level domain (RFC 6125
    // 6.4.3).
    const auto dot = host.indexOf(QLatin1Char('.'));
    const QString parent = pattern.mid(2);
    return dot > 0 && parent.contains(QLatin1Char('.'))
           && host.mid(dot + 1).compare(parent, Qt::CaseInsensitive) == 0;
}

TrustVerdict judgeDates(const QSslCertificate& leaf, const QString& hostPort, TimePoint now)
{
    if (toTimePoint(leaf.expiryDate()) < now) {
        return {TrustDecision::Expired,
                Text::tr("The certificate of %1 expired on %2")
                    .arg(hostPort, leaf.expiryDate().toUTC().toString(Qt::ISODate)),
                Text::tr("Renew the certificate on the node")};
    }
    if (toTimePoint(leaf.effectiveDate()) > now) {
        return {TrustDecision::NotYetValid,
                Text::tr("The certificate of %1 is not valid until %2")
                    .arg(hostPort, leaf.effectiveDate().toUTC().toString(Qt::ISODate)),
                Text::tr("Check the clocks of the node and of this computer")};
    }
    return {TrustDecision::Trusted, {}};
}

TrustVerdict judgePinned(const QByteArray& pin, const QString& hostPort,
                         const QSslCertificate& leaf, TimePoint now)
{
    if (certificateSha256(leaf) != pin) {
        return {TrustDecision::Changed,
                Text::tr("The certificate of %1 has changed since you trusted it").arg(hostPort),
                Text::tr("Compare its fingerprint with the one on the node before you trust it")};
    }
    return judgeDates(leaf, hostPort, now);
}

TrustDecision decisionFor(QSslError::SslError error)
{
    switch (error) {
    case QSslError::UnableToGetIssuerCertificate:
    case QSslError::UnableToGetLocalIssuerCertificate:
    case QSslError::UnableToVerifyFirstCertificate:
    case QSslError::SelfSignedCertificate:
    case QSslError::SelfSignedCertificateInChain:
    case QSslError::CertificateSignatureFailed: // a known CA name, but a different key
    case QSslError::CertificateUntrusted: return TrustDecision::Unknown;
    case QSslError::CertificateExpired: return TrustDecision::Expired;
    case QSslError::CertificateNotYetValid: return TrustDecision::NotYetValid;
    case QSslError::HostNameMismatch: return TrustDecision::WrongHost;
    default: return TrustDecision::Broken; // reject on any other Qt error
    }
}

} // namespace

QString hostPortText(const QString& host, int port)
{
    const QString bare =
        host.startsWith(QLatin1Char('[')) ? host.mid(1, host.size() - 2) : host.toLower();
    return bare.contains(QLatin1Char(':')) ? QStringLiteral("[%1]:%2").arg(bare.toLower()).arg(port)
                                           : QStringLiteral("%1:%2").arg(bare).arg(port);
}

QByteArray certificateSha256(const QSslCertificate& certificate)
{
    return certificate.digest(QCryptographicHash::Sha256);
}

QList<QSslCertificate> systemAuthorities()
{
    QList<QSslCertificate> roots;
    for (const QByteArray& der : os::nativeRoots()) {
        roots.append(QSslCertificate(der, QSsl::Der));
    }
    return roots.isEmpty() ? QSslConfiguration::systemCaCertificates() : roots;
}

QString fingerprintText(const QByteArray& sha256)
{
    return QString::fromLatin1(sha256.toHex(':')).toUpper();
}

QStringList certificateNames(const QSslCertificate& certificate)
{
    QStringList names;
    const auto alternatives = certificate.subjectAlternativeNames();
    for (const auto kind : {QSsl::DnsEntry, QSsl::IpAddressEntry}) {
        names += alternatives.values(kind);
    }
    std::sort(names.begin(), names.end());
    return names.isEmpty() ? certificate.subjectInfo(QSslCertificate::CommonName) : names;
}

bool certificateNamesHost(const QSslCertificate& certificate, const QString& host)
{
    const QHostAddress address(host);
    const QStringList names = certificateNames(certificate);
    return std::any_of(names.begin(), names.end(), [&](const QString& name) {
        return address.isNull() ? labelMatches(name, host) : QHostAddress(name) == address;
    });
}

CertificateInfo describeCertificate(const QSslCertificate& certificate, const QString& host,
                                    TimePoint now)
{
    CertificateInfo info;
    info.subject = distinguishedName(certificate.subjectInfo(QSslCertificate::CommonName),
                                     certificate.subjectInfo(QSslCertificate::Organization));
    info.issuer = distinguishedName(certificate.issuerInfo(QSslCertificate::CommonName),
                                    certificate.issuerInfo(QSslCertificate::Organization));
    info.names = certificateNames(certificate);
    info.notBefore = certificate.effectiveDate().toUTC();
    info.notAfter = certificate.expiryDate().toUTC();
    info.keyText = keyText(certificate);
    info.sha256 = certificateSha256(certificate);
    info.selfSigned = certificate.isSelfSigned();
    const TimePoint begin = toTimePoint(info.notBefore);
    const TimePoint end = toTimePoint(info.notAfter);
    if (end < now) {
        info.problems.append(Text::tr("Expired %1 ago").arg(toDurationText(now - end)));
    }
    if (begin > now) {
        info.problems.append(Text::tr("Becomes valid in %1").arg(toDurationText(begin - now)));
    }
    if (!host.isEmpty() && !certificateNamesHost(certificate, host)) {
        info.problems.append(Text::tr("Not valid for %1").arg(host));
    }
    return info;
}

TrustVerdict judge(const TrustPolicy& policy, const QString& host, int port,
                   const QList<QSslCertificate>& chain, const QList<QSslError>& errors,
                   TimePoint now)
{
    const QString hostPort = hostPortText(host, port);
    if (chain.isEmpty() || chain.constFirst().isNull()) {
        return {TrustDecision::Broken,
                Text::tr("%1 did not present a readable certificate").arg(hostPort),
                Text::tr("Check the TLS settings of the node")};
    }
    if (const auto pin = policy.pins.find(hostPort); pin != policy.pins.end()) {
        return judgePinned(pin->second, hostPort, chain.constFirst(), now);
    }
    std::vector<TrustDecision> found;
    for (const QSslError& error : errors) {
        if (error.error() != QSslError::NoError) {
            found.push_back(decisionFor(error.error()));
        }
    }
    const auto has = [&](TrustDecision decision) {
        return std::find(found.begin(), found.end(), decision) != found.end();
    };
    if (has(TrustDecision::Broken)) {
        return {TrustDecision::Broken,
                Text::tr("The certificate of %1 is invalid: %2")
                    .arg(hostPort, errors.constFirst().errorString()),
                Text::tr("Renew the certificate on the node")};
    }
    if (has(TrustDecision::Unknown)) {
        return {TrustDecision::Unknown,
                Text::tr("The certificate of %1 was not issued by a trusted CA").arg(hostPort),
                Text::tr("Compare its fingerprint with the one on the node before you trust it, or "
                         "add its CA to the cluster file")};
    }
    if (has(TrustDecision::WrongHost)) {
        return {TrustDecision::WrongHost,
                Text::tr("The certificate of %1 is only valid for %2")
                    .arg(hostPort,
                         certificateNames(chain.constFirst()).join(QStringLiteral(", ")).left(300)),
                Text::tr("Connect using a name in the certificate, or replace the certificate")};
    }
    if (has(TrustDecision::Expired) || has(TrustDecision::NotYetValid)) {
        TrustVerdict dates = judgeDates(chain.constFirst(), hostPort, now);
        if (dates.decision == TrustDecision::Trusted) { // an issuer's dates, or the clocks differ
            dates.decision =
                has(TrustDecision::Expired) ? TrustDecision::Expired : TrustDecision::NotYetValid;
            dates.text =
                Text::tr("A certificate in the chain of %1 has expired or is not yet valid")
                    .arg(hostPort);
            dates.cure = Text::tr("Renew the chain on the node");
        }
        return dates;
    }
    return {TrustDecision::Trusted, {}};
}

Error trustError(const TrustVerdict& judged, const QString& endpoint)
{
    QString code;
    switch (judged.decision) {
    case TrustDecision::Trusted: code = QStringLiteral("certificate-trusted"); break;
    case TrustDecision::Unknown: code = QStringLiteral("certificate-unknown"); break;
    case TrustDecision::Changed: code = QStringLiteral("certificate-changed"); break;
    case TrustDecision::Expired: code = QStringLiteral("certificate-expired"); break;
    case TrustDecision::WrongHost: code = QStringLiteral("certificate-wrong-host"); break;
    case TrustDecision::NotYetValid: code = QStringLiteral("certificate-not-yet-valid"); break;
    case TrustDecision::Broken: code = QStringLiteral("certificate-broken"); break;
    }
    Error error = makeError(ErrorKind::Tls, code, judged.text, judged.cure);
    error.endpoint = endpoint;
    return error;
}

} // namespace quorate::net
