// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>

#include <vector>

namespace quorate::ui {

/// The meaning of a colour. Always used together with a glyph or a word.
enum class Tone { Plain, Muted, Accent, Ok, Warn, Bad, Unknown };

/// How the program chooses its colours; System follows the desktop.
enum class ThemeMode { System, Light, Dark, HighContrast };

/// The only colours of the program. Everything painted comes from here (tests/tidy).
struct Tokens {
    QColor bg{};     ///< the window behind the cards
    QColor panel{};  ///< cards, tables, fields
    QColor side{};   ///< the cluster list
    QColor line{};   ///< the one hairline colour
    QColor border{}; ///< edge of buttons and fields
    QColor text{};
    QColor muted{};
    QColor accent{};
    QColor onAccent{}; ///< text on a filled primary button
    QColor ok{};
    QColor warn{};
    QColor bad{};
    QColor unknown{};
    QColor okBack{};
    QColor warnBack{};
    QColor badBack{};
    QColor unknownBack{};
    QColor selection{}; ///< behind selected rows; text stays `text`
    QColor hover{};

    [[nodiscard]] QColor color(Tone tone) const;
    [[nodiscard]] QColor back(Tone tone) const; ///< the soft fill that belongs to a tone
};

/// System has no colours of its own and returns those of Light.
[[nodiscard]] const Tokens& tokensFor(ThemeMode mode);

} // namespace quorate::ui
