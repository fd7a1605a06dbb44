// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QCryptographicHash>
#include <QTemporaryFile>

namespace quorate {

enum class Readers {
    Owner, ///< for whatever may hold a secret or personal data
    Usual  ///< those of the file that it replaces, or else as the umask says
};

/// The one way to write a user's file. It gets its name when every byte is on the disk. Until then,
/// and after any failure, an earlier file of that name stays as it is. Devices, FIFOs and folders
/// are refused, because the file would replace them (even `/dev/null`, for all programs).
class NewFile {
public:
    /// Failures are Storage errors with this `code`.
    explicit NewFile(QString path, Readers readers = Readers::Owner,
                     const char* code = "cannot-write");
    virtual ~NewFile() = default;

    /// Shows early whether the file can be created. `append` and `commit` call it too.
    [[nodiscard]] Result<void> open();
    /// After a failure, `commit` fails too.
    [[nodiscard]] virtual Result<void> append(const QByteArray& bytes);
    [[nodiscard]] Result<void> commit();
    /// The same, but fails if the name is taken, even by another process at this moment.
    [[nodiscard]] Result<void> commitUnlessTaken();

    [[nodiscard]] const QString& path() const { return m_path; }
    [[nodiscard]] qint64 size() const { return m_size; }

private:
    [[nodiscard]] Result<void> complete();
    [[nodiscard]] Result<void> settle(bool isInPlace);
    [[nodiscard]] Result<void> failure(const Text& reason);

    QString m_path;
    QString m_target; ///< after following links
    Readers m_readers;
    const char* m_code;
    QTemporaryFile m_file;
    qint64 m_size = 0;
    std::optional<Error> m_error;
};

/// A NewFile whose checksum has to be compared before it is committed.
class DownloadedFile : public NewFile {
public:
    using NewFile::NewFile;

    [[nodiscard]] Result<void> append(const QByteArray& bytes) override
    {
        m_hash.addData(bytes);
        return NewFile::append(bytes);
    }
    [[nodiscard]] QByteArray sha256() const { return m_hash.result(); }

private:
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
};

/// Writes a whole NewFile.
[[nodiscard]] Result<void> saveFile(const QString& path, const QByteArray& bytes,
                                    Readers readers = Readers::Owner,
                                    const char* code = "cannot-write");

} // namespace quorate
