// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/Upload.h"

#include "core/base/PlainFile.h"

#include <QFileInfo>
#include <QUuid>

namespace quorate::platform::nodeadmin {
namespace {

constexpr Millis kVerifyLimit = Seconds(600); ///< the node verifies the file after the last piece

QByteArray uploadMetadata(const Package& package)
{
    return "filename " + QFileInfo(package.path).fileName().toUtf8().toBase64() + ",sha256 "
           + package.sha256.toHex().toBase64() + ",signature " + package.signature.toBase64();
}

/// Kept alive by the callback of its pending request or delay.
class PackageUpload final : public std::enable_shared_from_this<PackageUpload> {
public:
    PackageUpload(NodeClientPtr node, Package package, UploadOptions options, std::stop_token stop)
        : m_node(std::move(node))
        , m_package(std::move(package))
        , m_options(std::move(options))
        , m_stop(std::move(stop))
        , m_file(m_package.path)
        , m_url(m_options.resumeUrl)
    {}

    [[nodiscard]] Async<PackageId> start()
    {
        if (const auto opened = openPlainFile(m_file, "package-not-readable"); !opened) {
            return ready<PackageId>(fail(opened.error()));
        }
        if (m_file.size() != m_package.sizeBytes) {
            return ready<PackageId>(fail(
                ErrorKind::Validation, QStringLiteral("package-changed"),
                Text::tr("%1 has changed since it was verified: its size is %2 bytes instead of %3")
                    .arg(m_package.path)
                    .arg(m_file.size())
                    .arg(m_package.sizeBytes),
                Text::tr("Choose the package again")));
        }
        keepTrying();
        return m_out.future();
    }

private:
    void keepTrying()
    {
        const auto self = shared_from_this();
        const auto attempt = [self] { return self->attempt(); };
        detail::onAnswer<void>(retry(m_options.retry, attempt, m_stop),
                               [self](const Result<void>& ended) {
                                   if (ended && !self->m_stored) {
                                       self->keepTrying();
                                       return;
                                   }
                                   self->m_out.resolve(ended.map([&] { return *self->m_stored; }));
                               });
    }

    /// Sends until the first error. Progress counts as success, so it resets the attempts.
    [[nodiscard]] Async<void> attempt()
    {
        const Resolver<void> ended;
        m_offset.reset();
        m_hasAdvanced = false;
        sendNext(ended);
        return ended.future();
    }

    void sendNext(const Resolver<void>& ended)
    {
        const auto self = shared_from_this();
        auto taken = andThen(send(), [self](const net::HttpResponse& answer) {
            const auto read =
                self->m_url.isEmpty() ? self->takeLocation(answer) : self->takeOffset(answer);
            return read.map_error(
                [&](const Error& error) { return error.withContext(self->m_node->label()); });
        });
        detail::onAnswer<void>(std::move(taken), [self, ended](const Result<void>& result) {
            if (!result) {
                ended.resolve(self->afterError(result.error()));
            } else if (self->m_stored) {
                ended.resolve({});
            } else {
                self->sendNext(ended);
            }
        });
    }

    [[nodiscard]] Async<net::HttpResponse> send()
    {
        net::HttpRequest request = m_node->request("POST", QStringLiteral("/packages/uploads"));
        request.headers = {{"Tus-Resumable", "1.0.0"}};
        if (m_url.isEmpty()) {
            request.headers.append({"Upload-Length", QByteArray::number(m_package.sizeBytes)});
            request.headers.append({"Upload-Metadata", uploadMetadata(m_package)});
            request.idempotencyKey = m_creationKey;
            return m_node->send(std::move(request), m_stop);
        }
        request.url = m_url;
        if (!m_offset) {
            request.method = "HEAD";
            return m_node->send(std::move(request), m_stop);
        }
        return sendPiece(std::move(request), *m_offset);
    }

