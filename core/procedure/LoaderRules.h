// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include "core/procedure/YamlReader.h"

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

    void enterEach();
    void leaveEach(yaml::Report& report, const yaml::Node& at, const QString& path);
    /// Also reads the step's obligations from the file.
    void add(yaml::MapReader& in, StepTemplate& step);
    /// Call after the last step. Reports anything left open.
    void finish(yaml::Report& report, const yaml::Node& list) const;

private:
    void readObligation(yaml::MapReader& in, const QString& key, StepTemplate& step);
    void followNode(yaml::MapReader& in, const StepTemplate& step);
    void followSwitches(yaml::MapReader& in, const StepTemplate& step);
    [[nodiscard]] bool knowsObligation(const QString& id) const;

    const Procedure& m_head;
    std::map<QString, int> m_opened; ///< obligation → the `each` block that opened it; 0: none
    std::set<QString> m_closed;
    int m_eachCount = 0;
    int m_each = 0; ///< the current `each` block; 0: none
    bool m_asked = false;
    bool m_out = false;
    QStringList m_owed; ///< steps that the node still needs before the next one's turn
};

} // namespace quorate::procedure::detail
