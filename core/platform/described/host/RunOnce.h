// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/ShellQuote.h"
#include "core/platform/described/host/Hosts.h"
#include "core/system/Library.h"

namespace quorate::platform::described {

/// Like Hosts::execute, but a script stops at its first failing command, as it does in a job.
[[nodiscard]] inline Async<Answer> runOnce(Hosts& hosts, const NodeId& node,
                                           const Instruction& instruction,
                                           const Variables& variables, Millis timeout,
                                           bool readsOnly = true)
{
    if (instruction.isRequest || !hosts.hasShell()) {
        return hosts.execute(node, instruction, variables, timeout, {}, readsOnly);
    }
    return andThen(
        hosts.runWith(
            node, QLatin1String("sh -ec ") + QString::fromUtf8(shellQuote(instruction.text)),
            variables, timeout, {}, {systems::unlinked(instruction.text).first, readsOnly}),
        [](const ssh::Output& of) -> Result<Answer> {
            return Answer{of.status == 0, of.status, of.text, of.errors};
        });
}

} // namespace quorate::platform::described
