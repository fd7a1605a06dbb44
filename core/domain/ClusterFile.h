// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/domain/Command.h"
#include "core/domain/Enums.h"

#include <QByteArray>
#include <QStringList>
#include <QUrl>

#include <optional>
#include <vector>

namespace quorate {

struct ClusterFileNode {
    NodeId id{};
    QString name{};
    QUrl address{};       ///< https://host:port, or ssh://[user@]host[:port]
    Variables settings{}; ///< given for this host alone, by id; they override the cluster's
    bool operator==(const ClusterFileNode&) const = default;
};

/// "host:port" for display. The port of an SSH host is shown only if it was given.
QString addressText(const QUrl& address);

/// Only in a practice cluster's file: its speed and its owner-readable credentials.
struct PracticeSettings {
    double speed = 1;          ///< 60 makes a vendor's 15 minutes 15 seconds
    QString credentialsFile{}; ///< absolute, resolved against the cluster file's folder; empty when
                               ///< there is none
    bool operator==(const PracticeSettings&) const = default;
};

/// How a cluster is reached: name, system, platform, node addresses, CA, publisher of its packages.
/// Never a secret.
struct ClusterFile {
    static constexpr int kNodesMax = 1000; ///< our own bound; voters are at most 7 (etcd)
    static constexpr qint64 kBytesMax = 1024 * 1024;

    QString name{};
    SystemKind system = SystemKind::Generic;
    QString platform{}; ///< one of platformNames
    Environment environment = Environment::Untagged;
    std::vector<ClusterFileNode> nodes{};
    QByteArray caPem{}; ///< empty: system roots
    QString publisherName{};
    QByteArray publisherCertificate{}; ///< PEM; who signs this cluster's packages; may be empty
    std::optional<PracticeSettings> practice{};
    Variables settings{}; ///< of its system definition, by id; only those that were given
    QString sshConfig{};  ///< replaces the user's; never taken from a file, since it runs commands
    QStringList excludedPackages{}; ///< patterns that no plan installs; see Exclusions.h
    /// Only in an exported file: the id that a new cluster gets, if it is free.
    ClusterId id{};
    bool operator==(const ClusterFile&) const = default;

    /// Validation error naming field and cure. `folder` resolves relative paths. Refuses fields
    /// that look like a secret (password, token, key) anywhere, and a credentials file outside a
    /// practice cluster.
    [[nodiscard]] static Result<ClusterFile> parse(const QByteArray& text, const QString& folder);
    [[nodiscard]] static Result<ClusterFile> read(const QString& path);
    /// Builds a cluster file with one node ("host", "host:9443", "https://host:9443") and no id.
    /// The node's cluster is discovered on connecting. Validation error "bad-address".
    [[nodiscard]] static Result<ClusterFile> ofAddress(const QString& address);
};

} // namespace quorate
