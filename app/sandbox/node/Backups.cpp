// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Backups.h"

#include "app/sandbox/Files.h"

#include <QFile>
#include <QJsonDocument>

#include <memory>
#include <openssl/evp.h>
#include <openssl/rand.h>

namespace quorate::sandbox {

namespace {

constexpr int kKeySize = 32;
constexpr int kNonceSize = 12;
constexpr int kTagSize = 16;

struct FreeCipher {
    void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};

/// AES-256-GCM: returns nonce, ciphertext and tag. Empty if OpenSSL fails.
QByteArray seal(const QByteArray& plain, const QByteArray& key)
{
    QByteArray nonce(kNonceSize, '\0');
    RAND_bytes(reinterpret_cast<unsigned char*>(nonce.data()), kNonceSize);
    QByteArray sealed(plain.size(), '\0');
    QByteArray tag(kTagSize, '\0');
    const std::unique_ptr<EVP_CIPHER_CTX, FreeCipher> context(EVP_CIPHER_CTX_new());
    int size = 0;
    const bool good =
        EVP_EncryptInit_ex(context.get(), EVP_aes_256_gcm(), nullptr,
                           reinterpret_cast<const unsigned char*>(key.data()),
                           reinterpret_cast<const unsigned char*>(nonce.data()))
            == 1
        && EVP_EncryptUpdate(context.get(), reinterpret_cast<unsigned char*>(sealed.data()), &size,
                             reinterpret_cast<const unsigned char*>(plain.data()),
                             static_cast<int>(plain.size()))
               == 1
        && EVP_EncryptFinal_ex(context.get(),
                               reinterpret_cast<unsigned char*>(sealed.data()) + size, &size)
               == 1
        && EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_GET_TAG, kTagSize, tag.data()) == 1;
    return good ? nonce + sealed + tag : QByteArray();
}

} // namespace

std::vector<QJsonObject> Backups::list() const
{
    const std::lock_guard lock(m_host.mutex);
    return valuesOf(m_host.record.backups);
}

QString Backups::backupPath(const QString& id, const char* suffix) const
{
    const std::lock_guard lock(m_host.mutex);
    const bool known = m_host.record.backups.find(id) != m_host.record.backups.end();
    return known ? m_host.folder() + QStringLiteral("/backups/") + id + QLatin1String(suffix)
                 : QString();
}

void Backups::completeBackup(Operation& operation, TimePoint now)
{
    const QString id = QStringLiteral("backup-") + randomHex(6);
    QByteArray key(kKeySize, '\0');
    RAND_bytes(reinterpret_cast<unsigned char*>(key.data()), kKeySize);
    const QByteArray content =
        seal(QJsonDocument(m_host.record.toJson()).toJson(QJsonDocument::Compact), key);
    const QString base = m_host.folder() + QStringLiteral("/backups/") + id;
    const Result<void> made =
        makeFolder(m_host.folder() + QStringLiteral("/backups"), Access::OwnerOnly);
    const Result<void> kept =
        made ? writeDurably(base + QStringLiteral(".bin"), content, Access::OwnerOnly) : made;
    const Result<void> keyed =
        kept ? writeDurably(base + QStringLiteral(".key"), key, Access::OwnerOnly) : kept;
    if (!keyed || content.isEmpty() || m_host.faults.has(fault::kDiskFull)) {
        failOperation(operation, QStringLiteral("backup-failed"),
                      QStringLiteral("The backup could not be written"), now);
        return;
    }
    operation.result = id;
    m_host.record.backups[id] = QJsonObject{{QStringLiteral("id"), id},
                                            {QStringLiteral("createdAt"), toIso(now)},
                                            {QStringLiteral("version"), m_host.record.version},
                                            {QStringLiteral("sizeBytes"), content.size()},
                                            {QStringLiteral("sha256"), sha256Hex(content)}};
}

Result<void> Backups::removeBackup(const QString& id)
{
    const std::lock_guard lock(m_host.mutex);
    if (m_host.record.backups.erase(id) == 0) {
        return refuse(404, "backup-unknown", QStringLiteral("There is no backup %1").arg(id));
    }
    for (const char* suffix : {".bin", ".key"}) {
        QFile::remove(m_host.folder() + QStringLiteral("/backups/") + id + QLatin1String(suffix));
    }
    m_host.save();
    return {};
}

} // namespace quorate::sandbox
