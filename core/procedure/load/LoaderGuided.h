// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/load/Loader.h"
#include "core/procedure/yaml/YamlReader.h"

#include <set>

namespace quorate::procedure::detail {

/// Empty if the field is absent.
QString optionalText(yaml::MapReader& in, const char* key);
std::optional<bool> optionalFlag(yaml::MapReader& in, const char* key);

std::vector<ValueSpec> readValues(yaml::Report& report, yaml::MapReader& in, const Procedure& head,
                                  const SystemActions* system);

/// Reads the fields of guided steps and captured values, and checks the placeholders in a step's
/// texts. Add the steps in order.
class GuidedReader {
public:
    GuidedReader(const Procedure& head, const SystemActions* system)
        : m_head(head)
        , m_system(system)
    {}

    /// The step's act and conditions must be set.
    void add(yaml::MapReader& in, StepTemplate& step);

private:
    void readGuide(yaml::MapReader& in, StepTemplate& step) const;
    void readProof(yaml::MapReader& in, StepTemplate& step) const;
    void readCapture(yaml::MapReader& in, StepTemplate& step);
    void checkTexts(yaml::MapReader& in) const;
    void checkUse(yaml::MapReader& in, const char* key, const QString& id) const;

    const Procedure& m_head;
    const SystemActions* m_system;
    std::set<QString> m_captured;
};

} // namespace quorate::procedure::detail
