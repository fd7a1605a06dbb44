// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"

#include <QMap>

namespace quorate::service {

/// Reads the Host blocks of an SSH configuration, because ssh cannot look up an alias by its
/// address. Match blocks are ignored. The results are only proposals.
class SshAliases final {
public:
    /// An empty path is the user's own configuration. Files that cannot be read are skipped.
    explicit SshAliases(const QString& path);

    /// How to reach `address` in the way that `origin` is reached: by its alias if it has one, and
    /// with the same user and port.
    [[nodiscard]] QString hostLike(const ClusterFileNode& origin, const QString& address) const;
    /// The name or address behind an alias, in lower case.
    [[nodiscard]] QString hostName(const QString& alias) const;

private:
    struct Line {
        QStringList patterns; ///< of its block
        QString value;
    };

    void read(const QString& path, QStringList patterns);
    [[nodiscard]] QString valueFor(const QString& host, const char* keyword) const;
    [[nodiscard]] QString aliasOf(const QString& address, const QString& origin) const;

    QMap<QString, std::vector<Line>> m_lines; ///< by lower-case keyword
    QStringList m_aliases;
    QStringList m_files;
};

} // namespace quorate::service
