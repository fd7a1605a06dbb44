// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"
#include "core/run/Machine.h"

/// Whether users are served while a run is stopped, from its probe and the cluster's verdict.
namespace quorate::run {

/// Sets Attention::unserved from the view's probe and the run's own polls.
void noteUnserved(RunView& view, const procedure::Plan& plan, const RunState& state, TimePoint now);
/// The view's `attention`, which must be set, judged again with the cluster's present verdict.
/// A run without a driver learns nothing new by itself.
[[nodiscard]] Attention attentionNow(const RunView& view, const quorum::Assessment& verdict,
                                     TimePoint now);

/// The sentence that comes before all others; empty unless users are not served.
[[nodiscard]] Text unservedText(const Attention& stop);
/// `text`, after that sentence if there is one.
[[nodiscard]] Text outageFirst(const RunSummary& view, const Text& text);
/// Attention::unharmed, unless it would play down an outage.
[[nodiscard]] Text unharmedText(const Attention& stop);
/// For reports and scripts; null without a stop.
[[nodiscard]] QJsonValue attentionJson(const std::optional<Attention>& attention);

} // namespace quorate::run
