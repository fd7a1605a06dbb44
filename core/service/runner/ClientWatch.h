// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Retry.h"
#include "core/platform/Platform.h"
#include "core/run/Machine.h"

#include <QObject>

#include <set>

namespace quorate::service {

/// Has the service probed while a run lasts, from a host that the run is not working on.
class ClientWatch final : public QObject {
public:
    struct Options {
        platform::Platform& platform;
        const Clock& clock;
        Scheduler scheduler;
        const procedure::Plan& plan;
        const run::RunState& state;
        std::function<void()> onDue; ///< asks the owner to `take` and journal; may delete the watch
    };
    explicit ClientWatch(Options options)
        : m_run(std::move(options))
    {}

    /// To be called after each change of the run's state. Does nothing without a probe.
    void follow();
    [[nodiscard]] const run::ProbeRecord& pending() const { return m_pending; }
    [[nodiscard]] run::ProbeRecord take();

private:
    void tick();
    void collect(const NodeId& source, bool isLast);
    void switchTo(const NodeId& source);
    [[nodiscard]] NodeId bestSource() const;
    [[nodiscard]] bool isDue() const;

    Options m_run;
    run::ProbeRecord m_pending;
    NodeId m_source;
    std::set<NodeId> m_asking;
    std::map<NodeId, TimePoint> m_givenUpAt;
    TimePoint m_heardAt; ///< when `m_source` was chosen, or last delivered
    TimePoint m_takenAt;
    int m_emptyAnswers = 0; ///< since `m_heardAt`
    bool m_isTicking = false;
};

} // namespace quorate::service
