// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/net/TrustStore.h"
#include "core/secret/SecretStore.h"
#include "core/store/Store.h"

namespace quorate::service {

/// Identifies what a cluster's nodes are verified against: its authorities and the nodes' pins. A
/// password entered under one mark is never sent under another.
QByteArray trustMarkOf(const net::TrustPolicy& trust, const ClusterFile& file);

/// Encodes a password for the keychain, together with the mark it was entered under.
Secret sealPassword(const QByteArray& mark, const Secret& password);
struct KeptPassword {
    QByteArray mark{}; ///< empty: saved by a version without marks
    secret::SecretPtr password{};
};
KeptPassword openPassword(const secret::SecretPtr& kept);

/// The result of a keychain write, or Storage "keychain-slow" after 2 s, so that a signed-in user
/// need not wait for the keychain to be unlocked. The write may still succeed later.
[[nodiscard]] Async<bool> keptInTime(Async<bool> written, QObject* context);

/// Passwords without a mark are bound to the trust their clusters had when a version with marks
/// first opened this store. Records that trust, once.
[[nodiscard]] Result<void> markOldPasswords(store::Store& store,
                                            const std::vector<store::ClusterProfile>& profiles);
/// The mark recorded by markOldPasswords; empty if there is none for this cluster.
QByteArray oldPasswordMark(store::Store& store, const ClusterId& id);

} // namespace quorate::service
