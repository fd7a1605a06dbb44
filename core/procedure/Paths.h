// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"

namespace quorate::procedure {

/// May a node go from one version to the other? At least one path must contain both. With
/// oneMinorAtATime, the minor number may grow by at most 1 and the major number must not change.
[[nodiscard]] bool supportsPath(const std::vector<SupportedPath>& paths, const Version& from,
                                const Version& to);
/// The fewest versions to install, in order, to get from one version to the other. The last one is
/// `to`. Empty if there is no such route.
[[nodiscard]] std::vector<Version> routeBetween(const std::vector<SupportedPath>& paths,
                                                const Version& from, const Version& to);
/// Does any of the paths begin at this version?
[[nodiscard]] bool startsFrom(const std::vector<SupportedPath>& paths, const Version& from);
/// Whether the paths are all for older versions than this one.
[[nodiscard]] bool isBeyond(const std::vector<SupportedPath>& paths, const Version& from);
/// ">=2.8.0 <2.9.0 to >=2.9.0 <2.10.0, one minor at a time; …": as stored in checks and plans.
QString pathsText(const std::vector<SupportedPath>& paths);
/// The same for people.
Text describePaths(const std::vector<SupportedPath>& paths);
/// The inverse of pathsText. Ignores parts that are not paths.
std::vector<SupportedPath> pathsFrom(const QString& text);
/// The version that a process reports once `packageVersion` is installed: the first group of
/// `pattern`, or the whole text if there is no pattern.
[[nodiscard]] Result<Version> runningVersionOf(const QString& packageVersion,
                                               const QString& pattern);

} // namespace quorate::procedure
