// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "core/service/recovery/Remedies.h"

namespace quorate::service {

struct RecoveryRequest {
    ProcedureId procedure{}; ///< empty: the one that restores `backup`
    std::optional<product::Backup> backup{};
    std::vector<product::Backup> allBackups{}; ///< newest first; to warn of a newer one
    QStringList hostsOff{};                    ///< as the operator has named them
    std::map<QString, QString> parameters{};
    Answers answers{};
    platform::StagingListener onUpload{};
};

/// What the operator confirms.
struct RecoveryPreview {
    Text title{};
    TextList risks{};
    Text consequence{};
    Text whyNamed{}; ///< as in Consents
    /// Hosts that may still be running. Nothing starts until they are in `hostsOff`.
    QStringList missing{};
};

/// Plans and starts a restore or a recovery, which is then an ordinary run.
struct Recovery {
    ClusterService& cluster;
    UpgradeService& upgrades;
    RunService& runs;

    [[nodiscard]] bool canRestore() const;
    [[nodiscard]] Result<RecoveryPreview> preview(const RecoveryRequest& request,
                                                  TimePoint now) const;
    /// Verifies and uploads the backup. Hosts that are off leave the connection, unless the run
    /// cannot start. Precondition errors: "host-missing", and those of `preview` and
    /// RunService::start.
    [[nodiscard]] Async<RunId> start(const RecoveryRequest& request, TimePoint now) const;
};

/// Precondition error "host-missing".
[[nodiscard]] Error missingHostsError(const QStringList& hosts);

} // namespace quorate::service
