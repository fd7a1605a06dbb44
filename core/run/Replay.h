// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Journal.h"
#include "core/run/Machine.h"

namespace quorate::run {

/// The records of one transition, to be appended together: the event, then one intent for each
/// effect that changes the cluster. `last` is the record before them; null at the start of a
/// journal.
std::vector<JournalRecord> recordsFor(const JournalRecord* last, const RunEvent& happened,
                                      const std::vector<Effect>& effects);
/// Verifies the chain and folds the events. Storage errors: "journal-broken" if the journal was
/// modified, "journal-of-another-plan" if it was started with a different plan.
[[nodiscard]] Result<RunState> replay(const procedure::Plan& plan, const RunId& id,
                                      const std::vector<JournalRecord>& records);

/// Caches the last replay. A waiting run is read every few seconds and again when it is resumed,
/// and its journal rarely changes.
class ReplayCache {
public:
    /// Like `run::replay`. Verifies and folds again if the plan or any record differs.
    [[nodiscard]] Result<RunState> replay(const procedure::Plan& plan, const RunId& id,
                                          const std::vector<JournalRecord>& records);

private:
    procedure::Plan m_plan;
    std::vector<JournalRecord> m_records;
    std::optional<RunState> m_state;
};

} // namespace quorate::run
