// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/certificate/Forge.h"

#include <openssl/ocsp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

namespace quorate::test {
namespace {

using BioPtr = Owned<BIO, BIO_free_all>;
constexpr std::time_t kDay = 86400;

QByteArray bytesOf(BIO* bio)
{
    char* data = nullptr;
    const long size = BIO_get_mem_data(bio, &data);
    return {data, size};
}

std::time_t dayAt(int days)
{
    return std::chrono::floor<Seconds>(kForged).time_since_epoch().count() + days * kDay;
}

void extend(X509* x509, X509* issuer, const CertificateWish& wish)
{
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, x509, nullptr, nullptr, 0);
    for (const Extension& wanted : wish.extensions) {
        X509_EXTENSION* made =
            X509V3_EXT_conf_nid(nullptr, &context, wanted.nid, wanted.value.constData());
        if (made == nullptr) {
            qFatal("openssl does not know %s", wanted.value.constData());
        }
        X509_add_ext(x509, made, -1);
        X509_EXTENSION_free(made);
    }
    if (wish.hasStrangeExtension) {
        const Owned<ASN1_OBJECT, ASN1_OBJECT_free> kind(OBJ_txt2obj("1.2.3.4.5", 1));
        const Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> value(ASN1_OCTET_STRING_new());
        ASN1_OCTET_STRING_set(value.get(), reinterpret_cast<const unsigned char*>("\x05\x00"), 2);
        X509_EXTENSION* made = X509_EXTENSION_create_by_OBJ(nullptr, kind.get(), 1, value.get());
        X509_add_ext(x509, made, -1);
        X509_EXTENSION_free(made);
    }
}

} // namespace

QByteArray Forged::pem() const
{
    const BioPtr out(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(out.get(), x509.get());
    return bytesOf(out.get());
}

QByteArray Forged::keyPem() const
{
    const BioPtr out(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    return bytesOf(out.get());
}

Forged forge(const CertificateWish& wish, const Forged* issuer, std::shared_ptr<EVP_PKEY> key)
{
    Forged out;
    out.key = key ? std::move(key) : std::shared_ptr<EVP_PKEY>(EVP_EC_gen("P-256"), EVP_PKEY_free);
    out.x509.reset(X509_new());
    X509* x509 = out.x509.get();
    X509* above = issuer != nullptr ? issuer->x509.get() : x509;
    X509_set_version(x509, X509_VERSION_3);
    long serial = 0;
    RAND_bytes(reinterpret_cast<unsigned char*>(&serial), 4);
    ASN1_INTEGER_set(X509_get_serialNumber(x509), serial + 1);
    ASN1_TIME_set(X509_getm_notBefore(x509), dayAt(wish.fromDays));
    ASN1_TIME_set(X509_getm_notAfter(x509), dayAt(wish.toDays));
    X509_set_pubkey(x509, out.key.get());
    const QByteArray name = wish.name.toUtf8();
    if (!name.isEmpty()) {
        X509_NAME_add_entry_by_NID(X509_get_subject_name(x509), NID_commonName, MBSTRING_UTF8,
                                   reinterpret_cast<const unsigned char*>(name.constData()), -1, -1,
                                   0);
    }
    X509_set_issuer_name(x509, X509_get_subject_name(above));
    extend(x509, above, wish);
    if (X509_sign(x509, issuer != nullptr ? issuer->key.get() : out.key.get(), wish.digest) == 0) {
        qFatal("openssl does not sign %s", name.constData());
    }
    return out;
}

QByteArray forgeCrl(const Forged& issuer, const Forged& revoked, int days)
{
    const Owned<X509_CRL, X509_CRL_free> list(X509_CRL_new());
    const Owned<ASN1_TIME, ASN1_TIME_free> since(ASN1_TIME_set(nullptr, dayAt(-1)));
    const Owned<ASN1_TIME, ASN1_TIME_free> until(ASN1_TIME_set(nullptr, dayAt(days)));
    X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(issuer.x509.get()));
    X509_CRL_set1_lastUpdate(list.get(), since.get());
    X509_CRL_set1_nextUpdate(list.get(), until.get());
    X509_REVOKED* entry = X509_REVOKED_new();
    X509_REVOKED_set_serialNumber(entry, X509_get_serialNumber(revoked.x509.get()));
    X509_REVOKED_set_revocationDate(entry, since.get());
    X509_CRL_add0_revoked(list.get(), entry);
    X509_CRL_sign(list.get(), issuer.key.get(), EVP_sha256());
    const BioPtr out(BIO_new(BIO_s_mem()));
    i2d_X509_CRL_bio(out.get(), list.get());
    return bytesOf(out.get());
}

QByteArray forgeOcsp(const Forged& issuer, const Forged& revoked, const Forged& signer)
{
    const Owned<OCSP_BASICRESP, OCSP_BASICRESP_free> basic(OCSP_BASICRESP_new());
    const Owned<OCSP_CERTID, OCSP_CERTID_free> id(
        OCSP_cert_to_id(nullptr, revoked.x509.get(), issuer.x509.get()));
    const Owned<ASN1_TIME, ASN1_TIME_free> since(ASN1_TIME_set(nullptr, dayAt(-1)));
    OCSP_basic_add1_status(basic.get(), id.get(), V_OCSP_CERTSTATUS_REVOKED,
                           OCSP_REVOKED_STATUS_NOSTATUS, since.get(), since.get(), nullptr);
    OCSP_basic_sign(basic.get(), signer.x509.get(), signer.key.get(), EVP_sha256(), nullptr, 0);
    const Owned<OCSP_RESPONSE, OCSP_RESPONSE_free> response(
        OCSP_response_create(OCSP_RESPONSE_STATUS_SUCCESSFUL, basic.get()));
    QByteArray der(i2d_OCSP_RESPONSE(response.get(), nullptr), '\0');
    auto* at = reinterpret_cast<unsigned char*>(der.data());
    i2d_OCSP_RESPONSE(response.get(), &at);
    return der;
}

CertificateWish authorityWish(const QString& name)
{
    return {name,
            {{NID_basic_constraints, "critical,CA:TRUE"},
             {NID_key_usage, "critical,keyCertSign,cRLSign"},
             {NID_subject_key_identifier, "hash"}},
            -1000,
            3000};
}

CertificateWish serverWish()
{
    return {QStringLiteral("a.example.org"),
            {{NID_basic_constraints, "CA:FALSE"},
             {NID_key_usage, "critical,digitalSignature"},
             {NID_ext_key_usage, "serverAuth"},
             {NID_subject_alt_name, "DNS:a.example.org"}}};
}

} // namespace quorate::test
