// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Handshake.h"

#include "core/base/Log.h"
#include "core/base/Owned.h"
#include "core/net/CurlProxy.h"
#include "core/net/TrustStore.h"

#include <QHostAddress>
#include <QTcpSocket>
#include <QTimer>

#include <openssl/err.h>
#include <openssl/ssl.h>

namespace quorate::net {
namespace {

/// Records that the server requested a client certificate, and supplies none.
int refuseCertificate(SSL* ssl, X509**, EVP_PKEY**)
{
    *static_cast<bool*>(SSL_get_app_data(ssl)) = true;
    return 0;
}

/// Allows old protocols and weak keys so that we can report them. No data follows the handshake.
SSL_CTX* openContext()
{
    static const Owned<SSL_CTX, SSL_CTX_free> context = [] {
        Owned<SSL_CTX, SSL_CTX_free> made(SSL_CTX_new(TLS_client_method()));
        SSL_CTX_set_security_level(made.get(), 0);
        SSL_CTX_set_min_proto_version(made.get(), TLS1_VERSION);
        SSL_CTX_set_cipher_list(made.get(), "DEFAULT:@SECLEVEL=0");
        SSL_CTX_set_options(made.get(), SSL_OP_LEGACY_SERVER_CONNECT);
        SSL_CTX_set_client_cert_cb(made.get(), refuseCertificate);
        return made;
    }();
    return context.get();
}

QList<QByteArray> certificatesOf(const SSL* ssl)
{
    QList<QByteArray> list;
    const STACK_OF(X509)* chain = SSL_get_peer_cert_chain(ssl);
    for (int at = 0; at < sk_X509_num(chain); ++at) {
        unsigned char* der = nullptr;
        const int size = i2d_X509(sk_X509_value(chain, at), &der);
        if (size > 0) {
            list.append(QByteArray(reinterpret_cast<const char*>(der), size));
            OPENSSL_free(der);
        }
    }
    return list;
}

/// "TLSv1.3" → "TLS 1.3". OpenSSL calls TLS 1.0 "TLSv1".
QString protocolOf(const SSL* ssl)
{
    const QString text = QString::fromLatin1(SSL_get_version(ssl));
    return text == QLatin1String("TLSv1")
               ? QStringLiteral("TLS 1.0")
               : QString(text).replace(QLatin1Char('v'), QLatin1Char(' '));
}

/// Lets the server use only one kind of key. PKCS#1 stays allowed for the signatures in an elliptic
/// chain: TLS 1.3 never signs a handshake with it, and before 1.3 the cipher suite decides.
void askFor(SSL* ssl, ServerKey key)
{
    if (key == ServerKey::Rsa) {
        SSL_set_cipher_list(ssl, "aRSA:!eNULL:@SECLEVEL=0");
        SSL_set1_sigalgs_list(ssl, "rsa_pss_rsae_sha256:rsa_pss_rsae_sha384:rsa_pss_rsae_sha512:"
                                   "rsa_pss_pss_sha256:RSA+SHA256:RSA+SHA384:RSA+SHA512:RSA+SHA1");
    } else if (key == ServerKey::Elliptic) {
        SSL_set_cipher_list(ssl, "aECDSA:!eNULL:@SECLEVEL=0");
        SSL_set1_sigalgs_list(ssl, "ECDSA+SHA256:ECDSA+SHA384:ECDSA+SHA512:ed25519:ed448:"
                                   "RSA+SHA256:RSA+SHA384:RSA+SHA512");
    }
}

bool hasRsaKey(const SSL* ssl)
{
    const X509* leaf = sk_X509_value(SSL_get_peer_cert_chain(ssl), 0);
    const EVP_PKEY* key = leaf != nullptr ? X509_get0_pubkey(leaf) : nullptr;
    return key != nullptr && (EVP_PKEY_is_a(key, "RSA") == 1 || EVP_PKEY_is_a(key, "RSA-PSS") == 1);
}

QByteArray stapleOf(SSL* ssl)
{
    unsigned char* der = nullptr;
    const long size = SSL_get_tlsext_status_ocsp_resp(ssl, &der);
    return size > 0 ? QByteArray(reinterpret_cast<const char*>(der), size) : QByteArray();
}

/// Deletes itself after delivering its result.
class Handshake final : public QObject {
public:
    Handshake(const TlsEndpoint& endpoint, const HandshakeOptions& options)
        : m_talk(endpoint.opening)
        , m_isOpen(endpoint.opening == Opening::None)
        , m_endpoint(hostPortText(endpoint.host, endpoint.port))
        , m_name(options.route.peerName.isEmpty() ? endpoint.host : options.route.peerName)
        , m_key(options.key)
    {
        if (m_name.endsWith(QLatin1Char('.'))) {
            m_name.chop(1); // RFC 6066 section 3
        }
        connect(&m_socket, &QTcpSocket::connected, this, &Handshake::onConnected);
        connect(&m_socket, &QTcpSocket::readyRead, this, &Handshake::onReceived);
        connect(&m_socket, &QTcpSocket::errorOccurred, this, &Handshake::onError);
        QTimer::singleShot(options.limit, this, [this] {
            finish(fail(ErrorKind::Timeout, QStringLiteral("connect-timeout"),
                        Text::tr("The TLS connection timed out"),
                        Text::tr("Check that the node is running and not overloaded")));
        });
        const QString target = options.address.isEmpty() ? endpoint.host : options.address;
        QUrl url;
        url.setScheme(QStringLiteral("https"));
        url.setHost(target);
        url.setPort(endpoint.port);
        ProxyChoice(options.route.proxy)
            .choose(url, this, [this, target, port = endpoint.port](const QNetworkProxy& proxy) {
                m_socket.setProxy(proxy);
                m_socket.connectToHost(target, static_cast<quint16>(port));
            });
    }

