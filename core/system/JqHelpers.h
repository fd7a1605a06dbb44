// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Resolver.h"

#include <QJsonObject>
#include <QProcess>
#include <QTimer>

#include <array>
#include <deque>
#include <optional>
#include <set>

namespace quorate::systems {

/// Protocol error "bad-observation".
[[nodiscard]] Error jqFailure(const Text& why);

/// The child processes (app/helper) that run jq programs for any number of clusters. A program can
/// loop, exhaust memory or read the environment, so they have limits and an empty environment.
///
/// The limit is on processor time, so a busy computer does not make a program fail. A call gets a
/// short time first, and its whole time only in a lane for slow calls. Each lane has one process,
/// which starts when it is needed; while all programs are quick, there is only one.
class JqHelpers final : public QObject {
public:
    struct Call {
        const QObject* owner = nullptr;
        QString node{};
        QString program{};
        QJsonValue input{}; ///< null: the program is only compiled
        Millis processorTimeMax{};
        qint64 replyBytesMax = 0;
    };

    /// A helper that gets no processor is reported to `clock` as an overload.
    explicit JqHelpers(std::shared_ptr<const Clock> clock);
    ~JqHelpers() override;
    Q_DISABLE_COPY_MOVE(JqHelpers)

    /// Returns {"outputs": […], "errors": […]}.
    [[nodiscard]] Async<QJsonObject> send(Call call);
    /// Cancels the calls of `owner`.
    void forget(const QObject* owner);

private:
    enum class Pace {
        Quick,
        ProgramWasSlow, ///< for another caller
        CallerWasSlow,  ///< last time
        Slow            ///< has used up its short time
    };
    struct Pending {
        Call call{};
        std::optional<Resolver<QJsonObject>> reply{}; ///< empty once it is cancelled
        TimePoint madeAt{};
        bool isSlow = false;
    };
    struct Lane {
        QProcess* process = nullptr;
        /// The first is being evaluated. Sending one at a time would cost each call a turn of the
        /// event loop, which is long when there are many clusters.
        std::deque<Pending> sent{};
        QTimer overdue{};
        int timesOverdue = 0;
    };
    using Caller = std::tuple<const QObject*, QString, QString>; ///< owner, node and program

    [[nodiscard]] static Caller callerOf(const Call& call);
    [[nodiscard]] Pace paceOf(const Pending& pending) const;
    void dispatch();
    void begin(Lane& lane, Pending pending);
    void startProcess(Lane& lane);
    void read(Lane& lane);
    void onOutOfTime(Lane& lane);
    void onOverdue(Lane& lane);
    void abort(Lane& lane, const Error& error);
    static void timeFirst(Lane& lane);
    [[nodiscard]] static Millis timeOf(const Pending& pending);
    template <typename Test>
    [[nodiscard]] std::vector<Pending> takeWaiting(const Test& test);
    /// Returns the call that it was evaluating. The others wait again.
    [[nodiscard]] std::optional<Pending> dropProcess(Lane& lane);

    std::shared_ptr<const Clock> m_clock;
    std::array<Lane, 4> m_lanes; ///< by Pace
    std::deque<Pending> m_waiting;
    std::set<QString> m_slowPrograms;
    std::set<Caller> m_slowCallers;
};

} // namespace quorate::systems
