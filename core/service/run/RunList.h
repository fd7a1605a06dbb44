// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunQuery.h"
#include "core/run/RunView.h"

#include <memory>

namespace quorate::service {

using RunSummaryPtr = std::shared_ptr<const run::RunSummary>;
using RunViewPtr = std::shared_ptr<const run::RunView>;

/// A cluster that has stored runs. A removed one has the name and environment of its last run.
struct RunCluster {
    ClusterId id{};
    QString name{};
    Environment environment = Environment::Untagged;
    bool isRemoved = false;
    bool operator==(const RunCluster&) const = default;
};

/// A row in a list of runs. Making it reads neither the plan nor the journal of an ended run.
struct ListedRun {
    RunSummaryPtr run{}; ///< never null: title, result(), startedAt, startedBy, isDamaged, …
    RunCluster cluster{};
    QString ticket{};
    Text users{};    ///< "Served", "Interrupted for 7.0 s"; empty: not measured
    Text waitsFor{}; ///< what a person must do: "Finish or roll back"; empty: nothing
};

struct RunList {
    std::vector<ListedRun> runs{}; ///< newest first
    int total = 0;                 ///< all that fit, whatever the offset and limit
};

} // namespace quorate::service
