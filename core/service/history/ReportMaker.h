// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/report/Signer.h"
#include "core/run/Journal.h"
#include "core/run/RunView.h"
#include "core/store/Store.h"

#include <QStringList>

namespace quorate::service {

/// All the input for a run's report.
struct ReportInput {
    store::RunRow row{};
    procedure::Plan plan{};
    run::RunView view{};
    std::vector<run::JournalRecord> journal{};
    std::vector<store::ActivityEntry> activity{}; ///< of all clusters
    report::EvidenceSignerPtr signer{};           ///< null: evidence is not signed
    Text unsignedBecause{};
    std::vector<ReportInput> linked{}; ///< the other runs of an upgrade and its rollbacks
};

/// The run service's only interface to core/report. Services::open puts it in the Context.
class ReportMaker {
public:
    ReportMaker() = default;
    ReportMaker(const ReportMaker&) = delete;
    ReportMaker& operator=(const ReportMaker&) = delete;
    virtual ~ReportMaker() = default;
    /// Writes report.html, report.json and evidence.zip, and returns their paths. Blocking; called
    /// on a pool thread.
    [[nodiscard]] virtual Result<QStringList> write(const ReportInput& input,
                                                    const QString& folder) const = 0;
    [[nodiscard]] virtual QString html(const ReportInput& input) const = 0;
};

} // namespace quorate::service
