// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

/// An override covers the findings that the operator saw. A list of what is excused, such as
/// Policy::repairs, may hold the ID of a check, which excuses all that it finds, or the key of one
/// finding.
namespace quorate::quorum {

/// Identifies a finding by its check, its node and what it says. Measurements, times and the names
/// of temporary files are left out, because they differ each time. Journals store these keys.
[[nodiscard]] QString findingKey(const QString& id, const NodeId& node, const Text& text);

/// Whether `name` is this ID, or the part before its colon: "alarm" for "alarm:hsm-offline".
[[nodiscard]] bool namesCheck(const QString& name, const QString& id);

/// Those of the keys that belong to the check with this name.
[[nodiscard]] QStringList keysOfCheck(QStringList keys, const QString& name);

[[nodiscard]] bool excusesProblem(const QStringList& excused, const Problem& problem);
/// Whether it excuses anything that this check finds on the node.
[[nodiscard]] bool excusesAnyOn(const QStringList& excused, const QString& id, const NodeId& node);

} // namespace quorate::quorum
