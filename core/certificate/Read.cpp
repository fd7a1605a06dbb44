// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Read.h"

#include "core/certificate/Pem.h"
#include "core/certificate/Reader.h"

#include <array>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs7.h>

namespace quorate::certificate {
namespace detail {
namespace {

constexpr char kSequence = 0x30; ///< the first byte of all DER that is read here

/// Blocks that often accompany keys and certificates and can be ignored.
bool isCompanion(const QByteArray& label)
{
    return label == "EC PARAMETERS" || label == "DH PARAMETERS" || label == "X509 CRL";
}

/// Narrows UTF-16 text as saved by Windows. PEM is ASCII, so dropping zero bytes is enough.
QByteArray narrowed(const QByteArray& bytes)
{
    QByteArray out = bytes;
    if (bytes.startsWith("\xff\xfe") || bytes.startsWith("\xfe\xff")) {
        out.removeIf([](char byte) { return byte == '\0'; });
    }
    return out;
}

/// Key store formats that Java wrote before version 9: JKS and JCEKS.
bool isJavaStore(const QByteArray& bytes)
{
    return bytes.startsWith("\xfe\xed\xfe\xed") || bytes.startsWith("\xce\xce\xce\xce");
}

const QString kCopyAgain = QStringLiteral("Copy the whole text again from its source");

using Pkcs7Ptr = Owned<PKCS7, PKCS7_free>;
using Pkcs12Ptr = Owned<PKCS12, PKCS12_free>;
using LockedKeyPtr = Owned<X509_SIG, X509_SIG_free>;

void freeBags(STACK_OF(PKCS12_SAFEBAG) * bags)
{
    sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
}
void freeSafes(STACK_OF(PKCS7) * safes) { sk_PKCS7_pop_free(safes, PKCS7_free); }
using BagsPtr = Owned<STACK_OF(PKCS12_SAFEBAG), freeBags>;
using SafesPtr = Owned<STACK_OF(PKCS7), freeSafes>;

constexpr int kDepthMax = 4; ///< nesting of bags; real programs write one level

template <typename Parameters, typename Read>
qint64 roundsIn(const ASN1_TYPE* value, Read read)
{
    if (value == nullptr || value->type != V_ASN1_SEQUENCE) {
        return 0;
    }
    const unsigned char* at = value->value.sequence->data;
    const Parameters parameters(read(nullptr, &at, value->value.sequence->length));
    return parameters ? ASN1_INTEGER_get(parameters->iter) : 0;
}

/// The iteration count of the key derivation; 0 if not specified, negative if out of range.
qint64 roundsOf(const X509_ALGOR* algorithm)
{
    using Pbe = Owned<PBEPARAM, PBEPARAM_free>;
    using Pbe2 = Owned<PBE2PARAM, PBE2PARAM_free>;
    using Pbkdf2 = Owned<PBKDF2PARAM, PBKDF2PARAM_free>;
    if (OBJ_obj2nid(algorithm->algorithm) != NID_pbes2) {
        return roundsIn<Pbe>(algorithm->parameter, d2i_PBEPARAM);
    }
    if (algorithm->parameter == nullptr || algorithm->parameter->type != V_ASN1_SEQUENCE) {
        return 0;
    }
    const ASN1_STRING* value = algorithm->parameter->value.sequence;
    const unsigned char* at = ASN1_STRING_get0_data(value);
    const Pbe2 parameters(d2i_PBE2PARAM(nullptr, &at, ASN1_STRING_length(value)));
    return parameters ? roundsIn<Pbkdf2>(parameters->keyfunc->parameter, d2i_PBKDF2PARAM) : 0;
}

} // namespace

void Reader::readText(const QByteArray& text)
{
    if (isJavaStore(text)) {
        addProblem("java-store",
                   QStringLiteral("It is a key store in a form that only Java reads (JKS)"),
                   QStringLiteral("Make a PKCS#12 file of it: keytool -importkeystore -srckeystore "
                                  "FILE -destkeystore NEW.p12 -deststoretype PKCS12"));
        return;
    }
    PemScanner scanner(text);
    bool isPem = false;
    while (auto block = scanner.next()) {
        isPem = true;
        if (isFull()) {
            return;
        }
        readBlock(*block);
        wipeBytes(block->der);
    }
    if (isPem) {
        return;
    }
    QByteArray inner = fromBase64(text); // for example, from a Kubernetes secret
    if (inner.startsWith(kSequence)) {
        readDer(inner);
    } else if (inner.contains("-----BEGIN ") || isJavaStore(inner)) {
        readText(inner);
    }
    wipeBytes(inner);
}

void Reader::readBlock(PemBlock& block)
{
    if (block.isCut) {
        addProblem("cut-short", QStringLiteral("A block of the text has no end"), kCopyAgain);
    } else if (block.der.isEmpty()) {
        addProblem("damaged",
                   QStringLiteral("The block %1 is damaged").arg(QString::fromLatin1(block.label)),
                   kCopyAgain);
    } else if (block.headers.contains("ENCRYPTED")) {
        readOldKey(block);
    } else if (!isCompanion(block.label) && !readDer(block.der)) {
        addProblem("unknown-content",
                   QStringLiteral("The block %1 holds neither a certificate nor a private key")
                       .arg(QString::fromLatin1(block.label)),
                   QStringLiteral("Leave it out, or look for the right file"));
    }
}

void Reader::readOldKey(PemBlock& block)
{
    EVP_CIPHER_INFO cipher{};
    if (m_password.isEmpty()) {
        addLocked(QStringLiteral("private key"));
        return;
    }
    // OpenSSL accepts at most `size` bytes, so it cannot have encrypted with a longer password.
    const auto answer = [](char* out, int size, int, void* password) {
        const QByteArray& word = static_cast<const Secret*>(password)->reveal();
        return word.size() > size ? -1 : int(std::copy(word.begin(), word.end(), out) - out);
    };
    QByteArray clear;
    const bool isOpen = decrypt([&] {
        wipeBytes(clear);
        clear = QByteArray(block.der.constData(), block.der.size());
        long size = long(clear.size());
        const bool done = PEM_get_EVP_CIPHER_INFO(block.headers.data(), &cipher) == 1
                          && PEM_do_header(&cipher, reinterpret_cast<unsigned char*>(clear.data()),
                                           &size, answer, const_cast<Secret*>(&m_password))
                                 == 1;
        clear.truncate(done ? size : 0);
        return done;
    });
    if (!isOpen || !readKey(clear)) {
        addLocked(QStringLiteral("private key"));
    }
    wipeBytes(clear);
}

bool Reader::readDer(const QByteArray& der)
{
    const bool known = readCertificates(der) || readLockedKey(der) || readKey(der) || readPkcs7(der)
                       || readPkcs12(der) || readOther(der);
    ERR_clear_error();
    return known;
}

bool Reader::readCertificates(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const unsigned char* end = at + der.size();
    bool found = false;
    while (at < end && !isFull()) {
        // A "TRUSTED CERTIFICATE" is followed by its trust settings.
        X509Ptr certificate(d2i_X509_AUX(nullptr, &at, end - at));
        if (!certificate) {
            certificate.reset(d2i_X509(nullptr, &at, end - at));
        }
        if (!certificate) {
            break;
        }
        found = true;
        add(certificate.get());
    }
    return found;
}

bool Reader::readKey(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const KeyPtr key(d2i_AutoPrivateKey(nullptr, &at, der.size()));
    if (key) {
        add(key.get());
    }
    return key != nullptr;
}

/// Recognises files that are often mistaken for a certificate.
bool Reader::readOther(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const Owned<X509_REQ, X509_REQ_free> request(d2i_X509_REQ(nullptr, &at, der.size()));
    if (request) {
        addProblem("signing-request",
                   QStringLiteral("This is a signing request, not a certificate"),
                   QStringLiteral("Send it to the authority, and take what comes back"));
    }
    return request != nullptr;
}

void Reader::add(X509* certificate)
{
    Certificate value = describe(certificate);
    if (!m_seen.contains(value.sha256)) {
        m_seen.insert(value.sha256);
        m_bundle.certificates.push_back(std::move(value));
    }
}

void Reader::add(const PKCS8_PRIV_KEY_INFO* info)
{
    if (const KeyPtr key(info != nullptr ? EVP_PKCS82PKEY(info) : nullptr); key) {
        add(key.get());
    } else {
        addProblem("unknown-key",
                   QStringLiteral("A private key is of a kind that is not known here"),
                   QStringLiteral("Use one of RSA, EC or Ed25519"));
    }
}

void Reader::add(EVP_PKEY* key)
{
    const Pkcs8Ptr info(EVP_PKEY2PKCS8(key));
    unsigned char* der = nullptr;
    const int size = info ? i2d_PKCS8_PRIV_KEY_INFO(info.get(), &der) : 0;
    if (size > 0) {
        PrivateKey value;
        value.pkcs8 = Secret(QByteArray(reinterpret_cast<const char*>(der), size));
        value.kind = keyText(key);
        value.publicPart = publicPart(key);
        OPENSSL_clear_free(der, static_cast<std::size_t>(size));
        m_bundle.keys.push_back(std::move(value));
    }
}

void Reader::addProblem(const char* code, const QString& text, const QString& cure)
{
    Problem problem{QString::fromLatin1(code), text, cure};
    if (std::ranges::find(m_bundle.problems, problem) == m_bundle.problems.end()) {
        m_bundle.problems.push_back(std::move(problem));
    }
}

void Reader::addLocked(const QString& what)
{
    if (m_password.isEmpty()) {
        addProblem("password-needed", QStringLiteral("The %1 is encrypted").arg(what),
                   QStringLiteral("Give its password"));
    } else {
        addProblem("wrong-password", QStringLiteral("The password does not open the %1").arg(what),
                   QStringLiteral("Enter the one it was encrypted with"));
    }
}

bool Reader::isFull() const
{
    return m_bundle.certificates.size() >= ReadLimits::kCertificatesMax
           || m_bundle.keys.size() >= ReadLimits::kKeysMax;
}

Bundle Reader::take()
{
    if (isFull()) {
        addProblem("too-many",
                   QStringLiteral("Only the first %1 certificates and %2 keys are read")
                       .arg(ReadLimits::kCertificatesMax)
                       .arg(ReadLimits::kKeysMax),
                   QStringLiteral("Read fewer at once"));
    }
    if (m_usedOldCiphers) {
        m_bundle.problems.push_back(
            {QStringLiteral("old-encryption"),
             QStringLiteral("It is encrypted with a cipher that is broken and that new programs "
                            "refuse"),
             QStringLiteral("Export it again with a modern one, such as AES-256")});
    }
    const bool isNothing = m_bundle.certificates.empty() && m_bundle.keys.empty();
    if (isNothing && m_bundle.problems.empty()) {
        addProblem("no-certificate",
                   QStringLiteral("There is neither a certificate nor a key in it"),
                   QStringLiteral("Use a file in PEM, DER, PKCS#7 or PKCS#12 format"));
    }
    for (Problem& problem : m_bundle.problems) {
        problem.isError = isNothing;
    }
    return std::move(m_bundle);
}

OldCiphers oldCiphers() { return OldCiphers(OSSL_PROVIDER_try_load(nullptr, "legacy", 1)); }

bool Reader::spend(qint64 rounds)
{
    if (rounds < 0 || m_rounds + rounds > ReadLimits::kRoundsMax) {
        addProblem("too-many-rounds",
                   QStringLiteral("Its password is hashed with more than %1 rounds")
                       .arg(ReadLimits::kRoundsMax),
                   QStringLiteral("Export it again with fewer"));
        return false;
    }
    m_rounds += rounds;
    return true;
}

bool Reader::spend(const X509_ALGOR* algorithm) { return spend(roundsOf(algorithm)); }

bool Reader::readPkcs7(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const Pkcs7Ptr file(d2i_PKCS7(nullptr, &at, der.size()));
    if (!file || !PKCS7_type_is_signed(file.get()) || file->d.sign == nullptr) {
        return false;
    }
    m_bundle.isOrdered = false;
    const STACK_OF(X509)* certificates = file->d.sign->cert;
    for (int index = 0; index < sk_X509_num(certificates) && !isFull(); ++index) {
        add(sk_X509_value(certificates, index));
    }
    return sk_X509_num(certificates) > 0;
}

bool Reader::readLockedKey(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const LockedKeyPtr key(d2i_X509_SIG(nullptr, &at, der.size()));
    if (!key) {
        return false;
    }
    const X509_ALGOR* algorithm = nullptr;
    X509_SIG_get0(key.get(), &algorithm, nullptr);
    if (!m_password.isEmpty() && !spend(algorithm)) {
        return true;
    }
    const QByteArray& word = m_password.reveal();
    const auto open = [&] {
        return Pkcs8Ptr(PKCS8_decrypt(key.get(), word.constData(), int(word.size())));
    };
    if (const Pkcs8Ptr info = m_password.isEmpty() ? nullptr : decrypt(open)) {
        add(info.get());
    } else {
        addLocked(QStringLiteral("private key"));
    }
    return true;
}

bool Reader::readPkcs12(const QByteArray& der)
{
    const unsigned char* at = raw(der);
    const Pkcs12Ptr file(d2i_PKCS12(nullptr, &at, der.size()));
    if (!file) {
        return false;
    }
    m_bundle.isOrdered = false;
    const auto word = wordOf(file.get());
    const SafesPtr safes(word ? PKCS12_unpack_authsafes(file.get()) : nullptr);
    for (int index = 0; index < sk_PKCS7_num(safes.get()); ++index) {
        readSafe(sk_PKCS7_value(safes.get(), index), *word);
    }
    return true;
}

std::optional<Reader::Word> Reader::wordOf(PKCS12* file)
{
    const Word given{m_password.reveal().constData(), int(m_password.reveal().size())};
    if (PKCS12_mac_present(file) == 0) {
        return given;
    }
    const ASN1_INTEGER* rounds = nullptr;
    PKCS12_get0_mac(nullptr, nullptr, nullptr, &rounds, file);
    const std::array<Word, 2> words{given, Word{}}; // without a password: try empty, then null
    const std::size_t count = m_password.isEmpty() ? 2 : 1;
    for (std::size_t at = 0; at < count; ++at) {
        if (!spend(rounds != nullptr ? ASN1_INTEGER_get(rounds) : 1)) {
            return std::nullopt;
        }
        if (PKCS12_verify_mac(file, words[at].text, words[at].size) == 1) {
            return words[at];
        }
    }
    addLocked(QStringLiteral("file"));
    return std::nullopt;
}

void Reader::readSafe(PKCS7* safe, const Word& word)
{
    BagsPtr bags;
    if (PKCS7_type_is_data(safe)) {
        bags.reset(PKCS12_unpack_p7data(safe));
    } else if (PKCS7_type_is_encrypted(safe) && safe->d.encrypted != nullptr) {
        if (!spend(safe->d.encrypted->enc_data->algorithm)) {
            return;
        }
        bags =
            decrypt([&] { return BagsPtr(PKCS12_unpack_p7encdata(safe, word.text, word.size)); });
    }
    if (bags) {
        readBags(bags.get(), word, 0);
    } else {
        addLocked(QStringLiteral("file"));
    }
}

void Reader::readBags(const STACK_OF(PKCS12_SAFEBAG) * bags, const Word& word, int depth)
{
    for (int index = 0; index < sk_PKCS12_SAFEBAG_num(bags) && !isFull(); ++index) {
        readBag(sk_PKCS12_SAFEBAG_value(bags, index), word, depth);
    }
}

void Reader::readBag(const PKCS12_SAFEBAG* bag, const Word& word, int depth)
{
    switch (PKCS12_SAFEBAG_get_nid(bag)) {
    case NID_certBag:
        if (const X509Ptr certificate(PKCS12_SAFEBAG_get1_cert(bag)); certificate) {
            add(certificate.get());
        }
        break;
    case NID_keyBag: add(PKCS12_SAFEBAG_get0_p8inf(bag)); break;
    case NID_pkcs8ShroudedKeyBag: {
        const X509_ALGOR* algorithm = nullptr;
        X509_SIG_get0(PKCS12_SAFEBAG_get0_pkcs8(bag), &algorithm, nullptr);
        if (!spend(algorithm)) {
            break;
        }
        const auto open = [&] { return Pkcs8Ptr(PKCS12_decrypt_skey(bag, word.text, word.size)); };
        if (const Pkcs8Ptr info = decrypt(open)) {
            add(info.get());
        } else {
            addLocked(QStringLiteral("private key"));
        }
        break;
    }
    case NID_safeContentsBag:
        if (depth < kDepthMax) {
            readBags(PKCS12_SAFEBAG_get0_safes(bag), word, depth + 1);
        }
        break;
    default: break; // a revocation list, a secret of another kind
    }
}

} // namespace detail

Bundle readBundle(const QByteArray& bytes, const Secret& password)
{
    detail::Reader reader(password);
    if (bytes.size() > ReadLimits::kBytesMax) {
        Bundle out;
        out.problems.push_back({QStringLiteral("too-large"),
                                QStringLiteral("It is over %1 MB, too large for a certificate")
                                    .arg(ReadLimits::kBytesMax / 1024 / 1024),
                                QStringLiteral("Look for the right file"), true});
        return out;
    }
    if (!bytes.startsWith(detail::kSequence) || !reader.readDer(bytes)) {
        QByteArray text = detail::narrowed(bytes);
        reader.readText(text);
        wipeBytes(text);
    }
    return reader.take();
}

} // namespace quorate::certificate
