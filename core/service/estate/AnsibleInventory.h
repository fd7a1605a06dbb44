// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QStringList>

#include <optional>
#include <vector>

/// The JSON of `ansible-inventory --list`. Of a host's variables, only those that say where to sign
/// in are kept, so passwords and arguments for ssh go no further.
namespace quorate::service {

inline constexpr qint64 kInventoryBytesMax = 64LL * 1024 * 1024;
inline constexpr qsizetype kInventoryHostsMax = 5000;
/// Of InventoryHost::error: Ansible does not reach the host over SSH either.
inline constexpr QLatin1String kNotOverSsh("not-ssh");

struct InventoryHost {
    QString name{};
    QString login{};              ///< "[user@]host[:port]"; empty if there is an error
    QStringList groups{};         ///< with their parents, without "all" and "ungrouped"
    QStringList ownGroups{};      ///< those that list it themselves
    bool hasSshOptions = false;   ///< a key or arguments for ssh, which are not used
    std::optional<Error> error{}; ///< why it cannot be asked
};
using InventoryHosts = std::vector<InventoryHost>; ///< by name

/// `user` replaces the inventory's users, unless it is empty. Validation error "bad-inventory".
[[nodiscard]] Result<InventoryHosts> parseInventory(const QByteArray& bytes,
                                                    const QString& user = {});
[[nodiscard]] Result<InventoryHosts> readInventory(const QString& path, const QString& user = {});

} // namespace quorate::service
