// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/run/Machine.h"

#include <map>

namespace quorate::service {

/// Inspects the hosts of effect::Inspect::survey at the same time and from one listing, as planning
/// does. The run still judges their results one by one.
class Survey {
public:
    using Inspect =
        std::function<Async<procedure::Inspection>(const procedure::InspectionRequest&)>;

    /// Each result is given only once, so a host that is asked again is also inspected again.
    [[nodiscard]] Async<procedure::Inspection> answer(const run::effect::Inspect& effect,
                                                      const procedure::Plan& plan, int step,
                                                      const Inspect& inspect);
    /// After a pause or a gap, the hosts may have changed.
    void forget() { m_begun.clear(); }

private:
    std::map<NodeId, Async<procedure::Inspection>> m_begun;
};

} // namespace quorate::service
