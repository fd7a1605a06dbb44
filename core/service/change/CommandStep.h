// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Change.h"
#include "core/system/Library.h"

namespace quorate::service {

/// Runs an action of a system definition on a host. It does not ask the gate.
[[nodiscard]] inline ChangeStep commandStep(const Text& title, const NodeId& host,
                                            const act::Command& command)
{
    return {
        .title = title,
        .request = Text::layout("%1: %2").arg(host.value,
                                              systems::unlinked(command.run.text).first.trimmed()),
        .target = {host},
        .send = [host, command](platform::Platform& platform, const platform::IdempotencyKey& key,
                                const std::stop_token& stop) {
            return andThen(platform.perform({host}, command, key, stop),
                           [](const OperationId& id) -> Result<OperationStatus> {
                               return OperationStatus{.id = id};
                           });
        }};
}

} // namespace quorate::service
