// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/package/PackageFile.h"

#include "core/base/PlainFile.h"
#include "core/package/Inspect.h"
#include "core/package/Manifest.h"

#include <QDateTime>
#include <QFileInfo>

#include <openssl/crypto.h>

namespace quorate::package {
namespace {

constexpr qint64 kChunkBytes = 1024 * 1024;
constexpr char kUnreadable[] = "package-unreadable";

Error unreadable(const Text& message)
{
    return makeError(ErrorKind::Storage, QString::fromLatin1(kUnreadable), message,
                     Text::tr("Check that the file exists, that you have permission to read it, "
                              "and that its disk is connected"));
}

Error stopped()
{
    return makeError(ErrorKind::Cancelled, QStringLiteral("cancelled"),
                     Text::tr("Reading the package was cancelled"));
}

Result<QByteArray> readSignature(const QString& path)
{
    const QString beside = path + QStringLiteral(".p7s");
    if (!QFileInfo::exists(beside)) {
        return fail(ErrorKind::Validation, QStringLiteral("package-unsigned"),
                    Text::tr("The package has no signature: %1 is missing").arg(beside),
                    Text::tr("Put the publisher's .p7s file in the same folder as the package"));
    }
    return readPlainFile(beside, detail::kSignatureBytesMax, kUnreadable);
}

Result<void> checkLength(const detail::Head& head, qint64 bytes)
{
    if (!head.fileBytes || *head.fileBytes == bytes) {
        return {};
    }
    if (bytes < *head.fileBytes) {
        return fail(ErrorKind::Validation, QStringLiteral("package-truncated"),
                    Text::tr("The package file is incomplete: it has %1 of %2 bytes")
                        .arg(bytes)
                        .arg(*head.fileBytes),
                    Text::tr("Download the file again"));
    }
    return fail(
        ErrorKind::Validation, QStringLiteral("package-manifest"),
        Text::tr("The package manifest is invalid: the file is %n bytes longer than "
                 "payloadSizeBytes allows",
                 "The package manifest is invalid: the file is %n byte longer than "
                 "payloadSizeBytes allows",
                 bytes - *head.fileBytes),
        Text::tr("Download the package again. If the problem persists, contact its publisher"));
}

} // namespace

namespace detail {

/// Reads a device to its end once: every chunk is digested, and the first bytes are kept.
class OnePass {
public:
    OnePass(QIODevice& device, qint64 sizeBytes, const Progress& progress,
            const std::stop_token& stop)
        : m_device(device)
        , m_sizeBytes(sizeBytes)
        , m_progress(progress)
        , m_stop(stop)
    {}

