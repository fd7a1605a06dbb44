// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Act.h"

namespace quorate {

// The operator's own programs in /etc/quorate/hooks (docs/guide/hooks.md). Each is a command with
// one of these actions.
inline constexpr QLatin1String kBeforeNode("before-node-hook");
inline constexpr QLatin1String kAfterNode("after-node-hook");

/// The fact in which a poll lists a host's hooks, one a line: "before-node.d/10-drain".
inline constexpr QLatin1String kHooksFact("host:hooks");
/// The check of their permissions. To override it is to skip all hooks.
inline constexpr QLatin1String kAllHooks("hooks");

/// With a node's ID, the cleanup task that is open between its hooks.
inline constexpr QLatin1String kHookTaskPrefix("after-node/");

// The variables of a hook's command.
inline constexpr QLatin1String kHookFile("q_hook");
inline constexpr QLatin1String kHookCluster("q_hook_cluster");
inline constexpr QLatin1String kHookAction("q_hook_action");

[[nodiscard]] bool isHook(const std::optional<Act>& act, QLatin1String moment);
[[nodiscard]] bool isHook(const std::optional<Act>& act);
/// The ID with which an override skips this hook.
[[nodiscard]] QString hookId(const act::Command& hook);
[[nodiscard]] bool isHookSkipped(const act::Command& hook, const QStringList& overrides);
[[nodiscard]] Text hookTitle(const act::Command& hook);

} // namespace quorate
