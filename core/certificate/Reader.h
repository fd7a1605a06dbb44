// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/X509.h"

#include <QSet>

#include <openssl/pkcs12.h>
#include <openssl/provider.h>

#include <optional>

/// Internal: the parser behind readBundle.
namespace quorate::certificate::detail {

/// For its lifetime, enables the weak ciphers in OpenSSL 3's legacy provider: RC2, RC4, DES.
using OldCiphers = Owned<OSSL_PROVIDER, OSSL_PROVIDER_unload>;
[[nodiscard]] OldCiphers oldCiphers();

class Reader {
public:
    explicit Reader(const Secret& password)
        : m_password(password)
    {}
    [[nodiscard]] Bundle take();

    void readText(const QByteArray& text);
    /// Reads concatenated certificates or one object of another kind. False if unrecognised.
    bool readDer(const QByteArray& der);

private:
    void readBlock(struct PemBlock& block);
    void readOldKey(struct PemBlock& block);
    bool readCertificates(const QByteArray& der);
    bool readLockedKey(const QByteArray& der);
    bool readKey(const QByteArray& der);
    bool readPkcs7(const QByteArray& der);
    bool readPkcs12(const QByteArray& der);
    bool readOther(const QByteArray& der);

    struct Word { ///< a PKCS#12 password: null and empty are different
        const char* text = nullptr;
        int size = 0;
    };
    [[nodiscard]] std::optional<Word> wordOf(PKCS12* file);
    void readSafe(PKCS7* safe, const Word& word);
    void readBags(const STACK_OF(PKCS12_SAFEBAG) * bags, const Word& word, int depth);
    void readBag(const PKCS12_SAFEBAG* bag, const Word& word, int depth);

    void add(X509* certificate);
    void add(const PKCS8_PRIV_KEY_INFO* key);
    void add(EVP_PKEY* key);
    void addProblem(const char* code, const QString& text, const QString& cure);
    void addLocked(const QString& what);
    [[nodiscard]] bool isFull() const;
    /// Charges key derivation rounds to the file's budget. Returns false if it is exceeded.
    [[nodiscard]] bool spend(qint64 rounds);
    [[nodiscard]] bool spend(const X509_ALGOR* algorithm);
    /// Runs `attempt` and retries with legacy ciphers on failure. Their use is reported once.
    template <typename Attempt>
    [[nodiscard]] auto decrypt(Attempt attempt)
    {
        auto out = attempt();
        if (!out) {
            const OldCiphers old = oldCiphers();
            out = attempt();
            m_usedOldCiphers |= static_cast<bool>(out);
        }
        return out;
    }

    const Secret& m_password;
    Bundle m_bundle;
    QSet<QByteArray> m_seen; ///< SHA-256 of the certificates
    qint64 m_rounds = 0;
    bool m_usedOldCiphers = false;
};

} // namespace quorate::certificate::detail
