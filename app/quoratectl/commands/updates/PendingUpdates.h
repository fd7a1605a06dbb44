// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"

namespace quorate::ctl {

/// Like `updatesJson`, with what each update fixes and since when it has been pending.
[[nodiscard]] QJsonArray pendingUpdatesJson(const UpdateSurvey& hosts);
/// A table of the updates and one of their advisories, each after an empty line, if there are any.
void printPendingUpdates(const UpdateSurvey& hosts, TimePoint now);

} // namespace quorate::ctl
