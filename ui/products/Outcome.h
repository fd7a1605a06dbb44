// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widget/Notices.h"

namespace quorate::ui {

/// Shows on a page whether the change with this title succeeded.
inline void showOutcome(NoticeBar& notice, const Text& title, bool isDone)
{
    notice.setNotice(
        isDone ? Glyph::Check : Glyph::Cross, isDone ? Tone::Ok : Tone::Bad,
        (isDone ? Text::tr("%1: done") : Text::tr("%1: failed")).arg(title).translated());
}

} // namespace quorate::ui
