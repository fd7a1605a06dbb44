// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/NewFile.h"

#include "core/base/MoveIntoPlace.h"
#include "core/base/PlainFile.h"
#include "core/base/Text.h"
#include "core/os/Os.h"

#include <QFileInfo>

namespace quorate {

NewFile::NewFile(QString path, Readers readers, const char* code)
    : m_path(std::move(path))
    , m_readers(readers)
    , m_code(code)
{}

Result<void> NewFile::failure(const Text& reason)
{
    m_error = makeError(ErrorKind::Storage, QString::fromLatin1(m_code),
                        Text::tr("Cannot write %1: %2").arg(m_path, reason),
                        Text::tr("Choose another location, or free some disk space"));
    return fail(*m_error);
}

Result<void> NewFile::open()
{
    if (m_error || m_file.isOpen()) {
        return m_error ? Result<void>(fail(*m_error)) : Result<void>();
    }
    if (const auto allowed = mayWrite(m_path, m_code); !allowed) {
        m_error = allowed.error();
        return fail(*m_error);
    }
    const QFileInfo earlier(m_path);
    if (earlier.exists() && !earlier.isWritable()) {
        return failure(Text::tr("the file is read-only"));
    }
    m_target =
        earlier.isSymLink() && !earlier.exists() ? earlier.symLinkTarget() : realPath(m_path);
    // Not after the target, whose name may leave no room for more.
    m_file.setFileTemplate(QFileInfo(m_target).path() + QLatin1String("/.quorate-XXXXXX.part"));
    return m_file.open() ? Result<void>() : failure(m_file.errorString());
}

Result<void> NewFile::append(const QByteArray& bytes)
{
    return open().and_then([&] {
        m_size += bytes.size();
        // After a short write, QFile only says "Unknown error".
        return m_file.write(bytes) == bytes.size() ? Result<void>() : failure(qt_error_string());
    });
}

Result<void> NewFile::complete()
{
    if (auto opened = open(); !opened) {
        return opened;
    }
    if (!m_file.flush()) {
        return failure(qt_error_string());
    }
    if (!os::syncFile(m_file.handle())) {
        return failure(Text::tr("the data cannot be flushed to disk"));
    }
    // Some file systems, such as FAT, have no permissions to set.
    if (m_readers == Readers::Owner) {
        static_cast<void>(os::makePrivate(m_file.fileName()));
    } else {
        m_file.setPermissions(QFileInfo::exists(m_target) ? QFile::permissions(m_target)
                                                          : os::usualFilePermissions());
    }
    return {};
}

Result<void> NewFile::settle(bool isInPlace)
{
    if (!isInPlace) {
        return failure(Text::tr("the finished file cannot be given this name"));
    }
    m_file.setAutoRemove(false);
    os::syncFolder(QFileInfo(m_target).path());
    return {};
}

Result<void> NewFile::commit()
{
    return complete().and_then([this] { return settle(moveIntoPlace(m_file, m_target)); });
}

Result<void> NewFile::commitUnlessTaken()
{
    return complete().and_then([this] { return settle(m_file.rename(m_target)); });
}

Result<void> saveFile(const QString& path, const QByteArray& bytes, Readers readers,
                      const char* code)
{
    NewFile file(path, readers, code);
    return file.append(bytes).and_then([&file] { return file.commit(); });
}

} // namespace quorate
