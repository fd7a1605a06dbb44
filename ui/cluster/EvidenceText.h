// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/history/ReportGlue.h"

namespace quorate::ui {

/// Says whose key signs evidence here, with a fingerprint for verification, or why nothing is
/// signed.
QString evidenceText(const service::EvidenceIdentity& identity);

} // namespace quorate::ui
