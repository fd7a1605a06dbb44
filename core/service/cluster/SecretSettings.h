// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/secret/SecretStore.h"

namespace quorate::service {

struct Context;

/// Secret settings of a system definition, by id. Null removes the saved value.
using SecretSettings = std::map<QString, secret::SecretPtr>;

/// For PlatformRequest::findSecret: `typed`, or else what is saved for the cluster. That is
/// `known`, if the file has edited hosts.
[[nodiscard]] std::function<Async<secret::SecretPtr>(const QString& id)>
secretFinder(Context& context, const ClusterFile& file, const SecretSettings& typed = {},
             const std::optional<ClusterId>& known = {});

/// The secrets apply at once. Without a keychain, they last until the program exits.
[[nodiscard]] Async<bool> saveSecrets(Context& context, const ClusterId& cluster,
                                      const SecretSettings& secrets, QObject* owner);

} // namespace quorate::service
