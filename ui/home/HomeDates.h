// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ReportedBackup.h"
#include "core/domain/Updates.h"
#include "core/product/Backups.h"
#include "core/service/certificate/CertificateService.h"
#include "ui/common/theme/Theme.h"

namespace quorate::ui {

/// A cluster's date as shown on the home page: "6 d", "today 00:10".
struct DateMark {
    QString text{};
    std::optional<TimePoint> at{}; ///< sort key; nullopt if unknown
    Tone tone = Tone::Muted;
    QString toolTip{};
    [[nodiscard]] Glyph glyph() const;
    bool operator==(const DateMark&) const = default;
};

[[nodiscard]] DateMark noDate(const QString& why);
/// The earliest expiry among the cluster's certificates.
[[nodiscard]] DateMark certificatesEnd(const service::Board& board, const ClusterId& cluster,
                                       TimePoint now);
/// `backups` is null if the cluster keeps no backups or has not responded yet.
[[nodiscard]] DateMark lastBackup(const std::vector<product::Backup>* backups, TimePoint now);
[[nodiscard]] DateMark lastBackup(const ReportedBackup& backup, TimePoint now);
/// "2 security for 23 days, new version, reboot", dated by the oldest security fix.
[[nodiscard]] DateMark updatesMark(const UpdateSurvey& hosts, TimePoint now);

} // namespace quorate::ui
