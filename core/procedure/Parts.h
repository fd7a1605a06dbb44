// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

#include <QStringList>

#include <optional>

namespace quorate::procedure {

/// What a manual step has beyond its instructions.
struct Guide {
    QString link{}; ///< http or https
    Text lookFor{};
    std::optional<bool> installs{}; ///< nullopt: if the step's condition is NotOnTarget
    bool restarts = false;
    bool operator==(const Guide&) const = default;
};

/// The captured values and polled facts that a step produces or depends on, by name.
struct StepData {
    QString capture{};
    QString pattern{}; ///< finds the value in the output; empty: the last line
    QString onlyIf{};
    QString ifFact{};
    QString unlessFact{};
    QStringList uses{}; ///< the values in its commands and texts; set by the planner
    bool operator==(const StepData&) const = default;
};

/// The nodes of an `each` or `on-nodes` block.
struct NodeChoice {
    /// `Chosen` is the default of a block: all nodes, unless the operator has chosen some.
    enum class Which { All, First, Others, Leader, Followers, Named, Chosen };
    Which which = Which::All;
    QString named{};  ///< the parameter that names the node
    QString except{}; ///< a parameter that names a node to leave out
    QString role{};
    QString fact{};
    bool isOptional = false; ///< no node needs to have the role or fact, or to lead
    QStringList kinds{};     ///< of host; empty: any
    QString batch{};         ///< the parameter that says how many may be worked on at once
    bool operator==(const NodeChoice&) const = default;
};

/// Why a procedure is run. Only maintenance needs nodes that are up.
enum class Purpose { Maintenance, Rollback, Restore, Recovery, Setup };

/// Whether such a run mends a cluster, and may therefore replace a stopped run.
[[nodiscard]] constexpr bool isRepair(Purpose purpose)
{
    return purpose != Purpose::Maintenance && purpose != Purpose::Setup;
}

/// Whether such a run begins without the product, so that it has no version to replace, no quorum
/// to keep and no clients to serve.
[[nodiscard]] constexpr bool createsCluster(Purpose purpose) { return purpose == Purpose::Setup; }

/// The installation after which an upgrade cannot be rolled back.
struct NoReturn {
    bool isMajorOnly = false; ///< otherwise a change of the minor version has one too
    bool isAtLast = false;    ///< on the last node, not the first
    Text text{};              ///< why; empty: there is no such point
    bool operator==(const NoReturn&) const = default;
};

/// The clusters that a procedure is for.
struct Requirements {
    int nodesMin = 1;
    std::optional<int> nodesMax{};
    QString role{};        ///< at least one node reports it
    QString fact{};        ///< true on every node
    QString withoutFact{}; ///< false on every node
    Text reason{};         ///< the procedure's own explanation of a refusal
    bool operator==(const Requirements&) const = default;
};

} // namespace quorate::procedure
