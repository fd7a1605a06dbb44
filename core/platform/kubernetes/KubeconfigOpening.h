// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"

#include <set>

namespace quorate::platform::kubernetes {

/// The input for connecting with a kubeconfig context.
struct KubeconfigRequest {
    ClusterFile file{};
    QString user{};
    std::shared_ptr<Secret> sealed{}; ///< see KubeSeal.h
    TextList warnings{};              ///< whole sentences, for the person who connects
    /// The command line of a credential plug-in that needs approval first. Empty if there is no
    /// plug-in or it is already in `approved`.
    QString pluginCommand{};
    QByteArray pluginKey{};
    /// Files next to the kubeconfig that may only be read with the user's approval. If there are
    /// any, no other field is set. To approve a file, add its path to `approved`.
    QStringList localFiles{};
};
/// Empty `files`: the defaults (KUBECONFIG, ~/.kube/config). Empty `context`: the current one.
/// `approved`: keys of plug-ins that may run and paths of files that may be read. A kubeconfig
/// other than the defaults is untrusted. If it names a file in another folder, it is rejected with
/// Precondition error "file-elsewhere". Other errors: those of Kubeconfig.
[[nodiscard]] Result<KubeconfigRequest> readKubeconfig(const QStringList& files,
                                                       const QString& context,
                                                       const std::set<QByteArray>& approved);

/// The part of the registration that opens kubeconfigs.
void describeAccess(Registration& registration);

} // namespace quorate::platform::kubernetes
