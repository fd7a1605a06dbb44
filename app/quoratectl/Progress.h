// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/base/Time.h"

#include <QTimer>

namespace quorate::ctl {

/// Tells a person what a command is waiting for, and since when. A terminal shows that in one line,
/// which the next output replaces.
class Progress {
public:
    explicit Progress(bool isSilent);
    /// Without a terminal, a line goes to standard error whenever the output would fall silent.
    void announce(const Text& work);
    /// Without a terminal, this shows nothing. An empty text ends the display.
    void show(const Text& work);

private:
    void tick();

    QTimer m_timer;
    TimePoint m_since;
    Text m_work;
    bool m_isSilent;
    bool m_fillsSilence = false;
};

} // namespace quorate::ctl
