// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/UsageSummary.h"

#include <memory>

#include <QDate>

namespace quorate::report {

/// All that is known of usage; read by many threads, written by none.
struct UsageData {
    metering::Usage sessions{};
    metering::Usage denials{}; ///< with the same names
    qint64 keptDays = 0;       ///< for which single sessions are kept; 0: for ever
    Pseudonyms pseudonyms{};   ///< for whoever is to see no names
};
using UsageDataPtr = std::shared_ptr<const UsageData>;

/// What a person looks at.
struct UsageQuestion {
    int days = 30; ///< the last ones of the data; 0: all
    QDate first{}; ///< valid: from this day of the reader's calendar, instead of `days`
    QDate last{};  ///< up to and including this one
    std::map<int, QStringList> only{};               ///< as in metering::Selection
    bool isNameless = false;                         ///< people are shown by pseudonyms
    metering::Period period = metering::Period::Day; ///< of the table of peaks
    int field = metering::field::User;               ///< by which use is summed up
    bool operator==(const UsageQuestion&) const = default;
};

/// A step of the curve.
struct UsageStep {
    qint64 from = 0;
    qint64 until = 0;
    int peak = 0; ///< -1: there are no data of this time
    bool operator==(const UsageStep&) const = default;
};

/// The tries of one user for one product that follow each other.
struct Refusal {
    enum class Outcome { NotIn, Later, AtOnce };
    qint64 at = 0; ///< the first try
    QString user{};
    QString machine{};
    QString product{};
    QString reason{};
    int tries = 0;
    Outcome outcome = Outcome::NotIn;
    qint64 waitedMs = 0; ///< until the user got in
    bool operator==(const Refusal&) const = default;
};

/// One pool in the selected time.
struct PoolUse {
    QString pool{};   ///< its metering::PoolKey
    QString name{};   ///< as people see it
    int licences = 0; ///< 0: nobody has said it
    int peak = 0;
    metering::PoolTerms terms{};
    bool operator==(const PoolUse&) const = default;
};

/// The answer to a question, ready to be shown.
struct UsageBoard {
    metering::Selection selection{};
    UsageFacts facts{};
    std::vector<UsageStep> steps{};
    int stepHours = 1;
    std::vector<Refusal> refusals{}; ///< newest first, at most kRefusalsMax
    qint64 turnedAway = 0;           ///< that did not get in, all of them
    qint64 turnedAwayThatDay = 0;    ///< on the day of the peak
    std::vector<PoolUse> pools{};
};
constexpr std::size_t kRefusalsMax = 5000;

/// How the question wants people to be shown.
[[nodiscard]] Pseudonyms namesFor(const UsageData& data, const UsageQuestion& question);

/// The curve alone; it is there long before all the rest.
[[nodiscard]] Result<UsageBoard> curveOf(const UsageData& data, const UsageQuestion& question,
                                         const metering::Zone& zone);
[[nodiscard]] Result<UsageBoard> boardOf(const UsageData& data, const UsageQuestion& question,
                                         const metering::Zone& zone);

enum class UsageTable { Peaks, Denials, Sessions, Use, Hosts };
/// One table of the answer. `data` outlives it.
[[nodiscard]] Result<Sheet> sheetOf(const UsageData& data, const UsageQuestion& question,
                                    const metering::Zone& zone, UsageTable table);
/// The summary with its curve and all tables but that of the sessions, as PDF.
[[nodiscard]] Result<QByteArray> pdfOf(const UsageData& data, const UsageQuestion& question,
                                       const metering::Zone& zone);

/// From this share of its licences on a pool is nearly full.
constexpr double kNearlyFull = 0.8;

} // namespace quorate::report
