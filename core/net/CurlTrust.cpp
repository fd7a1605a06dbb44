// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/CurlTrust.h"

#include "core/base/Secret.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QThread>
#include <QThreadPool>
#include <QtEndian>

#include <curl/curl.h>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <mutex>
#include <optional>
#include <vector>

namespace quorate::net {
namespace {

using X509Ptr = std::unique_ptr<X509, decltype(&X509_free)>;
using StorePtr = std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)>;
using KeyPtr = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;

/// Converts through DER, not the native handle: Qt's TLS backend may not be OpenSSL.
X509Ptr toOpenSsl(const QSslCertificate& certificate)
{
    const QByteArray der = certificate.toDer();
    const auto* at = reinterpret_cast<const unsigned char*>(der.constData());
    return {d2i_X509(nullptr, &at, der.size()), &X509_free};
}

/// Stops OpenSSL from prompting on the terminal for an encrypted key's password.
int noPassword(char*, int, int, void*) { return -1; }

KeyPtr toOpenSsl(const Secret& keyPem)
{
    const QByteArray& pem = keyPem.reveal();
    const std::unique_ptr<BIO, decltype(&BIO_free)> bio(
        BIO_new_mem_buf(pem.constData(), static_cast<int>(pem.size())), &BIO_free);
    return {PEM_read_bio_PrivateKey(bio.get(), nullptr, &noPassword, nullptr), &EVP_PKEY_free};
}

QSslCertificate toQt(X509* certificate)
{
    unsigned char* der = nullptr;
    const int size = certificate == nullptr ? -1 : i2d_X509(certificate, &der);
    if (size <= 0) {
        return QSslCertificate();
    }
    const QByteArray bytes(reinterpret_cast<const char*>(der), size);
    OPENSSL_free(der);
    return QSslCertificate(bytes, QSsl::Der);
}

StorePtr storeOf(const QList<QSslCertificate>& authorities)
{
    StorePtr store(X509_STORE_new(), &X509_STORE_free);
    // Trust every listed authority, even an intermediate one, as kubectl does.
    X509_STORE_set_flags(store.get(), X509_V_FLAG_PARTIAL_CHAIN);
    for (const QSslCertificate& authority : authorities) {
        if (const X509Ptr certificate = toOpenSsl(authority)) {
            X509_STORE_add_cert(store.get(), certificate.get());
        }
    }
    ERR_clear_error();
    return store;
}

/// If the system has an OpenSSL certificate folder, authorities are looked up there on demand.
/// Otherwise all 140 are loaded once, which delays the first connection.
X509_STORE* systemStore()
{
    static const StorePtr store = [] {
        const QString folder = qEnvironmentVariable(
            X509_get_default_cert_dir_env(), QString::fromLocal8Bit(X509_get_default_cert_dir()));
        const QStringList named = QDir(folder).entryList({QStringLiteral("????????.0")});
        if (named.isEmpty()) {
            return storeOf(systemAuthorities());
        }
        StorePtr found = storeOf({});
        X509_STORE_load_path(found.get(), QFile::encodeName(folder).constData());
        return found;
    }();
    return store.get();
}

QSslError::SslError toQt(int error)
{
    switch (error) {
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT: return QSslError::UnableToGetIssuerCertificate;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
        return QSslError::UnableToGetLocalIssuerCertificate;
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
        return QSslError::UnableToVerifyFirstCertificate;
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT: return QSslError::SelfSignedCertificate;
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN: return QSslError::SelfSignedCertificateInChain;
    case X509_V_ERR_CERT_SIGNATURE_FAILURE: return QSslError::CertificateSignatureFailed;
    case X509_V_ERR_CERT_UNTRUSTED: return QSslError::CertificateUntrusted;
    case X509_V_ERR_CERT_HAS_EXPIRED: return QSslError::CertificateExpired;
    case X509_V_ERR_CERT_NOT_YET_VALID: return QSslError::CertificateNotYetValid;
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH: return QSslError::HostNameMismatch;
    default: return QSslError::UnspecifiedError;
    }
}

/// With any other TLS library, libcurl would ignore our CAs, pins and client certificates.
bool curlUsesOpenSsl()
{
    return QByteArrayView(curl_version_info(CURLVERSION_NOW)->ssl_version).startsWith("OpenSSL/");
}

} // namespace

struct TlsPolicy::Material {
    StorePtr own{nullptr, &X509_STORE_free}; ///< null: the system's
    std::vector<X509Ptr> chain;              ///< of our client certificate, leaf first
    KeyPtr key{nullptr, &EVP_PKEY_free};
    ClientIdentity identity; ///< what `chain` and `key` were decoded from
    std::mutex mutex;
    std::map<QString, QByteArrayList>
        refused; ///< chains by host:port, for learnRoot; under `mutex`

    [[nodiscard]] X509_STORE* store() const { return own ? own.get() : systemStore(); }
};

