// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::run {

/// Why a run has stopped, in parts. Attention::title has it in one sentence, for the journal.
struct StopCause {
    Text title{};          ///< "The new version does not start on db-3"
    Text error{};          ///< the program's own line; may be empty
    Text detail{};         ///< what Quorate has observed; may be empty
    bool isOfHost = false; ///< these two as in ErrorLine
    bool isOfService = false;
    [[nodiscard]] Text text() const { return Text::join({title, detail, error}, ": "); }
};

/// Empty unless the run has an `attention`.
[[nodiscard]] StopCause stopCauseOf(const RunView& view);

} // namespace quorate::run
