// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/product/Properties.h"

/// A definition's `properties`. They belong to the whole cluster, so any one node can be asked.
namespace quorate::platform::described {

[[nodiscard]] Async<product::PropertySet> readProperties(Hosts& hosts, const QString& service);

/// Makes the changes one by one, and reads them back. Conflict "changed-meanwhile" if one of these
/// properties has neither its old nor its new value.
[[nodiscard]] Async<product::PropertySet>
writeProperties(Hosts& hosts, const QString& service,
                const std::vector<product::PropertyChange>& changes);

} // namespace quorate::platform::described
