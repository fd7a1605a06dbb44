// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/Kubernetes.h"

namespace quorate::platform::kubernetes {

/// What an operator provides for etcd, as PEM: a client certificate, its key, and the authority of
/// etcd's servers.
struct EtcdPems {
    SecretPtr certificate;
    SecretPtr key;
    SecretPtr authority;
};

/// Reads the three files, each at most KubeconfigLimits::kMaterialBytesMax long. Validation error
/// "etcd-file" names the file.
[[nodiscard]] Result<EtcdPems> readEtcdPems(const QString& certificate, const QString& key,
                                            const QString& authority);
/// Checks that certificate and key match and that there is an authority. Errors: those of
/// readClientIdentity, and "bad-etcd-authority".
[[nodiscard]] Result<EtcdAccess> etcdAccess(const EtcdPems& pems);

/// Packs all three into one secret for the keychain.
[[nodiscard]] Secret sealEtcd(const EtcdPems& pems);
/// The inverse of sealEtcd, with the checks of etcdAccess. Validation error "bad-etcd-seal".
[[nodiscard]] Result<EtcdAccess> openEtcd(const Secret& sealed);

} // namespace quorate::platform::kubernetes
