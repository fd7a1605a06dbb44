// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostSurvey.h"
#include "core/service/cluster/SshAliases.h"
#include "core/service/estate/AnsibleInventory.h"

/// Which hosts of an inventory form a cluster, by what their systems say of their members.
namespace quorate::service {

using HostSurveys = std::vector<Result<HostSurvey>>; ///< parallel to the inventory

struct MemberGroup {
    systems::DefinitionPtr definition{};
    /// For each host, the indices of its names in the inventory. The first is the one to use.
    std::vector<std::vector<std::size_t>> members{};
    QStringList outside{}; ///< the logins of members that the inventory does not have
    QString ownName{};     ///< what the system calls the cluster; may be empty
    TextList notes{};
};

/// The address or name behind a login, in the form in which they are compared.
[[nodiscard]] QString placeOfLogin(const QString& login, const SshAliases& aliases);

[[nodiscard]] std::vector<MemberGroup> groupMembers(const InventoryHosts& inventory,
                                                    const HostSurveys& surveys,
                                                    const SshAliases& aliases);

} // namespace quorate::service
