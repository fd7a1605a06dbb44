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

Problem refusal(const char* code, const Text& text, const Text& cure)
{
    return {QString::fromLatin1(code), text, cure, true};
}

Problem advice(const char* code, const Text& text, const Text& cure)
{
    return {QString::fromLatin1(code), text, cure, false};
}

Problem missingIssuer(const Certificate& last)
{
    const Text where = last.issuerUrls.isEmpty()
                           ? Text()
                           : Text::tr("It is available at %1").arg(last.issuerUrls.first());
    const Text text = Text::tr("The certificate of %2, which issued %1, is missing")
                          .arg(last.name, last.issuerName);
    const Text cure =
        last.isAuthority ? Text::tr(
            "Add it to the end of the chain or, if it is your own root, add it as a trusted CA")
                         : Text::tr("Add it to the chain after the server certificate or, if it is "
                                    "your own root, add it as a trusted CA");
    return refusal(last.isAuthority ? "unknown-authority" : "missing-intermediate", text,
                   Text::join({cure, where}, ". "));
}

Problem wrongHost(const Certificate& leaf, const Question& question)
{
    TextList names = verbatim(leaf.names.mid(0, kNamesShown));
    if (leaf.names.size() > kNamesShown) {
        names.append(Text::tr("%1 more").arg(leaf.names.size() - kNamesShown));
    }
    return refusal("wrong-host",
                   Text::tr("The certificate is valid for %1, not for %2")
                       .arg(names.isEmpty() ? leaf.name : Text::list(names), question.host),
                   Text::tr("Request a certificate that covers %1").arg(question.host));
}

Problem wrongPurpose(const Objection& objection)
{
    if (objection.depth > 0) {
        return refusal("not-an-authority",
                       Text::tr("%1 is not allowed to issue server certificates")
                           .arg(objection.certificate.name),
                       Text::tr("Request the certificate from a different CA"));
    }
    return refusal("no-server-purpose",
                   Text::tr("%1 is not a server certificate").arg(objection.certificate.name),
                   Text::tr("Request a certificate with the extended key usage \"serverAuth\""));
}

Problem problemOf(const Objection& objection, const Question& question)
{
    const Certificate& certificate = objection.certificate;
    const QString& name = certificate.name;
    switch (objection.error) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        return refusal(
            "expired",
            Text::tr("The certificate %1 expired on %2").arg(name, dayOf(certificate.notAfter)),
            objection.depth == 0 ? Text::tr("Renew the certificate")
                                 : Text::tr("Replace it with the current certificate of that CA"));
    case X509_V_ERR_CERT_NOT_YET_VALID:
        return refusal("not-yet-valid",
                       Text::tr("The certificate %1 is not valid until %2")
                           .arg(name, toIso(certificate.notBefore)),
                       Text::tr("Wait until then. If that time has passed, correct the clock"));
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE: return missingIssuer(certificate);
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        return refusal(
            "self-signed", Text::tr("The certificate %1 is self-signed").arg(name),
            Text::tr(
                "Replace it with one issued by a CA, or add it as a trusted CA on every client"));
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        return refusal("unknown-authority", Text::tr("The root CA %1 is not trusted").arg(name),
                       Text::tr("If it is your own root, add it as a trusted CA"));
    case X509_V_ERR_INVALID_CA:
    case X509_V_ERR_KEYUSAGE_NO_CERTSIGN:
        return refusal("not-an-authority",
                       Text::tr("%1 is not allowed to issue certificates").arg(name),
                       Text::tr("Request the certificate from a different CA"));
    case X509_V_ERR_PATH_LENGTH_EXCEEDED:
        return refusal("too-many-authorities",
                       Text::tr("The chain has more intermediate CAs than %1 allows").arg(name),
                       Text::tr("Request the certificate from a CA closer to the root"));
    case X509_V_ERR_INVALID_PURPOSE: return wrongPurpose(objection);
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH: return wrongHost(certificate, question);
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        return refusal("wrong-signature",
                       Text::tr("The signature of %1 does not match the supplied certificate of %2")
                           .arg(name, certificate.issuerName),
                       Text::tr("Use the certificate of the CA that signed it"));
    default:
        return refusal("not-verifiable",
                       QStringLiteral("%1: %2").arg(
                           name, QLatin1String(X509_verify_cert_error_string(objection.error))),
                       Text::tr("Ask the CA to reissue the certificate"));
    }
}

void adviseOnStrength(const Certificate& certificate, std::vector<Problem>& out)
{
    X509* x509 = certificate.parsed.get();
    const EVP_PKEY* key = X509_get0_pubkey(x509);
    if (key != nullptr && EVP_PKEY_get_security_bits(key) < kStrengthMin) {
        out.push_back(advice(
            "weak-key",
            Text::tr("The key of %1 is too weak (%2)").arg(certificate.name, certificate.key),
            Text::tr("Create a new key of at least RSA 2048 or EC P-256")));
    }
    int strength = kStrengthMin;
    if (!certificate.isSelfIssued
        && X509_get_signature_info(x509, nullptr, nullptr, &strength, nullptr) == 1
        && strength < kStrengthMin) {
        out.push_back(advice("weak-signature",
                             Text::tr("The signature algorithm of %1 is too weak (%2)")
                                 .arg(certificate.name, certificate.signature),
                             Text::tr("Ask the CA to reissue the certificate with SHA-256")));
    }
}

void adviseOnServer(const Certificate& leaf, const Bundle& bundle, std::vector<Problem>& out)
{
    const bool hasKey = std::ranges::any_of(
        bundle.keys, [&leaf](const PrivateKey& key) { return key.belongsTo(leaf); });
    if (!bundle.keys.empty() && !hasKey) {
        out.push_back(advice("key-mismatch",
                             Text::tr("The private key does not match %1").arg(leaf.name),
                             Text::tr("Use the key that was created with the signing request")));
    }
    if (leaf.isAuthority) {
        out.push_back(advice(
            "authority-as-server",
            Text::tr("%1 is a CA certificate and should not be used for a server").arg(leaf.name),
            Text::tr("Request a separate server certificate")));
    }
    if (leaf.names.isEmpty()) {
        out.push_back(
            advice("name-only-in-cn",
                   Text::tr("%1 appears only in the common name (CN), which current clients ignore")
                       .arg(leaf.name),
                   Text::tr("Request a certificate that lists it as a subject alternative name")));
    }
}

void adviseOnChain(const std::vector<Certificate>& path, const Bundle& bundle,
                   std::vector<Problem>& out)
{
    for (std::size_t at = 1; at < path.size(); ++at) {
        if (path[at].notAfter < path.front().notAfter
            && dayOf(path[at].notAfter) != dayOf(path.front().notAfter)) {
            out.push_back(advice("authority-ends-earlier",
                                 Text::tr("The CA %1 expires on %2, before the server certificate")
                                     .arg(path[at].name, dayOf(path[at].notAfter)),
                                 Text::tr("Renew both before that date")));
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
        out.push_back(
            advice("wrong-order", Text::tr("The certificates are in the wrong order"),
                   Text::tr("Put the server certificate first, followed by each issuer in turn")));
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
                                 Text::tr("The chain does not need %1 (issued by %2, expiry date "
                                          "%3), but older clients may rely on it")
                                     .arg(one.name, one.issuerName, dayOf(one.notAfter)),
                                 Text::tr("Remove or replace it")));
        }
    }
}

} // namespace

Problem onlyKeys()
{
    return refusal("no-certificate",
                   Text::tr("The input contains a private key but no certificate"),
                   Text::tr("Add the matching certificate"));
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