    Async<Served> future(std::stop_token stop)
    {
        m_onStop.emplace(std::move(stop), [this] {
            QMetaObject::invokeMethod(
                this, [this] { finish(fail(cancelledError())); }, Qt::QueuedConnection);
        });
        return m_out.future();
    }

private:
    void onConnected() { m_isOpen ? beginTls() : say(m_talk.first()); }

    void say(const QByteArray& bytes)
    {
        if (!bytes.isEmpty()) {
            m_socket.write(bytes);
        }
    }

    void onReceived()
    {
        const QByteArray received = m_socket.readAll();
        if (m_isOpen) {
            BIO_write(SSL_get_rbio(m_ssl.get()), received.constData(), int(received.size()));
            advance();
            return;
        }
        say(m_talk.take(received));
        if (m_talk.state() == OpeningTalk::State::Refused) {
            finish(fail(ErrorKind::Tls, QStringLiteral("tls-handshake-failed"), m_talk.refusal(),
                        Text::tr("Check the port, or enable TLS on the server")));
        } else if (m_talk.state() == OpeningTalk::State::Ready) {
            m_isOpen = true;
            beginTls();
        }
    }

    void beginTls()
    {
        m_ssl.reset(SSL_new(openContext()));
        SSL_set_bio(m_ssl.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
        SSL_set_app_data(m_ssl.get(), &m_asksForCertificate);
        if (QHostAddress(m_name).isNull()) {
            SSL_set_tlsext_host_name(m_ssl.get(), QUrl::toAce(m_name).constData());
        }
        SSL_set_tlsext_status_type(m_ssl.get(), TLSEXT_STATUSTYPE_ocsp);
        askFor(m_ssl.get(), m_key);
        SSL_set_connect_state(m_ssl.get());
        advance();
    }

    void advance()
    {
        const int done = SSL_do_handshake(m_ssl.get());
        const int why = SSL_get_error(m_ssl.get(), done);
        const unsigned long error = ERR_peek_error();
        ERR_clear_error();
        if (done == 1) {
            SSL_shutdown(m_ssl.get());
        }
        flush();
        if (done == 1) {
            m_socket.flush();
            finishWithChain();
        } else if (why != SSL_ERROR_WANT_READ && !finishWithChain()) {
            finish(refused(QString::fromLatin1(ERR_reason_error_string(error))));
        }
    }

    void flush()
    {
        BIO* out = SSL_get_wbio(m_ssl.get());
        QByteArray bytes(qsizetype(BIO_ctrl_pending(out)), Qt::Uninitialized);
        if (!bytes.isEmpty() && BIO_read(out, bytes.data(), int(bytes.size())) > 0) {
            m_socket.write(bytes);
        }
    }

    /// Works even if the server aborted the handshake, usually for lack of a client certificate.
    bool finishWithChain()
    {
        Served served;
        if (m_ssl) {
            served = {certificatesOf(m_ssl.get()), protocolOf(m_ssl.get()), m_asksForCertificate,
                      hasRsaKey(m_ssl.get()), stapleOf(m_ssl.get())};
        }
        if (served.certificates.isEmpty()) {
            return false;
        }
        finish(std::move(served));
        return true;
    }

    [[nodiscard]] static tl::unexpected<Error> refused(const QString& why)
    {
        return fail(ErrorKind::Tls, QStringLiteral("tls-handshake-failed"),
                    why.isEmpty()
                        ? Text::tr("The server closed the connection during the TLS handshake")
                        : Text::tr("The TLS handshake failed: %1").arg(why),
                    Text::tr("Check the address and the port"));
    }

    void onError(QAbstractSocket::SocketError error)
    {
        if (finishWithChain()) {
            return;
        }
        if (error == QAbstractSocket::RemoteHostClosedError && m_isOpen) {
            finish(refused({}));
            return;
        }
        finish(fail(ErrorKind::Transport, QStringLiteral("connection-failed"),
                    m_socket.errorString().left(200), Text::tr("Check the address and the port")));
    }

    void finish(Result<Served> result)
    {
        if (m_out.isResolved()) {
            return;
        }
        m_onStop.reset();
        if (!result) {
            result.error().endpoint = m_endpoint;
        }
        deleteLater();
        qCInfo(log::poll).noquote()
            << QStringLiteral("[%1] TLS handshake with %2")
                   .arg(result ? QStringLiteral("done") : result.error().code, m_endpoint);
        m_out.resolve(std::move(result));
    }

    OpeningTalk m_talk;
    bool m_isOpen; ///< ready to start TLS
    QString m_endpoint;
    QString m_name;
    ServerKey m_key;
    QTcpSocket m_socket;
    Owned<SSL, SSL_free> m_ssl;
    bool m_asksForCertificate = false;
    Resolver<Served> m_out;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace

Async<Served> shakeHands(TlsEndpoint endpoint, HandshakeOptions options, std::stop_token stop)
{
    return (new Handshake(endpoint, options))->future(std::move(stop));
}

} // namespace quorate::net
