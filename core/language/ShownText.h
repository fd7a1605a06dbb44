// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// Prepares text from core, a node, a file or a server for display. Applies visibleText
/// (core/base/VisibleText.h) and translates our own phrases. Applying it twice changes nothing.
[[nodiscard]] QString shownText(const QString& text);
/// The same for texts of several lines.
[[nodiscard]] QString shownLines(const QString& text);
/// For text that cannot be a name, such as a button label. Only this function translates single
/// words; elsewhere "Test" may be the name of a cluster.
[[nodiscard]] QString shownWord(const QString& text);

} // namespace quorate
