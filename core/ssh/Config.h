// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"

#include <QStringList>

#include <optional>

namespace quorate::ssh {

/// Runs ssh in a mode that logs in nowhere, such as -G, and returns its output, or else its
/// messages. `host` is for errors.
[[nodiscard]] Async<QString> querySsh(const QString& host, const QStringList& arguments,
                                      QObject* owner);

/// An option in the output of `ssh -G`, by its name in lower case. Empty if it is not set.
[[nodiscard]] QString optionIn(const QString& options, const char* name);

/// Whether ssh connects through another program, which may have questions of its own.
[[nodiscard]] bool isProxied(const QString& options);

/// The last jump host on the way to a host.
struct Jump {
    QString name{};
    /// With which ssh logs in to it. Empty if that is hidden in a ProxyCommand.
    QStringList arguments{};
};

/// `options` is the output of `ssh -G` for the host, and `config` the file that was given with -F.
[[nodiscard]] std::optional<Jump> jumpIn(const QString& options, const QString& config);

} // namespace quorate::ssh
