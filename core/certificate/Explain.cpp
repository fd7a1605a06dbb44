// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Explain.h"

#include "core/certificate/Revocation.h"

#include <openssl/x509_vfy.h>

#include <algorithm>
#include <functional>

namespace quorate::certificate::detail {
namespace {

/// What TLS libraries ask for by default: as strong as RSA 2048 or SHA-224 (security level 2).
constexpr int kStrengthMin = 112;
constexpr int kNamesShown = 5;

QString dayOf(TimePoint time) { return toIso(time).left(10); }

Problem refusal(const char* code, const QString& text, const QString& cure)
{
    return {QString::fromLatin1(code), text, cure, true};
}

Problem advice(const char* code, const QString& text, const QString& cure)
{
    return {QString::fromLatin1(code), text, cure, false};
}

Problem missingIssuer(const Certificate& last)
{
    const QString where = last.issuerUrls.isEmpty()
                              ? QString()
                              : Text::tr(" (it is at %1)").arg(last.issuerUrls.first());
    const QString text = Text::tr("%1 was issued by %2, whose certificate is missing")
                             .arg(last.name, last.issuerName);
    if (last.isAuthority) {
        return refusal(
            "unknown-authority", text,
            Text::tr("Add it after the others%1, or trust it if it is your own root")
                .arg(where));
    }
    return refusal("missing-intermediate", text,
                   Text::tr("Add it after the server's certificate%1").arg(where));
}

Problem wrongHost(const Certificate& leaf, const Question& question)
{
    QStringList names = leaf.names.mid(0, kNamesShown);
    if (leaf.names.size() > kNamesShown) {
        names.append(Text::tr("%1 more").arg(leaf.names.size() - kNamesShown));
    }
    return refusal(
        "wrong-host",
        Text::tr("It is for %1, not for %2")
            .arg(names.isEmpty() ? leaf.name : names.join(QStringLiteral(", ")), question.host),
        Text::tr("Have one issued that names %1").arg(question.host));
}

Problem wrongPurpose(const Objection& objection)
{
    if (objection.depth > 0) {
        return refusal("not-an-authority",
                       Text::tr("%1 may not issue certificates for servers")
                           .arg(objection.certificate.name),
                       Text::tr("Have the certificate issued by an authority that may"));
    }
    return refusal(
        "no-server-purpose",
        Text::tr("The certificate of %1 is not for a server").arg(objection.certificate.name),
        Text::tr("Have one issued with the extended key usage \"serverAuth\""));
}

Problem problemOf(const Objection& objection, const Question& question)
{
    const Certificate& certificate = objection.certificate;
    const QString& name = certificate.name;
    switch (objection.error) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        return refusal("expired",
                       Text::tr("The certificate of %1 expired on %2")
                           .arg(name, dayOf(certificate.notAfter)),
                       objection.depth == 0
                           ? Text::tr("Renew it")
                           : Text::tr("Replace it with the authority's current one"));
    case X509_V_ERR_CERT_NOT_YET_VALID:
        return refusal("not-yet-valid",
                       Text::tr("The certificate of %1 is valid only from %2")
                           .arg(name, toIso(certificate.notBefore)),
                       Text::tr("Wait until then; if that has passed, correct the clock"));
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE: return missingIssuer(certificate);
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        return refusal("self-signed", Text::tr("%1 vouches for itself").arg(name),
                       Text::tr("Have an authority sign it, or let every client trust it"));
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        return refusal("unknown-authority", Text::tr("The root %1 is not trusted").arg(name),
                       Text::tr("Trust it if it is your own"));
    case X509_V_ERR_INVALID_CA:
    case X509_V_ERR_KEYUSAGE_NO_CERTSIGN:
        return refusal("not-an-authority",
                       Text::tr("%1 may not issue certificates").arg(name),
                       Text::tr("Have the certificate issued by an authority that may"));
    case X509_V_ERR_PATH_LENGTH_EXCEEDED:
        return refusal(
            "too-many-authorities",
            Text::tr("There are more authorities below %1 than it allows").arg(name),
            Text::tr("Have the certificate issued by one that is nearer to it"));
    case X509_V_ERR_INVALID_PURPOSE: return wrongPurpose(objection);
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH: return wrongHost(certificate, question);
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        return refusal("wrong-signature",
                       Text::tr("%1 was not signed by the %2 that is here")
                           .arg(name, certificate.issuerName),
                       Text::tr("Take the certificate of the authority that did sign it"));
    default:
        return refusal("not-verifiable",
                       QStringLiteral("%1: %2").arg(
                           name, QLatin1String(X509_verify_cert_error_string(objection.error))),
                       Text::tr("Have it reissued without this"));
    }
}

void adviseOnStrength(const Certificate& certificate, std::vector<Problem>& out)
{
    X509* x509 = certificate.parsed.get();
    const EVP_PKEY* key = X509_get0_pubkey(x509);
    if (key != nullptr && EVP_PKEY_get_security_bits(key) < kStrengthMin) {
        out.push_back(advice(
            "weak-key",
            Text::tr("The key of %1 is weak: %2").arg(certificate.name, certificate.key),
            Text::tr("Make a new one, RSA 2048 or EC P-256 at least")));
    }
    int strength = kStrengthMin;
    if (!certificate.isSelfIssued
        && X509_get_signature_info(x509, nullptr, nullptr, &strength, nullptr) == 1
        && strength < kStrengthMin) {
        out.push_back(advice("weak-signature",
                             Text::tr("The signature of %1 is weak: %2")
                                 .arg(certificate.name, certificate.signature),
                             Text::tr("Have it reissued with SHA-256")));
    }
}

void adviseOnServer(const Certificate& leaf, const Bundle& bundle, std::vector<Problem>& out)
{
    const bool hasKey = std::ranges::any_of(
        bundle.keys, [&leaf](const PrivateKey& key) { return key.belongsTo(leaf); });
    if (!bundle.keys.empty() && !hasKey) {
        out.push_back(advice("key-mismatch",
                             Text::tr("The private key does not match %1").arg(leaf.name),
                             Text::tr("Use the key its signing request was made with")));
    }
    if (leaf.isAuthority) {
        out.push_back(
            advice("authority-as-server",
                   Text::tr("%1 is an authority, which no server should be").arg(leaf.name),
                   Text::tr("Have a certificate issued for the server alone")));
    }
    if (leaf.names.isEmpty()) {
        out.push_back(
            advice("name-only-in-cn",
                   Text::tr("It names %1 only in its CN, which clients no longer read")
                       .arg(leaf.name),
                   Text::tr("Have one issued that has it as subject alternative name")));
    }
}

void adviseOnChain(const std::vector<Certificate>& path, const Bundle& bundle,
                   std::vector<Problem>& out)
{
    for (std::size_t at = 1; at < path.size(); ++at) {
        if (path[at].notAfter < path.front().notAfter
            && dayOf(path[at].notAfter) != dayOf(path.front().notAfter)) {
            out.push_back(advice(
                "authority-ends-earlier",
                Text::tr("The authority %1 expires on %2, before the server's certificate")
                    .arg(path[at].name, dayOf(path[at].notAfter)),
                Text::tr("Renew both by then")));
        }
    }
    std::size_t next = 0; // counts the path's certificates that appear in order
    for (const Certificate& certificate : bundle.certificates) {
        next += next < path.size() && certificate.sha256 == path[next].sha256 ? 1 : 0;
    }
    const auto isThere = [&bundle](const Certificate& certificate) {
        return std::ranges::find(bundle.certificates, certificate) != bundle.certificates.end();
    };
    const auto there = static_cast<std::size_t>(std::ranges::count_if(path, isThere));
    if (bundle.isOrdered && next < there) {
        out.push_back(advice(
            "wrong-order",
            Text::tr("The certificates are not in the order in which a server sends them"),
            Text::tr("Put the server's first, then each issuer in order")));
    }
}

/// A cross-certificate that this computer does not need may still matter to other clients.
void adviseOnUnused(const std::vector<Certificate>& path, const Bundle& bundle,
                    std::vector<Problem>& out)
{
    const TimePoint end = std::ranges::min_element(path, {}, &Certificate::notAfter)->notAfter;
    for (const Certificate& one : bundle.certificates) {
        const auto isIssued = [&one](const Certificate& below) { return isSignedBy(below, one); };
        if (one.notAfter < end && (bundle.isServed || std::ranges::any_of(path, isIssued))) {
            out.push_back(advice("unused-certificate",
                                 Text::tr("The chain does not need %1 from %2, whose expiry "
                                                "date is %3, but older clients may rely on it")
                                     .arg(one.name, one.issuerName, dayOf(one.notAfter)),
                                 Text::tr("Remove or replace it")));
        }
    }
}

} // namespace

