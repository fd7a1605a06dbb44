// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"

#include <QUrl>

/// Why an API server does not respond, and what to do about it. Pure.
namespace quorate::platform::kubernetes {

[[nodiscard]] bool isSilence(ErrorKind kind);
/// The proxy caused the error, so it says nothing about the node.
[[nodiscard]] bool isOfProxy(const Error& error);
/// Whether `later` explains the missing response better than `before`.
[[nodiscard]] bool saysMore(const Error& later, const Error& before);
/// Advice for when only the load balancer is reachable. That is not a fault of the cluster, but we
/// cannot tell which node responds, so a response proves nothing about any one node.
[[nodiscard]] Text cureBehind(const QString& balancer, const QUrl& own);

} // namespace quorate::platform::kubernetes
