// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/Report.h"

namespace quorate::report::detail {

/// One node before the run, and as it was seen last.
struct NodeLine {
    NodeId id;
    Version before;
    std::optional<Version> after; ///< nullopt: it was not seen
    std::optional<TimePoint> seenAt;
    bool isUpgraded = false; ///< listed in the plan's order; other nodes were already on the target
};
std::vector<NodeLine> nodeLines(const procedure::Plan& plan, const History& history);

/// What kind of step: the word that plans use for it ("gate", "reboot").
QString stepWordOf(const procedure::Plan& plan, const StepId& step);
/// The texts of the accepted warnings, by id. Falls back to the id if the plan has no such warning.
std::vector<std::pair<QString, QString>> acceptedWarnings(const procedure::Plan& plan,
                                                          const run::RunView& view);
/// "2026-11-21 10:04:05 UTC"; "–" for none.
QString timeText(const std::optional<TimePoint>& time);

/// Escapes for HTML text and double-quoted attributes. Characters that could affect the surrounding
/// text are made visible (core/base/VisibleText.h).
QString escaped(const QString& text);

/// The known point with the fewest ready voters; nullptr if there is none.
const run::VotersPoint* lowestKnown(const run::RunView& view);

/// The observed number of ready voters as a stepped line over time, with the majority, as an
/// <svg> element; a sentence when nothing was observed.
QString votersChart(const run::RunView& view, TimePoint now);

QString stepsTable(const run::RunView& view, TimePoint now);
QString nodesTable(const std::vector<NodeLine>& nodes);
QString obligationsTable(const run::RunView& view);
QString momentsTable(const History& history);

/// The view's `quorumNotice` as a paragraph.
QString quorumParagraph(const run::RunView& view);
QString pageHead();
QString heading(const QString& text);
QString row(const QStringList& cells);
QString table(const QStringList& heads, const QString& rows);
QString took(const run::StepView& step, TimePoint now);
QString factsList(const run::RunView& view, const procedure::Plan& plan, TimePoint now);
/// The command and the output of every action that was started; empty if there is none.
QString actionsList(const run::RunView& view, const procedure::Plan& plan);

/// Turns the current `page` into what a version from 0.3.0 onwards wrote for the same run.
QString asRenderedBy(const QString& version, QString page, const run::RunView& view);
/// Whether `page` is the report.html that versions 0.1 and 0.2 wrote for this run. Its facts come
/// from the replayed run, and the sentences that were reworded since from the archive's `report`.
bool isFormerPage(const QString& page, const QJsonObject& report, const Replayed& run,
                  const procedure::Plan& plan, TimePoint madeAt);

} // namespace quorate::report::detail
