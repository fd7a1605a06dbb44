// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Json.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/run/RunView.h"

#include <QJsonObject>

namespace quorate::run {

/// Writes the English text under `key`, and its source beside it.
void putText(QJsonObject& object, const char* key, const Text& text);
/// The reverse. A text without a source is verbatim, and a missing one is empty.
[[nodiscard]] Text textIn(JsonReader& in, const char* key);
/// Complete JSON form of what was observed, as evidence for the journal. Round-trips without loss.
QJsonObject toJson(const Error& error);
Error errorFromJson(const QJsonObject& object);
QJsonObject toJson(const Observation& observation);
QJsonObject toJson(const ClusterSnapshot& snapshot);
[[nodiscard]] Result<ClusterSnapshot> snapshotFromJson(const QJsonObject& object);

/// For runs that have ended; they need no attention, so it is left out. Errors: Protocol.
QJsonObject summaryToJson(const RunSummary& summary);
[[nodiscard]] Result<RunSummary> summaryFromJson(const QJsonObject& object);

} // namespace quorate::run