Problem onlyKeys()
{
    return refusal("no-certificate", Text::tr("There is a private key, but no certificate"),
                   Text::tr("Add the certificate that belongs to it"));
}

std::vector<Problem> explain(const Path& path, const Bundle& bundle, const Question& question)
{
    std::vector<Problem> out;
    for (const Objection& objection : path.objections) {
        Problem problem = problemOf(objection, question);
        if (std::ranges::find(out, problem) == out.end()) {
            out.push_back(std::move(problem));
        }
    }
    out.insert(out.end(), bundle.problems.begin(), bundle.problems.end());
    if (!path.certificates.empty()) {
        adviseOnServer(path.certificates.front(), bundle, out);
        adviseOnChain(path.certificates, bundle, out);
        adviseOnUnused(path.certificates, bundle, out);
        if (auto choice = choiceOf(path.certificates.front(), bundle, question)) {
            out.push_back(*std::move(choice));
        }
    }
    const Revocations revocations(bundle.revocations + question.revocations);
    for (const Certificate& certificate : path.certificates) {
        std::ranges::move(revocations.check(certificate, path.certificates, question.at),
                          std::back_inserter(out));
        adviseOnStrength(certificate, out);
    }
    std::stable_partition(out.begin(), out.end(), std::mem_fn(&Problem::isError));
    return out;
}

} // namespace quorate::certificate::detail
