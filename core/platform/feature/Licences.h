// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/product/Licence.h"

namespace quorate::platform {

/// Optional interface of a Platform: the licences that its nodes report.
class Licences {
public:
    virtual ~Licences() = default;
    /// Fails only if no node has answered.
    [[nodiscard]] virtual Async<product::LicenceList> licences() = 0;
};

} // namespace quorate::platform