TlsPolicy::TlsPolicy(TrustPolicy trust)
    : m_trust(std::move(trust))
    , m_material(std::make_unique<Material>())
{}

TlsPolicy::~TlsPolicy() = default;

std::shared_ptr<const TlsPolicy> TlsPolicy::make(TrustPolicy trust, const ClientIdentity& identity)
{
    // The clients of one cluster are made in a row, and decoding takes a millisecond for each.
    // Other threads have no cache: see the note on thread_local in core/os/WindowsConsole.cpp.
    static std::weak_ptr<const TlsPolicy> lastOfMainThread;
    std::weak_ptr<const TlsPolicy> unused;
    const QCoreApplication* app = QCoreApplication::instance();
    auto& last =
        app != nullptr && app->thread() == QThread::currentThread() ? lastOfMainThread : unused;
    if (const auto same = last.lock();
        same && same->m_trust == trust && same->m_material->identity == identity) {
        return same;
    }
    const std::shared_ptr<TlsPolicy> out(new TlsPolicy(std::move(trust)));
    last = out;
    out->m_material->identity = identity;
    if (!out->m_trust.authorities.isEmpty()) {
        out->m_material->own = storeOf(out->m_trust.authorities);
    }
    for (const QSslCertificate& certificate : identity.chain) {
        out->m_material->chain.push_back(toOpenSsl(certificate));
    }
    if (identity.key) {
        out->m_material->key = toOpenSsl(*identity.key);
    }
    ERR_clear_error();
    return out;
}

os::RootFinder TlsPolicy::rootFinder() const
{
    return m_trust.findRoot == nullptr && m_trust.authorities.isEmpty() ? os::rootFinder()
                                                                        : m_trust.findRoot;
}

Async<bool> TlsPolicy::learnRoot(const QString& hostPort) const
{
    const std::lock_guard lock(m_material->mutex);
    X509_STORE_up_ref(m_material->store());
    const std::shared_ptr<X509_STORE> store(m_material->store(), &X509_STORE_free);
    const Resolver<bool> out;
    QThreadPool::globalInstance()->start(
        [out, store, find = rootFinder(), chain = m_material->refused[hostPort]] {
            const X509Ptr root = toOpenSsl(QSslCertificate(find(chain), QSsl::Der));
            out.resolve(root && X509_STORE_add_cert(store.get(), root.get()) == 1);
            ERR_clear_error();
        });
    return out.future();
}

/// State that stays with a connection.
struct CurlTrust::State {
    std::shared_ptr<const TlsPolicy> policy;
    QString host;
    int port = 0;
    bool pinned = false;
    TimePoint now;
    std::optional<TrustVerdict> verdict; ///< of the last handshake
    int serverVersion = 0;               ///< from its ServerHello
    X509Ptr leaf{nullptr, &X509_free};

    [[nodiscard]] TrustVerdict judged(const QList<QSslError>& errors) const
    {
        return judge(policy->trust(), host, port, {toQt(leaf.get())}, errors, now);
    }
};

/// libcurl and OpenSSL callbacks.
struct CurlTrust::Hooks {
    using Shared = std::shared_ptr<State>;

    /// The ex_data index where an SSL_CTX holds its reference to the state, which is released with
    /// the connection.
    static int slot()
    {
        static const int index = SSL_CTX_get_ex_new_index(
            0, nullptr, nullptr, nullptr, [](void*, void* held, CRYPTO_EX_DATA*, int, long, void*) {
                delete static_cast<Shared*>(held);
            });
        return index;
    }

    static void noteRefused(const State& state, X509_STORE_CTX* context)
    {
        if (state.policy->rootFinder() == nullptr) {
            return;
        }
        QByteArrayList chain;
        const STACK_OF(X509)* served = X509_STORE_CTX_get0_untrusted(context); // leaf first
        for (int at = 0; at < sk_X509_num(served); ++at) {
            chain.append(toQt(sk_X509_value(served, at)).toDer());
        }
        TlsPolicy::Material& material = *state.policy->m_material;
        const std::lock_guard lock(material.mutex);
        material.refused[hostPortText(state.host, state.port)] = chain;
    }

    static int verify(X509_STORE_CTX* context, void* argument)
    {
        auto* self = static_cast<State*>(argument);
        X509* leaf = X509_STORE_CTX_get0_cert(context);
        if (leaf != nullptr) {
            X509_up_ref(leaf);
        }
        self->leaf.reset(leaf);
        QList<QSslError> errors;
        if (!self->pinned && X509_verify_cert(context) != 1) {
            errors.append(QSslError(toQt(X509_STORE_CTX_get_error(context)), toQt(leaf)));
            noteRefused(*self, context);
        }
        // Skip `judge` for a valid chain and an unpinned host: the verdict is known, and copying
        // the certificate costs a tenth of the handshake.
        const bool isPlain = leaf != nullptr && !self->pinned && errors.isEmpty();
        self->verdict = isPlain ? TrustVerdict{TrustDecision::Trusted, {}} : self->judged(errors);
        const bool trusted = self->verdict->decision == TrustDecision::Trusted;
        X509_STORE_CTX_set_error(context, trusted ? X509_V_OK : X509_V_ERR_CERT_REJECTED);
        return trusted ? 1 : 0;
    }

