// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <compare>
#include <cstdint>

namespace quorate {

// The versions of deb and rpm packages: [EPOCH:]UPSTREAM[-REVISION].

enum class PackageFormat : std::uint8_t { Deb, Rpm };

/// In the order of dpkg or rpm.
[[nodiscard]] std::weak_ordering comparePackageVersions(PackageFormat format, const QString& left,
                                                        const QString& right);
[[nodiscard]] bool isPackageVersion(const QString& text); ///< and so safe to put in a command
[[nodiscard]] QString withoutEpoch(const QString& version);
[[nodiscard]] QString upstreamOf(const QString& version);
/// Its first numbers: "3.5" for two.
[[nodiscard]] QString seriesOf(const QString& version, int numbers);
/// Whether `wanted` is the version, or its beginning up to a separator: "3.5", "3.5.16".
[[nodiscard]] bool startsWithVersion(const QString& version, const QString& wanted);
/// From the usual name of a deb or rpm file, without an epoch; empty for any other name.
[[nodiscard]] QString packageVersionInName(const QString& fileName);

} // namespace quorate
