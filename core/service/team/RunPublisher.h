// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/platform/feature/RunRecords.h"
#include "core/run/Machine.h"

#include <QTimer>

namespace quorate::service {

/// Keeps a run's record on the hosts up to date. It does nothing on a platform without RunRecords.
/// A record that cannot be written never stops the run; only a higher epoch does.
class RunPublisher final : public QObject {
public:
    /// The references must outlive the publisher.
    struct Options {
        platform::Platform& platform;
        const Clock& clock;
        const procedure::Plan& plan;
        const run::RunState& state;
        QString planHash{};
        QString home{};
        QString computer{};
        /// Called after each write, with kTakenOver if a host has refused it.
        std::function<void(const Result<bool>&)> onWritten{};
    };
    explicit RunPublisher(Options options);

    [[nodiscard]] bool isOffered() const;
    [[nodiscard]] bool isWriting() const { return m_writes > 0; }

    /// Call it after each event. The end of the run is sent at once, anything else a little later.
    void follow(bool isJournalled);
    /// Sends the record now. It precedes later requests to the same hosts.
    void flush();
    /// Like `flush`, but resolves when an action may follow. Fails only with kTakenOver.
    [[nodiscard]] Async<bool> writeAhead();
    /// Precedes each request for the lease, and fails if the run may have been taken over.
    [[nodiscard]] Async<bool> confirm();

private:
    [[nodiscard]] Epoch epoch() const;
    [[nodiscard]] Async<bool> write(bool evenIfSame);

    Options m_of;
    QByteArray m_planYaml;
    std::optional<RunRecord> m_sent;
    TimePoint m_sentAt;
    TimePoint m_createdAt;
    QTimer m_soon;
    int m_writes = 0;
    bool m_isInDoubt = false; ///< `confirm` has not succeeded, so the record is not ours to write
};

} // namespace quorate::service
