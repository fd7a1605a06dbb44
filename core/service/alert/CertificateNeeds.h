// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "core/service/certificate/CertificateService.h"

namespace quorate::service {

/// One need for each certificate of the cluster that expires soon, however many endpoints serve it.
/// The id changes at each of kReminderDays, so the alert repeats. Also reports certificates that
/// the board shows as rejected.
[[nodiscard]] std::vector<Need> certificateNeeds(const Board& board, const ClusterId& cluster,
                                                 TimePoint now);

/// Whether every certificate of the cluster has been seen.
[[nodiscard]] bool knowsCertificates(const Board& board, const ClusterId& cluster);

} // namespace quorate::service
