// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/Files.h"

#include "core/base/Json.h"
#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/os/Os.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <cstdio>
#include <openssl/evp.h>
#include <openssl/rand.h>

namespace quorate::sandbox {

namespace {

tl::unexpected<Error> systemError(const char* what, const QString& path)
{
    return fail(ErrorKind::Storage, QStringLiteral("file-system"),
                QStringLiteral("%1 %2: %3").arg(QLatin1String(what), path, qt_error_string()),
                QStringLiteral("Check the folder, its permissions and the free space"));
}

} // namespace

Result<void> writeDurably(const QString& path, const QByteArray& bytes, Access access)
{
    return saveFile(path, bytes, access == Access::OwnerOnly ? Readers::Owner : Readers::Usual,
                    "file-system");
}

Result<void> writeDurably(const QString& path, const QJsonObject& object, Access access)
{
    return writeDurably(path, QJsonDocument(object).toJson(QJsonDocument::Indented), access);
}

Result<QByteArray> readFile(const QString& path, qint64 bytesMax)
{
    return readPlainFile(path, bytesMax, "file-unreadable");
}

Result<QJsonObject> readObject(const QString& path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes) {
        return fail(bytes.error());
    }
    Result<QJsonObject> object = parseJsonObject(*bytes);
    if (!object) {
        return fail(object.error().withContext(path));
    }
    return object;
}

Result<void> makeFolder(const QString& path, Access access)
{
    if (!QDir().mkpath(path)) {
        return systemError("cannot make the folder", path);
    }
    if (access == Access::OwnerOnly && !os::makePrivate(path)) {
        return systemError("cannot protect the folder", path);
    }
    return {};
}

QString randomHex(int bytes)
{
    QByteArray buffer(bytes, '\0');
    if (RAND_bytes(reinterpret_cast<unsigned char*>(buffer.data()), bytes) != 1) {
        std::perror("quorate-sandbox: no random numbers");
        std::abort(); // nothing that follows could be trusted
    }
    return QString::fromLatin1(buffer.toHex());
}

QString sha256Hex(const QByteArray& bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

QByteArray passwordHash(const QByteArray& password, const QByteArray& salt)
{
    constexpr int kRounds = 10'000; // low, so a cluster starts in a second even under load
    QByteArray hash(32, '\0');
    PKCS5_PBKDF2_HMAC(password.constData(), static_cast<int>(password.size()),
                      reinterpret_cast<const unsigned char*>(salt.constData()),
                      static_cast<int>(salt.size()), kRounds, EVP_sha256(),
                      static_cast<int>(hash.size()), reinterpret_cast<unsigned char*>(hash.data()));
    return hash;
}

} // namespace quorate::sandbox
