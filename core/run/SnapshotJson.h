// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

#include <QJsonObject>

namespace quorate::run {

/// Complete JSON form of what was observed, as evidence for the journal. Round-trips without loss.
QJsonObject toJson(const Error& error);
Error errorFromJson(const QJsonObject& object);
QJsonObject toJson(const Observation& observation);
QJsonObject toJson(const ClusterSnapshot& snapshot);
[[nodiscard]] Result<ClusterSnapshot> snapshotFromJson(const QJsonObject& object);

} // namespace quorate::run
