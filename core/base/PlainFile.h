// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QFile>

namespace quorate {

/// Opens a file for reading. Use it for every path that comes from a user or another file. Rejects
/// FIFOs, devices, sockets and folders, which could block forever. Fails with Storage error `code`.
[[nodiscard]] Result<void> openPlainFile(QFile& file, const char* code = "cannot-read",
                                         QIODevice::OpenMode how = {});
/// Fails with Precondition error `code` if the file grants one of the `forbidden` permissions.
[[nodiscard]] Result<void> requirePrivate(const QFile& file, const char* code,
                                          QFile::Permissions forbidden = QFile::ReadGroup
                                                                         | QFile::ReadOther);
/// Reads the whole file. Validation error "file-too-large" if it exceeds `bytesMax`. Leaves no
/// other copy of the bytes in memory.
[[nodiscard]] Result<QByteArray> readPlainFile(const QString& path, qint64 bytesMax,
                                               const char* code = "cannot-read");
/// Checks that `path` is a regular file or does not exist.
[[nodiscard]] Result<void> mayWrite(const QString& path, const char* code = "cannot-write");
/// For file names that the user did not choose: checks that the file does not exist or holds
/// exactly these bytes. Otherwise Conflict error "file-taken".
[[nodiscard]] Result<void> mayTakeName(const QString& path, const QByteArray& bytes);
/// The canonical path, even if the file does not exist yet.
[[nodiscard]] QString realPath(const QString& path);
/// Whether `path` is directly inside `folder` after following links. It need not exist yet.
bool liesIn(const QString& folder, const QString& path);

} // namespace quorate
