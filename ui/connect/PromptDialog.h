// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Prompt.h"
#include "ui/common/theme/Theme.h"

namespace quorate::ui {

/// Answers the questions of SSH and sudo with a dialog above all other windows. Declining fails
/// with "prompt-declined". Nothing is asked once `owner` is destroyed, which `theme` must outlive.
[[nodiscard]] Prompter makePrompter(const Theme& theme, QObject* owner);

} // namespace quorate::ui
