// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace quorate::app {

/// Plays the desktop's warning sound, or the bell if there is none. Does not block.
void playAlertSound();

} // namespace quorate::app
