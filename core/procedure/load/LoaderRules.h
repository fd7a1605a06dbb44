// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include "core/procedure/yaml/YamlReader.h"

#include <set>

namespace quorate::procedure::detail {

/// Checks the rules that span several steps; add the steps in order. A step that takes a node away
/// needs a gate before it and a wait-back after it. Whatever is switched off on a node must be
/// switched on again. Obligations must be opened, then closed.
class LoaderRules {
public:
    explicit LoaderRules(const Procedure& head)
        : m_head(head)
    {}

    void enter(BlockKind kind);
    void leave(BlockKind kind, yaml::Report& report, const yaml::Node& at, const QString& path);
    /// Also reads the step's obligations from the file.
    void add(yaml::MapReader& in, StepTemplate& step);
    /// Call after the last step. Reports anything left open.
    void finish(yaml::Report& report, const yaml::Node& list) const;

private:
    static constexpr int kOnNodes = -1; ///< all `on-nodes` blocks share their obligations

    void leaveEach(yaml::Report& report, const yaml::Node& at, const QString& path);
    void followOutage(yaml::MapReader& in, const StepTemplate& step);
    void followSpread(yaml::MapReader& in, const StepTemplate& step);
    void readObligation(yaml::MapReader& in, const QString& key, StepTemplate& step);
    void followNode(yaml::MapReader& in, const StepTemplate& step);
    void followSwitches(yaml::MapReader& in, const StepTemplate& step);
    [[nodiscard]] bool knowsObligation(const QString& id) const;

    const Procedure& m_head;
    std::map<QString, int> m_opened; ///< obligation → the `each` block that opened it; 0: none
    std::set<QString> m_closed;
    int m_eachCount = 0;
    int m_each = 0; ///< the current `each` block; 0: none; or kOnNodes
    bool m_asked = false;
    bool m_out = false;
    QStringList m_owed;              ///< steps that the node still needs before the next one's turn
    std::optional<BlockKind> m_span; ///< set inside an outage or a spread
    bool m_spanEnded = false;
    bool m_isPastNoReturn = false; ///< in the current outage
    bool m_starts = false;         ///< the current block of an outage has started something
    std::set<QString> m_stops; ///< the open obligations of steps that took nodes away in the outage
};

} // namespace quorate::procedure::detail
