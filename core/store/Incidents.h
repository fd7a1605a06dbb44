// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Database.h"
#include "core/store/Incident.h"

namespace quorate::store {

/// What happened to nodes, and the last known state of each cluster. Part of a Store.
class Incidents final {
public:
    explicit Incidents(Database& file)
        : m_file(file)
    {}

    /// Adding also deletes incidents over a year old. The list covers all clusters, oldest first.
    [[nodiscard]] Result<void> addIncident(const Incident& incident);
    [[nodiscard]] Result<std::vector<Incident>> incidents(TimePoint since);
    [[nodiscard]] Result<void> setLastKnown(const LastKnown& known);
    [[nodiscard]] Result<std::vector<LastKnown>> lastKnown();

private:
    Database& m_file;
};

} // namespace quorate::store
