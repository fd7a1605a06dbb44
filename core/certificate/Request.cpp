// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Request.h"

#include "core/certificate/Judge.h"
#include "core/certificate/X509.h"

#include <QUrl>

#include <algorithm>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>

namespace quorate::certificate {
namespace {

using namespace detail;
using BioPtr = Owned<BIO, BIO_free_all>;
using RequestPtr = Owned<X509_REQ, X509_REQ_free>;

/// OWASP's count for PBKDF2 with SHA-256 is 600,000 (2023).
constexpr int kRounds = 600'000;
constexpr int kSaltBytes = 16;
constexpr int kCommonNameMax = 64; ///< ub-common-name, RFC 5280 appendix A

struct Kind {
    const char* name;
    KeyKind kind;
    int bits; ///< RSA key size; 0: elliptic curve
    const char* curve;
};
constexpr Kind kKinds[] = {{"ec", KeyKind::EcP256, 0, "P-256"},
                           {"ec-p384", KeyKind::EcP384, 0, "P-384"},
                           {"rsa", KeyKind::Rsa2048, 2048, nullptr},
                           {"rsa-3072", KeyKind::Rsa3072, 3072, nullptr},
                           {"rsa-4096", KeyKind::Rsa4096, 4096, nullptr}};

KeyPtr makeKey(KeyKind wanted)
{
    const Kind* kind = std::ranges::find(kKinds, wanted, &Kind::kind);
    return KeyPtr(kind->bits == 0 ? EVP_EC_gen(kind->curve)
                                  : EVP_RSA_gen(static_cast<unsigned int>(kind->bits)));
}

/// A name whose last label is numeric is an IP address or a mistake, never a DNS name.
bool endsInNumber(const QString& name)
{
    bool isNumber = false;
    static_cast<void>(name.section(QLatin1Char('.'), -1).toULongLong(&isNumber));
    return isNumber;
}

/// No client would match a name with a trailing dot or brackets.
QString certificateName(const QString& typed)
{
    return typed.endsWith(u'.') || typed.endsWith(u']') ? hostFrom(typed).value_or(typed) : typed;
}

/// "DNS:a.example.org,IP:10.0.0.1"
[[nodiscard]] Result<QByteArray> alternativeNames(const RequestWish& wish)
{
    QStringList names = wish.names;
    names.prepend(wish.commonName);
    std::ranges::transform(names, names.begin(), certificateName);
    names.removeDuplicates();
    QByteArrayList parts;
    for (const QString& name : names) {
        if (isAddress(name)) {
            parts.append("IP:" + name.toLatin1());
            continue;
        }
        const bool isWildcard = name.startsWith(QLatin1String("*."));
        const QByteArray ascii = QUrl::toAce(isWildcard ? name.mid(2) : name);
        if (ascii.isEmpty() || ascii.contains(',') || ascii.contains(':') || ascii.contains('@')
            || endsInNumber(name)) {
            return fail(
                ErrorKind::Validation, QStringLiteral("bad-name"),
                Text::tr("\"%1\" is not a valid name for a certificate").arg(name.left(200)),
                Text::tr("Enter a DNS name or an IP address, such as 10.0.0.1 or fd00::1"));
        }
        parts.append((isWildcard ? "DNS:*." : "DNS:") + ascii);
    }
    return parts.join(',');
}

void addExtension(STACK_OF(X509_EXTENSION) * list, int nid, const QByteArray& value)
{
    if (X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, nullptr, nid, value.constData())) {
        sk_X509_EXTENSION_push(list, extension);
    }
}

void addSubject(X509_REQ* request, const char* field, const QString& value)
{
    const QByteArray utf8 = value.toUtf8();
    if (!utf8.isEmpty()) {
        X509_NAME_add_entry_by_txt(X509_REQ_get_subject_name(request), field, MBSTRING_UTF8,
                                   raw(utf8), int(utf8.size()), -1, 0);
    }
}

QByteArray bytesOf(BIO* bio)
{
    char* data = nullptr;
    const long size = BIO_get_mem_data(bio, &data);
    return {data, qsizetype(size)};
}

} // namespace

