// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QCryptographicHash>
#include <QFile>

namespace quorate::platform::described {

/// A download that only its owner can read. It gets its name on `commit`, and is deleted otherwise.
class PartFile {
public:
    explicit PartFile(const QString& path);
    PartFile(const PartFile&) = delete;
    PartFile& operator=(const PartFile&) = delete;
    ~PartFile();

    [[nodiscard]] Result<void> append(const QByteArray& bytes);
    /// Decodes the text first. It may be cut anywhere, and wrapped in lines or quotes.
    [[nodiscard]] Result<void> appendBase64(const QByteArray& text);
    [[nodiscard]] Result<void> commit();
    [[nodiscard]] const QString& path() const { return m_path; }
    [[nodiscard]] qint64 size() const { return m_size; }
    [[nodiscard]] QString sha256() const { return QString::fromLatin1(m_hash.result().toHex()); }

private:
    [[nodiscard]] Error unwritable() const;

    QString m_path;
    QFile m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    QByteArray m_undecoded; ///< less than one group of four
    qint64 m_size = 0;
    bool m_isCommitted = false;
};

} // namespace quorate::platform::described