    /// The piece is empty if the connection broke after the last byte, before the node verified.
    [[nodiscard]] Async<net::HttpResponse> sendPiece(net::HttpRequest request, qint64 offset)
    {
        const qint64 size = std::min(m_options.pieceBytes, m_package.sizeBytes - offset);
        request.body = m_file.seek(offset) ? m_file.read(size) : QByteArray();
        if (request.body.size() != size) {
            return ready<net::HttpResponse>(
                fail(ErrorKind::Storage, QStringLiteral("package-not-readable"),
                     Text::tr("The package file can no longer be read completely"),
                     Text::tr("Choose the package again")));
        }
        const bool isLast = offset + size == m_package.sizeBytes;
        request.method = "PATCH";
        request.headers.append({"Upload-Offset", QByteArray::number(offset)});
        request.contentType = "application/offset+octet-stream";
        if (size == 0) { // tus wants the type even without a body
            request.headers.append({"Content-Type", request.contentType});
        }
        request.limits.total = isLast ? kVerifyLimit : m_options.pieceLimit;
        request.isPoll = !isLast; // one line in the log for the whole file
        return m_node->send(std::move(request), m_stop);
    }

    [[nodiscard]] Result<void> takeLocation(const net::HttpResponse& answer)
    {
        const QUrl own = m_node->url(QStringLiteral("/packages/uploads"));
        const QUrl location(QString::fromLatin1(answer.header("Location")));
        const QUrl url = own.resolved(location);
        // The node's token is sent there.
        if (location.isEmpty() || url.scheme() != own.scheme() || url.host() != own.host()
            || url.port(443) != own.port()) {
            return fail(ErrorKind::Protocol, QStringLiteral("foreign-location"),
                        Text::tr("The server created an upload but did not return a "
                                 "location on the same server"));
        }
        m_url = url;
        return {};
    }

    [[nodiscard]] Result<void> takeOffset(const net::HttpResponse& answer)
    {
        bool isNumber = false;
        const qint64 offset = answer.header("Upload-Offset").toLongLong(&isNumber);
        if (!isNumber || offset < 0 || offset > m_package.sizeBytes) {
            return fail(ErrorKind::Protocol, QStringLiteral("bad-offset"),
                        Text::tr("The server did not return a valid Upload-Offset"));
        }
        const std::optional<qint64> sentFrom = std::exchange(m_offset, offset);
        const QString id = QString::fromLatin1(answer.header("Quorate-Package").left(200));
        if (offset == m_package.sizeBytes && (sentFrom || !id.isEmpty())) {
            m_stored = id.isEmpty() ? m_package.id() : PackageId{id};
        } else if (sentFrom && offset <= *sentFrom) {
            return fail(ErrorKind::Transport, QStringLiteral("connection-cut"),
                        Text::tr("The server accepted only part of the data"));
        }
        m_hasAdvanced = m_hasAdvanced || offset > m_furthest;
        m_furthest = std::max(m_furthest, offset);
        if (m_options.onOffset) {
            m_options.onOffset(offset);
        }
        return {};
    }

    [[nodiscard]] Result<void> afterError(Error error)
    {
        if (error.kind == ErrorKind::NotFound && !m_options.resumeUrl.isEmpty()) {
            m_options.resumeUrl.clear(); // the node has discarded it, so create another
            m_url.clear();
            m_furthest = 0;
            return {};
        }
        // libcurl repeats a piece by itself if a reused connection breaks.
        error.retryable = error.retryable || error.code == QLatin1String("offset-mismatch");
        if (error.retryable && m_hasAdvanced) {
            return {};
        }
        return fail(std::move(error));
    }

    NodeClientPtr m_node;
    Package m_package;
    UploadOptions m_options;
    std::stop_token m_stop;
    QFile m_file;
    QUrl m_url;
    QString m_creationKey = QUuid::createUuid().toString(QUuid::WithoutBraces);
    std::optional<qint64> m_offset; ///< nullopt: the node must be asked
    qint64 m_furthest = 0;
    bool m_hasAdvanced = false; ///< in this attempt
    std::optional<PackageId> m_stored;
    Resolver<PackageId> m_out;
};

} // namespace

Async<PackageId> uploadPackage(NodeClientPtr node, Package package, UploadOptions options,
                               std::stop_token stop)
{
    return std::make_shared<PackageUpload>(std::move(node), std::move(package), std::move(options),
                                           std::move(stop))
        ->start();
}

} // namespace quorate::platform::nodeadmin
