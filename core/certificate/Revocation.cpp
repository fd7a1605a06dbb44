// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Revocation.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>

namespace quorate::certificate::detail {
namespace {

/// What one CRL or OCSP response says about one certificate.
struct Statement {
    bool isVerified = false;
    const ASN1_TIME* revokedAt = nullptr;
    const ASN1_TIME* nextUpdate = nullptr;
};

std::optional<Statement> statementOf(X509_CRL* list, X509* x509, X509* issuer)
{
    if (X509_NAME_cmp(X509_CRL_get_issuer(list), X509_get_issuer_name(x509)) != 0) {
        return std::nullopt;
    }
    X509_REVOKED* entry = nullptr;
    const bool isListed = X509_CRL_get0_by_cert(list, &entry, x509) == 1;
    return Statement{issuer != nullptr && X509_CRL_verify(list, X509_get0_pubkey(issuer)) == 1,
                     isListed ? X509_REVOKED_get0_revocationDate(entry) : nullptr,
                     X509_CRL_get0_nextUpdate(list)};
}

void freeSigners(STACK_OF(X509) * signers) { sk_X509_free(signers); }

/// Signed by the issuer, or by a responder that the issuer appointed (RFC 6960 section 4.2.2.2).
bool isFromIssuer(OCSP_BASICRESP* response, X509* issuer)
{
    const Owned<STACK_OF(X509), freeSigners> known(sk_X509_new_null());
    sk_X509_push(known.get(), issuer);
    X509* signer = nullptr;
    if (OCSP_resp_get0_signer(response, &signer, known.get()) != 1) {
        return false;
    }
    const bool isAppointed = (X509_get_extension_flags(signer) & EXFLAG_XKUSAGE) != 0
                             && (X509_get_extended_key_usage(signer) & XKU_OCSP_SIGN) != 0
                             && X509_verify(signer, X509_get0_pubkey(issuer)) == 1;
    return (signer == issuer || isAppointed)
           && OCSP_basic_verify(response, known.get(), nullptr, OCSP_NOVERIFY) == 1;
}

std::optional<Statement> statementOf(OCSP_BASICRESP* response, X509* x509, X509* issuer)
{
    for (int at = 0; at < OCSP_resp_count(response); ++at) {
        OCSP_SINGLERESP* single = OCSP_resp_get0(response, at);
        auto* id = const_cast<OCSP_CERTID*>(OCSP_SINGLERESP_get0_id(single));
        ASN1_OBJECT* hash = nullptr;
        ASN1_INTEGER* serial = nullptr;
        OCSP_id_get0_info(nullptr, &hash, nullptr, &serial, id);
        if (ASN1_INTEGER_cmp(serial, X509_get0_serialNumber(x509)) != 0) {
            continue;
        }
        const Owned<OCSP_CERTID, OCSP_CERTID_free> own(
            issuer != nullptr ? OCSP_cert_to_id(EVP_get_digestbyobj(hash), x509, issuer) : nullptr);
        if (own && OCSP_id_cmp(own.get(), id) != 0) {
            continue; // the same serial number from another CA
        }
        ASN1_GENERALIZEDTIME* revokedAt = nullptr;
        ASN1_GENERALIZEDTIME* nextUpdate = nullptr;
        OCSP_single_get0_status(single, nullptr, &revokedAt, nullptr, &nextUpdate);
        return Statement{own && isFromIssuer(response, issuer), revokedAt, nextUpdate};
    }
    return std::nullopt;
}

std::optional<Problem> problemIn(const Statement& said, const QString& name, TimePoint at)
{
    if (said.revokedAt != nullptr && !said.isVerified) {
        return Problem{QStringLiteral("revocation-unverified"),
                       Text::tr("A CRL or OCSP response lists %1 as revoked, but its "
                                "signature could not be verified")
                           .arg(name),
                       Text::tr("Add the issuer's certificate, or confirm the status with the CA"),
                       false, true};
    }
    if (said.revokedAt != nullptr && timeOf(said.revokedAt) <= at) {
        return Problem{QStringLiteral("revoked"),
                       Text::tr("The certificate %1 was revoked on %2")
                           .arg(name, toIso(timeOf(said.revokedAt)).left(10)),
                       Text::tr("Replace the certificate and its key"), true};
    }
    if (said.isVerified && said.nextUpdate != nullptr && timeOf(said.nextUpdate) < at) {
        return Problem{QStringLiteral("revocation-outdated"),
                       Text::tr("The CRL or OCSP response for %1 expired on %2")
                           .arg(name, toIso(timeOf(said.nextUpdate)).left(10)),
                       Text::tr("Get a current one from the CA")};
    }
    return std::nullopt;
}

} // namespace

Revocations::Revocations(const QByteArrayList& encoded)
{
    for (const QByteArray& der : encoded) {
        const unsigned char* at = raw(der);
        if (X509_CRL* list = d2i_X509_CRL(nullptr, &at, der.size())) {
            m_lists.emplace_back(list);
            continue;
        }
        const Owned<OCSP_RESPONSE, OCSP_RESPONSE_free> response(
            d2i_OCSP_RESPONSE(nullptr, &at, der.size()));
        if (OCSP_BASICRESP* basic = response ? OCSP_response_get1_basic(response.get()) : nullptr) {
            m_responses.emplace_back(basic);
        }
    }
    ERR_clear_error();
}

std::vector<Problem> Revocations::check(const Certificate& certificate,
                                        const std::vector<Certificate>& others, TimePoint at) const
{
    std::vector<Problem> out;
    if (m_lists.empty() && m_responses.empty()) {
        return out;
    }
    const auto found = std::ranges::find_if(
        others, [&certificate](const Certificate& one) { return isSignedBy(certificate, one); });
    X509* issuer = found == others.end() ? nullptr : found->parsed.get();
    const auto ask = [&](const auto& sources) {
        for (const auto& source : sources) {
            const auto said = statementOf(source.get(), certificate.parsed.get(), issuer);
            auto problem = said ? problemIn(*said, certificate.name, at) : std::nullopt;
            if (problem && std::ranges::find(out, *problem) == out.end()) {
                out.push_back(*std::move(problem));
            }
        }
    };
    ask(m_lists);
    ask(m_responses);
    ERR_clear_error();
    return out;
}

} // namespace quorate::certificate::detail
