// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/base/Secret.h"

#include <functional>
#include <memory>

namespace quorate {

/// A question that SSH or sudo has for the operator.
struct Prompt {
    enum class Kind {
        Confirmation, ///< an unknown host key, or the use of a key; any answer means yes
        Password,     ///< of a login or of sudo, or a key's passphrase; kept in memory
        OneTimeCode   ///< anything else that the server asks; never reused
    };

    Kind kind = Kind::Password;
    QString host{};
    Text text{};          ///< comes from ssh or from the server, so it is untrusted
    bool isRetry = false; ///< the previous answer was rejected
};

/// Asks the operator. An error means that there is no answer, and says why.
using Prompter = std::function<Async<std::shared_ptr<const Secret>>(const Prompt&)>;

} // namespace quorate
