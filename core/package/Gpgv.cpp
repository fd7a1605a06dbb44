// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/package/Gpgv.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/package/Inspect.h"

#include <QMap>
#include <QStandardPaths>

namespace quorate::package::detail {
namespace {

constexpr int kGpgvSilenceMsMax = 30'000;
constexpr int kPrimaryKeyField = 9; ///< of VALIDSIG (GnuPG's doc/DETAILS)
constexpr int kSignerCharsMax = 200;

/// Returns the arguments of gpgv's status lines, by keyword.
QMap<QByteArray, QByteArray> gpgvStatus(const QByteArray& output)
{
    QMap<QByteArray, QByteArray> status;
    for (const QByteArray& line : output.split('\n')) {
        const QByteArrayList words = line.trimmed().split(' ');
        if (words.size() > 1 && words.first() == "[GNUPG:]") {
            status[words[1]] = words.mid(2).join(' ');
        }
    }
    return status;
}

/// gpgv exits with 0 for an expired or revoked key, so its status lines decide.
Result<void> judgeGpgvStatus(const QMap<QByteArray, QByteArray>& status, const QString& path)
{
    const Text renew = Text::tr("Download the vendor's current key and signature");
    if (status.contains("BADSIG")) {
        return fail(ErrorKind::Validation, QStringLiteral("package-signature-broken"),
                    Text::tr("The signature %1 does not match its file").arg(path),
                    Text::tr("Download the file and its signature again"));
    }
    if (status.contains("REVKEYSIG")) {
        return fail(ErrorKind::Validation, QStringLiteral("package-signer-revoked"),
                    Text::tr("The key that created the signature %1 has been revoked").arg(path),
                    renew);
    }
    if (status.contains("EXPKEYSIG") || status.contains("EXPSIG")) {
        return fail(ErrorKind::Validation, QStringLiteral("package-signer-expired"),
                    Text::tr("The signature %1 or its key has expired").arg(path), renew);
    }
    if (status.contains("NO_PUBKEY")) {
        return fail(
            ErrorKind::Validation, QStringLiteral("package-signed-by-stranger"),
            Text::tr("The signature %1 was created with key %2, which is not in the keyring")
                .arg(path, QString::fromLatin1(status["NO_PUBKEY"])),
            renew);
    }
    return {};
}

} // namespace

QByteArray pgpKeysIn(const QByteArray& bytes)
{
    // The first byte of a public-key packet, in the old and the new format (RFC 9580, section 4.2).
    if (!bytes.isEmpty() && QByteArray("\x98\x99\x9a\xc6").contains(bytes.front())) {
        return bytes;
    }
    QByteArray keys;
    std::optional<QByteArray> block;
    for (const QByteArray& raw : bytes.split('\n')) {
        const QByteArray line = raw.trimmed();
        if (line.endsWith("-----BEGIN PGP PUBLIC KEY BLOCK-----")) {
            block.emplace();
        } else if (block && line.startsWith("-----END")) {
            keys += QByteArray::fromBase64(*block);
            block.reset();
        } else if (block && !line.contains(':')
                   && !line.startsWith('=')) { // a header, the checksum
            *block += line;
        }
    }
    return keys;
}

Gpgv::~Gpgv()
{
    m_process.kill();
    m_process.waitForFinished(kGpgvSilenceMsMax);
}

Result<void> Gpgv::start(const QByteArray& keys, const QString& signaturePath)
{
    m_signaturePath = signaturePath;
    if (!m_folder.isValid()) {
        return fail(ErrorKind::Storage, QStringLiteral("cannot-write"),
                    Text::tr("Cannot create a temporary folder: %1").arg(m_folder.errorString()));
    }
    auto copied = readPlainFile(signaturePath, kSignatureBytesMax, "package-unreadable")
                      .and_then([this](const QByteArray& bytes) {
                          return saveFile(m_folder.filePath(QStringLiteral("signature")), bytes);
                      })
                      .and_then([&] {
                          return saveFile(m_folder.filePath(QStringLiteral("keys.gpg")), keys);
                      });
    if (!copied) {
        return copied;
    }
    // Relative paths, because some builds of gpgv take a drive letter for a URL scheme.
    m_process.setWorkingDirectory(m_folder.path());
    m_process.setStandardErrorFile(QProcess::nullDevice());
    m_process.start(
        QStandardPaths::findExecutable(QStringLiteral("gpgv")),
        QStringLiteral("--homedir . --status-fd 1 --keyring ./keys.gpg signature -").split(u' '));
    if (!m_process.waitForStarted(kGpgvSilenceMsMax)) {
        return fail(ErrorKind::Precondition, QStringLiteral("gpgv-missing"),
                    Text::tr("The signature %1 cannot be verified because gpgv was not found")
                        .arg(signaturePath),
                    Text::tr("Install GnuPG, or verify the file by its SHA-256 instead"));
    }
    return {};
}

void Gpgv::add(const QByteArray& content)
{
    if (m_process.state() == QProcess::Running) {
        m_process.write(content);
    }
    while (m_process.state() == QProcess::Running && m_process.bytesToWrite() > 0) {
        if (!m_process.waitForBytesWritten(kGpgvSilenceMsMax)) {
            // It has stopped reading, usually because it has rejected the signature already.
            if (!m_process.waitForFinished(kGpgvSilenceMsMax)) {
                m_process.kill();
            }
        }
    }
}

Result<QString> Gpgv::finish()
{
    m_process.closeWriteChannel();
    m_process.waitForFinished(kGpgvSilenceMsMax);
    const auto status = gpgvStatus(m_process.readAllStandardOutput());
    if (auto judged = judgeGpgvStatus(status, m_signaturePath); !judged) {
        return fail(std::move(judged).error());
    }
    const bool hasSucceeded = m_process.state() == QProcess::NotRunning
                              && m_process.exitStatus() == QProcess::NormalExit
                              && m_process.exitCode() == 0;
    const QByteArray key = status["VALIDSIG"].split(' ').value(kPrimaryKeyField);
    if (!hasSucceeded || key.isEmpty() || !status.contains("GOODSIG")) {
        return fail(
            ErrorKind::Validation, QStringLiteral("package-signature-broken"),
            Text::tr("gpgv did not accept %1 as a detached PGP signature").arg(m_signaturePath),
            Text::tr("Download the file and its signature again"));
    }
    const QString name =
        QString::fromUtf8(status["GOODSIG"]).section(u' ', 1).left(kSignerCharsMax);
    return QStringLiteral("%1 (%2)").arg(name, QString::fromLatin1(key));
}

} // namespace quorate::package::detail
