// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/system/Definition.h"

namespace quorate::systems::check {

struct Outcome {
    DefinitionPtr definition{};     ///< as far as it could be read; may be null
    std::optional<Error> invalid{}; ///< the first reason why it cannot be loaded
    QStringList procedures{};       ///< the IDs of the valid ones
    int recordings = 0;
    TextList errors{};   ///< all others
    TextList mistakes{}; ///< in files that load, but probably do not do what was meant
    TextList notes{};    ///< never a reason to fail
};

/// Checks the definition in `folder` and its procedures, and replays the files in the folder
/// `recordings`. No host is contacted, and no script is run. Cancelled when `owner` is destroyed.
[[nodiscard]] Async<Outcome> checkFolder(const QString& folder, const QString& recordings,
                                         QObject* owner);

} // namespace quorate::systems::check
