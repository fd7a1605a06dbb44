// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/JqHelpers.h"

#include "core/base/HelperProgram.h"
#include "core/base/Json.h"
#include "core/base/Overload.h"
#include "core/os/Os.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::systems {
namespace {

constexpr int kReplyValuesMax = 2'000'000;
/// A poll's program takes a few milliseconds, once it is compiled.
constexpr Millis kShortTime{250};
/// A helper is short of a processor if it takes this long, and twice the time that it may use.
constexpr Millis kOverdueAfter = Seconds(2);
constexpr int kTimesOverdueMax = 12;

} // namespace

Error jqFailure(const Text& why)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("bad-observation"),
                     Text::tr("The jq program of the system definition failed: %1").arg(why),
                     Text::tr("Test the definition against this host to see the raw responses"));
}

JqHelpers::JqHelpers(std::shared_ptr<const Clock> clock)
    : m_clock(std::move(clock))
{
    for (Lane& lane : m_lanes) {
        connect(&lane.overdue, &QTimer::timeout, this, [this, &lane] { onOverdue(lane); });
    }
}

JqHelpers::~JqHelpers()
{
    for (QProcess* process : findChildren<QProcess*>()) { // also those that are ending
        process->disconnect();
        process->kill();
        process->waitForFinished();
    }
}

Async<QJsonObject> JqHelpers::send(Call call)
{
    const Resolver<QJsonObject> reply;
    m_waiting.push_back({std::move(call), reply});
    dispatch();
    return reply.future();
}

template <typename Test>
std::vector<JqHelpers::Pending> JqHelpers::takeWaiting(const Test& test)
{
    std::vector<Pending> taken;
    std::ranges::copy_if(m_waiting, std::back_inserter(taken), test);
    std::erase_if(m_waiting, test);
    return taken;
}

void JqHelpers::forget(const QObject* owner)
{
    // They are cancelled at the end, when this object is in order again.
    std::vector<Pending> cancelled =
        takeWaiting([owner](const Pending& each) { return each.call.owner == owner; });
    for (Lane& lane : m_lanes) {
        if (lane.current && lane.current->call.owner == owner) {
            cancelled.push_back({.reply = std::exchange(lane.current->reply, std::nullopt)});
        }
    }
    std::erase_if(m_slowCallers,
                  [owner](const Caller& each) { return std::get<0>(each) == owner; });
}

JqHelpers::Caller JqHelpers::callerOf(const Call& call)
{
    return {call.owner, call.node, call.program};
}

JqHelpers::Pace JqHelpers::paceOf(const Pending& pending) const
{
    if (pending.isSlow) {
        return Pace::Slow;
    }
    if (!m_slowPrograms.contains(pending.call.program)) {
        return Pace::Quick;
    }
    return m_slowCallers.contains(callerOf(pending.call)) ? Pace::CallerWasSlow
                                                          : Pace::ProgramWasSlow;
}

void JqHelpers::dispatch()
{
    for (auto next = m_waiting.begin(); next != m_waiting.end();) {
        Lane& lane = m_lanes.at(std::size_t(paceOf(*next)));
        if (lane.current) {
            ++next;
            continue;
        }
        begin(lane, std::move(*next));
        next = m_waiting.erase(next);
    }
}

void JqHelpers::begin(Lane& lane, Pending pending)
{
    const Call& call = pending.call;
    const Millis time =
        pending.isSlow ? call.processorTimeMax : std::min(kShortTime, call.processorTimeMax);
    if (lane.process == nullptr) {
        startProcess(lane);
    }
    const QJsonArray request{call.program, call.input, qint64{call.processorTimeMax.count()},
                             qint64{time.count()}};
    lane.process->write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
    lane.current = std::move(pending);
    lane.timesOverdue = 0;
    lane.overdue.start(kOverdueAfter + 2 * time);
}