    /// OpenSSL forgets a version that it rejects, so it is read from the message.
    static void noteVersion(int isSent, int, int type, const void* message, std::size_t size,
                            SSL* ssl, void*)
    {
        const auto* bytes = static_cast<const unsigned char*>(message);
        if (isSent == 0 && type == SSL3_RT_HANDSHAKE && size >= SSL3_HM_HEADER_LENGTH + 2
            && bytes[0] == SSL3_MT_SERVER_HELLO) {
            const auto& state =
                *static_cast<Shared*>(SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), slot()));
            state->serverVersion = qFromBigEndian<quint16>(bytes + SSL3_HM_HEADER_LENGTH);
        }
    }

    static bool showIdentity(SSL_CTX* context, const TlsPolicy::Material& material)
    {
        for (const X509Ptr& certificate : material.chain) {
            const bool isLeaf = certificate == material.chain.front();
            if (!certificate
                || (isLeaf ? SSL_CTX_use_certificate(context, certificate.get())
                           : SSL_CTX_add1_chain_cert(context, certificate.get()))
                       != 1) {
                return false;
            }
        }
        return material.chain.empty()
               || (material.key && SSL_CTX_use_PrivateKey(context, material.key.get()) == 1);
    }

    static CURLcode prepare(CURL*, void* sslContext, void* argument)
    {
        const auto& state = *static_cast<const Shared*>(argument);
        auto* context = static_cast<SSL_CTX*>(sslContext);
        const TlsPolicy::Material& material = *state->policy->m_material;
        SSL_CTX_set1_cert_store(context, material.store());
        SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION);
        SSL_CTX_set_ex_data(context, slot(), new Shared(state));
        SSL_CTX_set_cert_verify_callback(context, &Hooks::verify, state.get());
        SSL_CTX_set_msg_callback(context, &Hooks::noteVersion);
        return showIdentity(context, material) ? CURLE_OK : CURLE_SSL_CERTPROBLEM;
    }
};

CurlTrust::CurlTrust(std::shared_ptr<const TlsPolicy> policy, const QUrl& url, TimePoint now)
    : m_state(std::make_shared<State>())
{
    m_state->host = url.host();
    m_state->port = url.port(443);
    m_state->pinned = policy->trust().pins.contains(hostPortText(m_state->host, m_state->port));
    m_state->now = now;
    m_state->policy = std::move(policy);
}

CurlTrust::~CurlTrust() = default;

void CurlTrust::apply(CURL* handle) const
{
    static const bool isUsable = curlUsesOpenSsl();
    if (!isUsable) {
        m_state->verdict = TrustVerdict{TrustDecision::Broken,
                                        Text::tr("Certificates cannot be verified, because libcurl "
                                                 "on this computer does not use OpenSSL"),
                                        Text::tr("Install a libcurl that is built with OpenSSL")};
        curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, "http");
        return;
    }
    curl_easy_setopt(handle, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    curl_easy_setopt(handle, CURLOPT_SSL_VERIFYPEER, 1L);
    // No host name check for a pin: the user saw this certificate's names and accepted it.
    curl_easy_setopt(handle, CURLOPT_SSL_VERIFYHOST, m_state->pinned ? 0L : 2L);
    curl_easy_setopt(handle, CURLOPT_SSL_SESSIONID_CACHE, 0L);
    curl_easy_setopt(handle, CURLOPT_SSL_CTX_FUNCTION, &Hooks::prepare);
    curl_easy_setopt(handle, CURLOPT_SSL_CTX_DATA, &m_state);
    curl_easy_setopt(handle, CURLOPT_CAINFO, nullptr); // we set the authorities per context
    curl_easy_setopt(handle, CURLOPT_CAPATH, nullptr);
}

bool CurlTrust::hasRefused() const
{
    return m_state->verdict && m_state->verdict->decision != TrustDecision::Trusted;
}

QString CurlTrust::obsoleteVersion() const
{
    switch (m_state->serverVersion) {
    case SSL3_VERSION: return QStringLiteral("SSL 3.0");
    case TLS1_VERSION: return QStringLiteral("TLS 1.0");
    case TLS1_1_VERSION: return QStringLiteral("TLS 1.1");
    default: return {};
    }
}

Error CurlTrust::refusal(const QString& endpoint) const
{
    if (hasRefused()) {
        return trustError(*m_state->verdict, endpoint);
    }
    // The chain was valid, and the only other thing libcurl checks is the host name.
    return trustError(
        m_state->judged({QSslError(QSslError::HostNameMismatch, toQt(m_state->leaf.get()))}),
        endpoint);
}

} // namespace quorate::net
