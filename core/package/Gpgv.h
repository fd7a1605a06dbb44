// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QProcess>
#include <QTemporaryDir>

namespace quorate::package::detail {

/// Returns the binary form of armored or binary PGP public keys, or nothing if `bytes` are neither.
[[nodiscard]] QByteArray pgpKeysIn(const QByteArray& bytes);

/// Checks one detached PGP signature with gpgv. The content is piped in, so the bytes that were
/// verified are the bytes that the caller hashed. Blocking.
class Gpgv {
public:
    Gpgv() = default;
    ~Gpgv();
    Q_DISABLE_COPY_MOVE(Gpgv)

    [[nodiscard]] Result<void> start(const QByteArray& keys, const QString& signaturePath);
    void add(const QByteArray& content);
    /// Returns the signer's name and the fingerprint of the primary key.
    [[nodiscard]] Result<QString> finish();

private:
    QString m_signaturePath;
    QTemporaryDir m_folder;
    QProcess m_process;
};

} // namespace quorate::package::detail
