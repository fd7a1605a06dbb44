// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PlainFile.h"

#include "core/base/Secret.h"
#include "core/base/Text.h"
#include "core/os/Os.h"

#include <QDir>
#include <QFileInfo>

namespace quorate {
namespace {

Error unreadable(const QFile& file, const char* code, const Text& reason)
{
    return makeError(ErrorKind::Storage, QString::fromLatin1(code),
                     Text::tr("Cannot read %1: %2").arg(file.fileName(), reason),
                     Text::tr("Check the path and the file's permissions"));
}

Error unwritten(const QString& path, const char* code, const Text& reason)
{
    return makeError(ErrorKind::Storage, QString::fromLatin1(code),
                     Text::tr("Cannot write %1: %2").arg(path, reason),
                     Text::tr("Choose another location, or free some disk space"));
}

} // namespace

Result<void> openPlainFile(QFile& file, const char* code, QIODevice::OpenMode how)
{
    const QFileInfo info(file.fileName());
    if (info.exists() && !info.isFile()) {
        return fail(unreadable(file, code, Text::tr("it is not a regular file")));
    }
    if (!file.open(QIODevice::ReadOnly | how)) {
        return fail(unreadable(file, code, file.errorString()));
    }
    return {};
}

Result<void> requirePrivate(const QFile& file, const char* code, QFile::Permissions forbidden)
{
    if (!os::permissionsOf(file).testAnyFlags(forbidden)) {
        return {};
    }
    return fail(ErrorKind::Precondition, QString::fromLatin1(code),
                Text::tr("Other users can access %1").arg(file.fileName()),
                os::family() == os::Family::Windows
                    ? Text::tr("Move the file into your user folder, and remove the access "
                               "of Everyone and Users on the Security tab of its properties")
                    : Text::tr("Make the file private with chmod 600"));
}

Result<QByteArray> readPlainFile(const QString& path, qint64 bytesMax, const char* code)
{
    QFile file(path);
    if (auto opened = openPlainFile(file, code, QIODevice::Unbuffered); !opened) {
        return fail(std::move(opened).error());
    }
    const qint64 size = file.size();
    if (size > bytesMax) {
        return fail(ErrorKind::Validation, QStringLiteral("file-too-large"),
                    Text::tr("%1 is larger than %2").arg(path, toLimitText(bytesMax)),
                    Text::tr("Check that you chose the right file"));
    }
    QByteArray bytes = file.read(size);
    if (file.error() != QFileDevice::NoError) {
        return fail(unreadable(file, code, file.errorString()));
    }
    return bytes;
}

Result<void> mayWrite(const QString& path, const char* code)
{
    const QFileInfo info(path);
    if (info.exists() && !info.isFile()) {
        return fail(unwritten(path, code, Text::tr("the path exists and is not a regular file")));
    }
    return {};
}

Result<void> mayTakeName(const QString& path, const QByteArray& bytes)
{
    if (!QFileInfo::exists(path)) {
        return {};
    }
    auto held = readPlainFile(path, bytes.size());
    const bool isSame = held && *held == bytes;
    if (held) {
        wipeBytes(*held); // it may be a key
    }
    return isSame ? Result<void>()
                  : fail(ErrorKind::Conflict, QStringLiteral("file-taken"),
                         Text::tr("%1 already exists with different contents").arg(path),
                         Text::tr("Choose another location, or move the existing file first"));
}

QString realPath(const QString& path)
{
    const QFileInfo info(path);
    const QString folder = QFileInfo(info.absolutePath()).canonicalFilePath();
    return info.exists()      ? info.canonicalFilePath()
           : folder.isEmpty() ? info.absoluteFilePath() // no such folder, so not writable
                              : QDir(folder).filePath(info.fileName());
}

bool liesIn(const QString& folder, const QString& path)
{
    const QFileInfo info(path);
    const QString real = info.exists() || info.isSymLink()
                             ? QFileInfo(info.canonicalFilePath()).path()
                             : QFileInfo(info.absolutePath()).canonicalFilePath();
    return real == QFileInfo(folder).canonicalFilePath();
}

} // namespace quorate
