// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <compare>

namespace quorate {

/// major.minor.patch[+build]; "2.11" means 2.11.0. Ordered numerically, with the build last.
struct Version {
    int major = 0;
    int minor = 0;
    int patch = 0;
    int build = 0;
    QString suffix{}; ///< what follows the numbers in a vendor's version: "-4+deb12u1", "R18"
    QString text{};   ///< the vendor's spelling, if it differs from ours

    /// Validation error when `text` is not of that form (each number at most 9 digits).
    [[nodiscard]] static Result<Version> parse(const QString& text);
    /// Also accepts vendors' versions such as "3.4.23-4+deb12u1", "v2.6" and "9.1R18", and keeps
    /// their text. Suffixes are ordered as dpkg orders them. An epoch ("1:") is not compared.
    [[nodiscard]] static Result<Version> parseVendor(const QString& text);
    [[nodiscard]] QString toString() const; ///< "14.2.0", or "2.11.0+312" when there is a build
    [[nodiscard]] bool isNull() const { return *this == Version{}; }
    std::weak_ordering operator<=>(const Version& other) const;
    bool operator==(const Version& other) const { return std::is_eq(*this <=> other); }
};

} // namespace quorate