Result<KeyKind> keyKindFrom(const QString& text)
{
    const auto* found = std::ranges::find_if(
        kKinds, [&text](const Kind& kind) { return text == QLatin1String(kind.name); });
    if (found == std::end(kKinds)) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-key-kind"),
                    Text::tr("Unknown key type \"%1\"").arg(text.left(40)),
                    Text::tr("Use ec, ec-p384, rsa, rsa-3072 or rsa-4096"));
    }
    return found->kind;
}

Result<SigningRequest> makeRequest(const RequestWish& wish)
{
    const auto names = alternativeNames(wish);
    if (!names) {
        return fail(names.error());
    }
    if (wish.commonName.size() > kCommonNameMax) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-name"),
            Text::tr("The first name in the list is longer than %1 characters").arg(kCommonNameMax),
            Text::tr("Put a shorter name first, because it becomes the common name (CN)"));
    }
    const KeyPtr key = makeKey(wish.key);
    const RequestPtr request(X509_REQ_new());
    X509_REQ_set_version(request.get(), X509_REQ_VERSION_1);
    addSubject(request.get(), "O", wish.organisation);
    addSubject(request.get(), "CN", certificateName(wish.commonName));
    X509_REQ_set_pubkey(request.get(), key.get());
    STACK_OF(X509_EXTENSION)* extensions = sk_X509_EXTENSION_new_null();
    addExtension(extensions, NID_subject_alt_name, *names);
    addExtension(extensions, NID_ext_key_usage, "serverAuth");
    X509_REQ_add_extensions(request.get(), extensions);
    sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
    const BioPtr out(BIO_new(BIO_s_mem()));
    const Pkcs8Ptr info(EVP_PKEY2PKCS8(key.get()));
    unsigned char* der = nullptr;
    const int size = info ? i2d_PKCS8_PRIV_KEY_INFO(info.get(), &der) : 0;
    if (X509_REQ_sign(request.get(), key.get(), EVP_sha256()) == 0 || size <= 0
        || PEM_write_bio_X509_REQ(out.get(), request.get()) != 1) {
        ERR_clear_error();
        return fail(ErrorKind::Internal, QStringLiteral("no-request"),
                    Text::tr("OpenSSL could not create the signing request"));
    }
    SigningRequest made{.pem = bytesOf(out.get()), .key = {}};
    made.key.pkcs8 = Secret(QByteArray(reinterpret_cast<const char*>(der), size));
    made.key.kind = keyText(key.get());
    made.key.publicPart = publicPart(key.get());
    OPENSSL_clear_free(der, static_cast<std::size_t>(size));
    return made;
}

Result<QByteArray> lockedKeyPem(const PrivateKey& key, const Secret& passphrase)
{
    const unsigned char* at = raw(key.pkcs8.reveal());
    const Pkcs8Ptr info(d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, key.pkcs8.reveal().size()));
    const Owned<X509_SIG, X509_SIG_free> locked(
        info && !passphrase.isEmpty() ? PKCS8_encrypt(
            -1, EVP_aes_256_cbc(), passphrase.reveal().constData(), int(passphrase.reveal().size()),
            nullptr, kSaltBytes, kRounds, info.get())
                                      : nullptr);
    const BioPtr out(BIO_new(BIO_s_mem()));
    if (!locked || PEM_write_bio_PKCS8(out.get(), locked.get()) != 1) {
        ERR_clear_error();
        return fail(ErrorKind::Validation, QStringLiteral("key-not-locked"),
                    Text::tr("The key cannot be encrypted"), Text::tr("Enter a passphrase"));
    }
    return bytesOf(out.get());
}

Secret openKeyPem(const PrivateKey& key)
{
    QByteArray text = key.pkcs8.reveal().toBase64();
    QByteArray pem;
    pem.reserve(text.size() + text.size() / 64 + 80); // reallocating would leave a copy
    pem += "-----BEGIN PRIVATE KEY-----\n";
    for (qsizetype line = 0; line < text.size(); line += 64) {
        pem += QByteArrayView(text).sliced(line, std::min<qsizetype>(64, text.size() - line));
        pem += '\n';
    }
    pem += "-----END PRIVATE KEY-----\n";
    wipeBytes(text);
    return Secret(std::move(pem));
}

QByteArray chainPem(const std::vector<Certificate>& chain)
{
    const BioPtr out(BIO_new(BIO_s_mem()));
    for (const Certificate& certificate : chain) {
        PEM_write_bio_X509(out.get(), certificate.parsed.get());
    }
    return bytesOf(out.get());
}

} // namespace quorate::certificate
