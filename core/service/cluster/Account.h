// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/domain/ClusterFile.h"
#include "core/service/Context.h"

namespace quorate::service {

/// Tells clusters on the same hosts apart: the system, or the unit if the system is "any service".
[[nodiscard]] inline QString clusterKindOf(const QString& system,
                                           const std::map<QString, QString>& settings)
{
    const auto unit = settings.find(QStringLiteral("unit"));
    if (system != u"service" || unit == settings.end()) {
        return system;
    }
    return unit->second.endsWith(u".service") ? unit->second
                                              : unit->second + QLatin1String(".service");
}

/// The credentials to sign in with. Without a password the operator must be asked; `reason` says
/// why it is missing, if known.
struct Account {
    QString user{};
    secret::SecretPtr password{};
    std::optional<Error> reason{};
    secret::SecretPtr etcd{}; ///< certificate and key for the cluster's etcd, sealed
    QByteArray trustMark{};   ///< the trust the password was entered under (trustMarkOf)
    bool isKept = false;      ///< the keychain has the password
};

/// Stable across restarts: derived from the cluster's system and its node addresses.
ClusterId clusterIdOf(const ClusterFile& file);
/// The keychain entry for a cluster's password.
QString secretKeyOf(const ClusterId& id);
/// The keychain entry for a cluster's etcd certificate and key.
QString etcdKeyOf(const ClusterId& id);

/// The file that a practice cluster writes for its owner: {"user": …, "password": …, "authority":
/// …, "publisher": …}. The last two are SHA-256 fingerprints of certificates.
struct PracticeCredentials {
    Account account{};
    std::vector<QByteArray> authors{}; ///< authority and publisher
};
/// Fails with Precondition "credentials-exposed" if anyone but the owner can read the file, and
/// with "credentials-foreign" if it does not name the authority of `file`. The author of a cluster
/// file must not be able to choose which local password is sent to their nodes.
[[nodiscard]] Result<PracticeCredentials> readPracticeCredentials(const ClusterFile& file);

/// Tries a practice cluster's credentials file, then the keychain. An empty `user` means the file's
/// user; a file for a different user is ignored. `trust` is the policy the password will be sent
/// under. Fails only for an exposed or damaged file; a missing password is not an error.
[[nodiscard]] Async<Account> findAccount(const Context& context, const ClusterId& id,
                                         const ClusterFile& file, const net::TrustPolicy& trust,
                                         QString user);

} // namespace quorate::service