void JqHelpers::startProcess(Lane& lane)
{
    auto* process = lane.process = new QProcess(this);
    QProcessEnvironment environment; // an empty one would be inherited
    environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C"));
    process->setProcessEnvironment(environment);
    process->setStandardErrorFile(QProcess::nullDevice());
    os::giveOwnGroup(*process); // Ctrl-C is meant for the run
    connect(process, &QProcess::readyRead, this, [this, &lane] { read(lane); });
    connect(process, &QProcess::finished, this, [this, &lane](int status) {
        if (status == os::kOutOfTime && lane.current) {
            onOutOfTime(lane);
        } else {
            abort(lane, jqFailure(Text::tr("it ran out of memory or crashed")));
        }
    });
    const auto onError = [this, &lane, process](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart || lane.process != process) {
            return;
        }
        abort(lane, helperProgram().isEmpty()
                        ? jqFailure(Text::tr(
                            "quorate-helper is missing from the program folder; reinstall Quorate"))
                        : makeError(ErrorKind::Internal, kOverloaded,
                                    Text::tr("This computer cannot start quorate-helper: %1")
                                        .arg(process->errorString())));
    };
    connect(process, &QProcess::errorOccurred, this, onError, Qt::QueuedConnection);
    process->start(helperProgram(), {QStringLiteral("--jq")});
}

void JqHelpers::read(Lane& lane)
{
    const JsonLimits limits{.bytesMax = lane.current ? lane.current->call.replyBytesMax : 0,
                            .valuesMax = kReplyValuesMax};
    if (lane.process->bytesAvailable() > limits.bytesMax) {
        abort(lane, jqFailure(Text::tr("its output is too large")));
    } else if (lane.process->canReadLine()) {
        finish(lane,
               parseJsonObject(lane.process->readLine(), limits).map_error([](const Error& error) {
                   return jqFailure(error.message);
               }));
    }
}

void JqHelpers::onOutOfTime(Lane& lane)
{
    dropProcess(lane);
    lane.overdue.stop();
    Pending late = *std::exchange(lane.current, std::nullopt);
    m_slowPrograms.insert(late.call.program);
    if (!late.isSlow) {
        if (late.reply) {
            m_slowCallers.insert(callerOf(late.call));
            late.isSlow = true;
            m_waiting.push_back(std::move(late));
        }
        dispatch();
        return;
    }
    // The other slow calls of this program would each wait for all those before them to time out.
    std::vector<Pending> failed = takeWaiting([&late](const Pending& each) {
        return each.isSlow && each.call.program == late.call.program;
    });
    failed.push_back(late);
    dispatch();
    for (const Pending& each : failed) {
        if (each.reply) {
            each.reply->resolve(
                fail(jqFailure(Text::tr("it did not finish within %1")
                                   .arg(toDurationText(late.call.processorTimeMax)))));
        }
    }
}

void JqHelpers::onOverdue(Lane& lane)
{
    m_clock->noteOverload();
    if (++lane.timesOverdue >= kTimesOverdueMax) {
        abort(lane, overloadError());
    }
}

void JqHelpers::dropProcess(Lane& lane)
{
    QProcess* process = std::exchange(lane.process, nullptr);
    process->disconnect();
    if (process->state() == QProcess::NotRunning) {
        process->deleteLater();
        return;
    }
    connect(process, &QProcess::finished, process, &QObject::deleteLater);
    process->kill();
}

void JqHelpers::abort(Lane& lane, const Error& error)
{
    dropProcess(lane);
    finish(lane, fail(error));
}

void JqHelpers::finish(Lane& lane, const Result<QJsonObject>& reply)
{
    lane.overdue.stop();
    const std::optional<Pending> done = std::exchange(lane.current, std::nullopt);
    if (done && !done->isSlow) {
        m_slowCallers.erase(callerOf(done->call));
    }
    dispatch();
    if (done && done->reply) {
        done->reply->resolve(reply);
    }
}

} // namespace quorate::systems
