// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "ui/common/widget/Notices.h"

namespace quorate::ui {

inline constexpr auto kOutcomeProperty = "outcome";

/// Shows on a page whether the change with this title succeeded.
inline void showOutcome(NoticeBar& notice, const Text& title, const Result<int>& done)
{
    const bool isDone = done.has_value();
    notice.setNotice(isDone ? Glyph::Check : Glyph::Cross, isDone ? Tone::Ok : Tone::Bad,
                     (isDone ? Text::tr("%1: done").arg(title)
                      : done.error().kind == ErrorKind::Precondition
                          ? Text::tr("%1: refused, no changes were made").arg(title)
                          : Text::tr("%1: failed").arg(title))
                         .translated());
    notice.setProperty(kOutcomeProperty, notice.text());
}

/// Removes the outcomes of earlier changes from a pane, and leaves its other notices.
inline void clearOutcomes(const QWidget& pane)
{
    for (NoticeBar* notice : pane.findChildren<NoticeBar*>()) {
        if (notice->property(kOutcomeProperty) == notice->text()) {
            notice->setNotice(Glyph::None, Tone::Plain, {});
        }
    }
}

} // namespace quorate::ui
