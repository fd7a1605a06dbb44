// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Metering.h"
#include "core/report/UsageBoard.h"
#include "ui/common/SnapshotTableModel.h"

namespace quorate::ui {

struct RefusalRow {
    QString id{};
    report::Refusal refusal{};
    bool operator==(const RefusalRow&) const = default;
};
struct PoolRow {
    report::PoolUse use{};
    bool operator==(const PoolRow&) const = default;
};
/// A row of a report::Sheet, its cells by their keys.
struct SheetRow {
    QString id{};
    QVariantMap cells{};
    bool operator==(const SheetRow&) const = default;
};
/// Somebody who is in now, and how long ago there was a sign of life.
struct LiveRow {
    platform::LiveSession session{};
    Millis silence{0};
    bool operator==(const LiveRow&) const = default;
};
using LiveTableModel = SnapshotTableModel<LiveRow>;
using RefusalTableModel = SnapshotTableModel<RefusalRow>;
using PoolTableModel = SnapshotTableModel<PoolRow>;
using SheetTableModel = SnapshotTableModel<SheetRow>;

[[nodiscard]] RefusalTableModel* makeRefusalTableModel(QObject* parent);
[[nodiscard]] PoolTableModel* makePoolTableModel(QObject* parent);
constexpr int kTableRowsLeast = 5; ///< in a small window the page scrolls instead
/// For peaks, use or hosts.
[[nodiscard]] SheetTableModel* makeSheetTableModel(report::UsageTable table, QObject* parent);
/// Our own: what a table sorts within a frame.
constexpr std::size_t kSheetRowsMax = 5000;
/// The first of them. The id of a row of use or hosts is its name.
[[nodiscard]] std::vector<SheetRow> sheetRows(report::UsageTable table, const report::Sheet& sheet);

[[nodiscard]] LiveTableModel* makeLiveTableModel(QObject* parent);
[[nodiscard]] std::vector<LiveRow> liveRows(const std::vector<platform::LiveSession>& sessions,
                                            const report::Pseudonyms& names, TimePoint now);
/// Six missed beats of ten minutes: most likely nobody is there any more.
constexpr Millis kStaleAfter = std::chrono::hours(1);

[[nodiscard]] std::vector<RefusalRow> refusalRows(const report::UsageBoard& board);
[[nodiscard]] std::vector<PoolRow> poolRows(const report::UsageBoard& board);

/// How a pool stands: enough, nearly full (80 %), full.
[[nodiscard]] Tone poolTone(int peak, int licences);

} // namespace quorate::ui
