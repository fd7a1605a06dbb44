// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/KubeIdentity.h"

#include "core/base/PlainFile.h"
#include "core/platform/kubernetes/config/Kubeconfig.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

namespace quorate::platform::kubernetes {
namespace {

using BioPtr = std::unique_ptr<BIO, decltype(&BIO_free)>;
using KeyPtr = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using CertificatePtr = std::unique_ptr<X509, decltype(&X509_free)>;

BioPtr readerOf(const QByteArray& bytes)
{
    return {BIO_new_mem_buf(bytes.constData(), static_cast<int>(bytes.size())), &BIO_free};
}

/// Never asks a terminal for the password of an encrypted key.
int noPassword(char*, int, int, void*) { return -1; }

KeyPtr readKey(const Secret& pem)
{
    const BioPtr bio = readerOf(pem.reveal());
    KeyPtr key(PEM_read_bio_PrivateKey(bio.get(), nullptr, &noPassword, nullptr), &EVP_PKEY_free);
    ERR_clear_error();
    return key;
}

/// Key types that Kubernetes clients accept and TLS can sign with.
bool isForTls(const EVP_PKEY* key)
{
    const int type = EVP_PKEY_get_base_id(key);
    return type == EVP_PKEY_RSA || type == EVP_PKEY_EC || type == EVP_PKEY_ED25519;
}

bool fits(const QByteArray& certificatePem, EVP_PKEY* key)
{
    const BioPtr bio = readerOf(certificatePem);
    const CertificatePtr leaf(PEM_read_bio_X509(bio.get(), nullptr, &noPassword, nullptr),
                              &X509_free);
    const bool matching = leaf && X509_check_private_key(leaf.get(), key) == 1;
    ERR_clear_error();
    return matching;
}

} // namespace

QString Place::text() const
{
    return line == 0 ? file : QStringLiteral("%1:%2:%3").arg(file).arg(line).arg(column);
}

Error kubeconfigError(const Place& place, const Text& what, const Text& cure)
{
    return makeError(ErrorKind::Validation, QStringLiteral("bad-kubeconfig"),
                     Text::layout("%1: %2").arg(place.text(), what), cure);
}

Result<SecretPtr> Material::bytes(const Text& what) const
{
    if (data) {
        return data;
    }
    auto bytes = readPlainFile(path, KubeconfigLimits::kMaterialBytesMax);
    if (!bytes) {
        return fail(
            kubeconfigError(place, Text::layout("%1: %2").arg(what, bytes.error().message),
                            Text::tr("Provide the file, or correct its path in the kubeconfig")));
    }
    return std::make_shared<const Secret>(*std::move(bytes));
}

Result<net::ClientIdentity> readClientIdentity(const Secret& certificatePem, const Secret& keyPem)
{
    net::ClientIdentity out;
    out.chain = QSslCertificate::fromData(certificatePem.reveal(), QSsl::Pem);
    if (out.chain.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-client-certificate"),
                    Text::tr("The client certificate is not in PEM format"),
                    Text::tr("Use a file that starts with -----BEGIN CERTIFICATE-----"));
    }
    const KeyPtr key = readKey(keyPem);
    if (!key) {
        const bool locked = keyPem.reveal().contains("ENCRYPTED");
        return fail(ErrorKind::Validation, QStringLiteral("bad-client-key"),
                    locked ? Text::tr(
                        "The private key is encrypted, which Kubernetes clients do not support")
                           : Text::tr("The client key is not a private key in PEM format"),
                    locked ? Text::tr("Decrypt the key, for example with openssl pkey")
                           : Text::tr("Use a PKCS#1, PKCS#8 or SEC1 key that starts with "
                                      "-----BEGIN …PRIVATE KEY-----"));
    }
    if (!fits(certificatePem.reveal(), key.get())) {
        return fail(ErrorKind::Validation, QStringLiteral("client-key-mismatch"),
                    Text::tr("The private key does not match the client certificate"),
                    Text::tr("Use the key that was created for this certificate"));
    }
    if (!isForTls(key.get())) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-client-key"),
                    Text::tr("The private key is not an RSA, EC or Ed25519 key"),
                    Text::tr("Use a client certificate with one of these key types"));
    }
    out.key = std::make_shared<const Secret>(keyPem.clone());
    return out;
}

} // namespace quorate::platform::kubernetes
