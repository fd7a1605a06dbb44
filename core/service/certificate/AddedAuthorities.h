// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Certificate.h"
#include "core/store/Store.h"

namespace quorate::service {

inline constexpr QStringView kAuthoritiesSetting = u"certificates/authorities";

/// The CAs that the operator has added to those of the system.
[[nodiscard]] std::vector<certificate::Certificate> addedAuthorities(store::Store& store);
/// The same for a command that needs no home. If there is no store, none is created.
[[nodiscard]] std::vector<certificate::Certificate> addedAuthorities(const QString& home);

} // namespace quorate::service
