// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/domain/Command.h"
#include "core/net/Http.h"
#include "core/system/Request.h"

namespace quorate::platform::described {

/// Shell code that exports the variables. The paths of packages and backups are relative to
/// Quorate's folder, which only the node knows.
[[nodiscard]] QByteArray assignments(const Variables& variables);

/// Fills the variables into a command for a host without a shell. Its quoting rules are unknown,
/// so a value that would need quoting is refused.
[[nodiscard]] Result<QString> bareCommand(const QString& command, const Variables& variables);

/// Replaces the variables with their values as they are.
[[nodiscard]] QString filled(const QString& text, const Variables& variables);

/// The port number that `text` is or refers to; -1 if there is none.
[[nodiscard]] int portOf(const QString& text, const Variables& variables);

/// Values are percent-encoded in the URL, and escaped as JSON in the body. `origin` is put in front
/// of a relative URL. `page` replaces the URL, but must stay on its server.
[[nodiscard]] Result<net::HttpRequest> httpRequest(const systems::Request& request,
                                                   const Variables& variables, const QUrl& origin,
                                                   const QString& page);

/// Each way in which a value can appear in a request.
[[nodiscard]] QStringList spellingsOf(const QString& value);

} // namespace quorate::platform::described
