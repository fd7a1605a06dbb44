// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Wait.h"

#include <algorithm>
#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>

namespace quorate::test {

namespace {

int slowness()
{
    static const int times = std::max(1, qEnvironmentVariableIntValue("QUORATE_TEST_SLOWNESS"));
    return times;
}

} // namespace

Millis waitLimit() { return Seconds(10); }

namespace detail {

void reportTimeout(const char* what, Millis limit, const Location& at)
{
    ADD_FAILURE_AT(at.file_name(), static_cast<int>(at.line()))
        << "waited " << limit.count() * slowness() << " ms for " << what;
}

void spinUntilFinished(QFutureWatcherBase& watcher, const std::function<void()>& start,
                       Millis limit)
{
    QEventLoop loop;
    QObject::connect(&watcher, &QFutureWatcherBase::finished, &loop, &QEventLoop::quit);
    QTimer::singleShot(limit * slowness(), &loop, &QEventLoop::quit);
    start();
    loop.exec();
}

} // namespace detail

bool waitUntil(const std::function<bool()>& predicate, Millis limit, const Location& at)
{
    constexpr Millis kLook{5};
    // One that starts a program or makes a handshake would keep a processor busy, and the server's
    // too.
    constexpr int kPauseFactor = 5;
    constexpr Millis kPauseMax{400};
    QEventLoop loop;
    bool reached = predicate();
    if (reached) {
        return true;
    }
    QTimer look;
    QObject::connect(&look, &QTimer::timeout, &loop, [&] {
        QElapsedTimer cost;
        cost.start();
        if (predicate()) {
            reached = true;
            look.stop();
            loop.quit();
        } else {
            look.start(std::clamp(Millis(cost.elapsed() * kPauseFactor), kLook, kPauseMax));
        }
    });
    look.start(kLook);
    QTimer::singleShot(limit * slowness(), &loop, &QEventLoop::quit);
    loop.exec();
    if (!reached) {
        detail::reportTimeout("the condition to hold", limit, at);
    }
    return reached;
}

void drainEvents()
{
    QCoreApplication::processEvents();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QCoreApplication::processEvents();
}

} // namespace quorate::test
