// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Resolver.h"
#include "core/base/Time.h"

#include <QSet>

namespace quorate::platform {

/// Opaque facts that a host can list without starting a program, such as "this process runs".
using LifeSigns = QSet<QByteArray>;

/// What a full poll has learnt about watching its host.
struct PollBaseline {
    LifeSigns signs{};           ///< from just before the poll; losing one of them is a change
    bool coversServices = false; ///< whether stopping any of the node's services would lose one
    Millis cost{0};              ///< processor time of the poll's commands on the host
};

/// Optional interface of a Platform whose polls are expensive: a cheap check between them.
class Pulses {
public:
    virtual ~Pulses() = default;

    /// Of the node's latest poll.
    [[nodiscard]] virtual PollBaseline baseline(const NodeId& node) = 0;
    [[nodiscard]] virtual Async<LifeSigns> pulse(const NodeId& node, Millis timeout) = 0;
};

} // namespace quorate::platform
