// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <array>
#include <optional>
#include <utility>

namespace quorate {

/// The names under which an enum's values are stored or printed.
template <typename Enum, std::size_t Count>
using EnumNames = std::array<std::pair<Enum, const char*>, Count>;

template <typename Enum, std::size_t Count>
[[nodiscard]] QString enumName(const EnumNames<Enum, Count>& names, Enum value,
                               const char* fallback = nullptr)
{
    for (const auto& [each, name] : names) {
        if (each == value) {
            return QString::fromLatin1(name);
        }
    }
    return QString::fromLatin1(fallback);
}

template <typename Enum, std::size_t Count>
[[nodiscard]] std::optional<Enum> enumFrom(const EnumNames<Enum, Count>& names, const QString& text)
{
    for (const auto& [value, name] : names) {
        if (text == QLatin1String(name)) {
            return value;
        }
    }
    return std::nullopt;
}

} // namespace quorate
