// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"
#include "core/platform/kubernetes/config/Kubeconfig.h"

#include <set>

namespace quorate::platform::kubernetes {

struct SealedContext {
    ResolvedContext context;
    std::set<QByteArray> approved; ///< ExecCommand::key of the plug-ins that the user approved
};

/// Writes one context as a standalone JSON kubeconfig, which the keychain stores for a connected
/// cluster. Certificate, key, token and password are embedded. A token file or plug-in is only
/// referenced, because its result changes. Errors: those of Material::bytes.
[[nodiscard]] Result<Secret> sealContext(const SealedContext& sealed);
/// The inverse of sealContext. Errors: those of Kubeconfig::parse and Kubeconfig::resolve.
[[nodiscard]] Result<SealedContext> openSealed(const Secret& sealed);

} // namespace quorate::platform::kubernetes
