// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Tokens.h"

#include <algorithm>
#include <cmath>

namespace quorate::ui {

inline double linear(double channel)
{
    return channel <= 0.04045 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
}

/// WCAG 2.2, "relative luminance".
inline double luminance(const QColor& color)
{
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF())
           + 0.0722 * linear(color.blueF());
}

/// WCAG 2 contrast ratio, 1 to 21.
inline double contrastRatio(const QColor& first, const QColor& second)
{
    const double one = luminance(first) + 0.05;
    const double other = luminance(second) + 0.05;
    return std::max(one, other) / std::min(one, other);
}

/// A foreground and its background.
struct ColorPair {
    const char* name = "";
    QColor front{};
    QColor back{};
};

inline std::vector<ColorPair> usedTextPairs(const Tokens& t)
{
    std::vector<ColorPair> pairs;
    const std::vector<std::pair<const char*, QColor>> backs = {{"bg", t.bg},
                                                               {"panel", t.panel},
                                                               {"side", t.side},
                                                               {"selection", t.selection},
                                                               {"hover", t.hover}};
    const std::vector<std::pair<const char*, QColor>> fronts = {
        {"text", t.text}, {"muted", t.muted}, {"accent", t.accent},  {"ok", t.ok},
        {"warn", t.warn}, {"bad", t.bad},     {"unknown", t.unknown}};
    for (const auto& back : backs) {
        for (const auto& front : fronts) {
            pairs.push_back({front.first, front.second, back.second});
        }
    }
    pairs.push_back({"onAccent on accent", t.onAccent, t.accent});
    pairs.push_back({"ok on okBack", t.ok, t.okBack});
    pairs.push_back({"warn on warnBack", t.warn, t.warnBack});
    pairs.push_back({"bad on badBack", t.bad, t.badBack});
    pairs.push_back({"unknown on unknownBack", t.unknown, t.unknownBack});
    for (const QColor& back : {t.okBack, t.warnBack, t.badBack, t.unknownBack}) {
        pairs.push_back({"text on a soft fill", t.text, back});
        pairs.push_back({"accent on a soft fill", t.accent, back}); // links in notices
    }
    return pairs;
}

} // namespace quorate::ui
