// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/domain/Command.h"
#include "core/net/Http.h"

namespace quorate::platform::described {

/// Shell code that exports the variables. The paths of packages and backups are relative to
/// Quorate's folder, which only the node knows.
[[nodiscard]] QByteArray assignments(const Variables& variables);

/// Fills the variables into a command for a host without a shell. Its quoting rules are unknown,
/// so a value that would need quoting is refused.
[[nodiscard]] Result<QString> bareCommand(const QString& command, const Variables& variables);

/// Builds the request of an Instruction. Values are percent-encoded in the URL, and escaped as JSON
/// in the body.
[[nodiscard]] Result<net::HttpRequest> httpRequest(const QString& text, const Variables& variables);

} // namespace quorate::platform::described