    /// Adds a second digest if the signature does not use SHA-256, which identifies packages.
    void digestAlsoWith(DigestKind kind)
    {
        if (kind != DigestKind::Sha256) {
            m_other.emplace(kind);
        }
    }
    void passChunksTo(ChunkSink sink) { m_sink = std::move(sink); }
    /// Reads the next chunk. Returns false at the end or on error.
    bool next()
    {
        if (m_stop.stop_requested()) {
            m_error = stopped();
            return false;
        }
        const QByteArray chunk = m_device.read(kChunkBytes);
        if (chunk.isEmpty()) {
            if (!m_device.atEnd()) {
                m_error = unreadable(
                    Text::tr("The package cannot be read: %1").arg(m_device.errorString()));
            }
            return false;
        }
        m_sha256.add(chunk);
        if (m_other) {
            m_other->add(chunk);
        }
        if (m_sink) {
            m_sink(chunk);
        }
        m_bytes += chunk.size();
        if (m_head.size() < kHeadBytesMax) {
            m_head += chunk.left(kHeadBytesMax - m_head.size());
        }
        if (m_progress) {
            m_progress(m_bytes, m_sizeBytes);
        }
        return true;
    }
    /// Reads the rest. Returns false on error.
    bool toEnd()
    {
        while (next()) {
        }
        return !m_error;
    }

    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] const QByteArray& head() const { return m_head; }
    [[nodiscard]] qint64 bytes() const { return m_bytes; }
    [[nodiscard]] QByteArray sha256() const { return m_sha256.result(); }
    /// The digest requested with digestAlsoWith, otherwise SHA-256.
    [[nodiscard]] QByteArray signedDigest() const
    {
        return m_other ? m_other->result() : m_sha256.result();
    }

private:
    QIODevice& m_device;
    qint64 m_sizeBytes;
    const Progress& m_progress;
    const std::stop_token& m_stop;
    Digest m_sha256{DigestKind::Sha256};
    std::optional<Digest> m_other;
    ChunkSink m_sink;
    QByteArray m_head;
    qint64 m_bytes = 0;
    std::optional<Error> m_error;
};

Result<Package> inspectDevice(QIODevice& device, const Inputs& inputs, const Progress& progress,
                              const std::stop_token& stop)
{
    OnePass pass(device, inputs.sizeBytes, progress, stop);
    const auto signature = Signature::parse(inputs.signature);
    if (signature) {
        pass.digestAlsoWith(signature->digest());
    }
    // Check the header first, in the same pass. This stops early if the file is not a package or
    // its signer is untrusted.
    pass.next();
    if (pass.error()) {
        return fail(*pass.error());
    }
    const auto head = parseHead(pass.head());
    if (!head) {
        return fail(head.error());
    }
    if (const auto length = checkLength(*head, inputs.sizeBytes);
        !length && length.error().code == QLatin1String("package-truncated")) {
        return fail(length.error());
    }
    if (!signature) {
        return fail(signature.error());
    }
    if (const auto made = signature->verifyAttributes(); !made) {
        return fail(made.error());
    }
    if (const auto trusted = signature->verifySigner(inputs.trust, inputs.now); !trusted) {
        return fail(trusted.error());
    }
    if (!pass.toEnd()) {
        return fail(*pass.error());
    }
    if (const auto verified = signature->verifyContent(pass.signedDigest()); !verified) {
        return fail(verified.error());
    }
    if (!head->manifest) {
        return fail(head->manifest.error());
    }
    if (const auto length = checkLength(*head, pass.bytes()); !length) {
        return fail(length.error());
    }
    Package package;
    package.manifest = *head->manifest;
    package.sizeBytes = pass.bytes();
    package.sha256 = pass.sha256();
    package.signedBy = signature->signer();
    package.signature = inputs.signature;
    return package;
}

} // namespace detail

/// Frees OpenSSL's thread-local state. OpenSSL would do so at thread exit, but the program may
/// already be shutting down by then.
struct OpensslThread {
    OpensslThread() = default;
    ~OpensslThread() { OPENSSL_thread_stop(); }
    OpensslThread(const OpensslThread&) = delete;
    OpensslThread& operator=(const OpensslThread&) = delete;
};

Result<Package> inspectPackage(const QString& path, const PublisherTrust& trust, const Clock& clock,
                               const std::function<void(qint64, qint64)>& progress,
                               std::stop_token stop)
{
    const OpensslThread openssl;
    QFile file(path);
    if (auto opened = openPlainFile(file, kUnreadable, QIODevice::Unbuffered); !opened) {
        return fail(std::move(opened).error());
    }
    auto signature = readSignature(path);
    if (!signature) {
        return fail(signature.error());
    }
    const detail::Inputs inputs{file.size(), std::move(*signature), trust, clock.now()};
    auto package = detail::inspectDevice(file, inputs, progress, stop);
    if (package) {
        package->path = path;
    }
    return package;
}

Result<QByteArray> detail::hashFile(const QString& path, const ChunkSink& sink,
                                    const Progress& progress, const std::stop_token& stop)
{
    QFile file(path);
    if (auto opened = openPlainFile(file, kUnreadable, QIODevice::Unbuffered); !opened) {
        return fail(std::move(opened).error());
    }
    detail::OnePass pass(file, file.size(), progress, stop);
    pass.passChunksTo(sink);
    if (!pass.toEnd()) {
        return fail(*pass.error());
    }
    return pass.sha256();
}

} // namespace quorate::package
