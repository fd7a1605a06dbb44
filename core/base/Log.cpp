// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Log.h"

#include "core/base/HostOutput.h"

#include <QHash>

#include <mutex>

namespace quorate::log {

Q_LOGGING_CATEGORY(app, "quorate.app", QtCriticalMsg)
Q_LOGGING_CATEGORY(http, "quorate.http", QtCriticalMsg)
Q_LOGGING_CATEGORY(ssh, "quorate.ssh", QtCriticalMsg)
Q_LOGGING_CATEGORY(poll, "quorate.poll", QtCriticalMsg)
Q_LOGGING_CATEGORY(gate, "quorate.gate", QtCriticalMsg)
Q_LOGGING_CATEGORY(run, "quorate.run", QtCriticalMsg)
Q_LOGGING_CATEGORY(change, "quorate.change", QtCriticalMsg)
Q_LOGGING_CATEGORY(error, "quorate.error", QtCriticalMsg)

namespace {

constexpr qsizetype kFailingCallsMax = 4096; ///< beyond this, failures are logged as new again

/// Whether `problem` (empty: none) differs from what the same call had last time.
bool isNews(const QString& what, const QString& problem)
{
    static std::mutex mutex;
    static QHash<QString, QString> failing;
    const std::lock_guard lock(mutex);
    const QString before = failing.take(what);
    if (failing.size() >= kFailingCallsMax) {
        failing.clear();
    }
    if (!problem.isEmpty()) {
        failing.insert(what, problem);
    }
    return problem != before;
}

/// The outcome comes first, so that it survives when a long command is cut.
void logCall(const Call& call, bool isRoutine, bool isGood, const QString& outcome, Millis took)
{
    const auto category = isRoutine ? poll : call.category;
    const QString line =
        QStringLiteral("[%1, %2 ms] %3").arg(outcome, QString::number(took.count()), call.what);
    if (isGood) {
        qCInfo(category).noquote() << line;
    } else {
        qCWarning(category).noquote() << line;
    }
}

} // namespace

void warning(const Error& cause) { qWarning("%s", qUtf8Printable(describe(cause).english())); }

void warnIfFailed(const Result<void>& result)
{
    if (!result) {
        warning(result.error());
    }
}

void failure(const Error& shown)
{
    QStringList facts{toString(shown.kind), shown.code, shown.endpoint, shown.requestId};
    facts.removeAll(QString());
    const auto category = shown.code == QLatin1String("gate-refused") ? gate : error;
    qCWarning(category).noquote() << QStringLiteral("[%1] %2").arg(facts.join(QStringLiteral(", ")),
                                                                   forLog(describe(shown)));
}

void Call::sent() const
{
    if (readsOnly) {
        qCDebug(poll).noquote() << "[sending]" << what;
    } else {
        qCInfo(category).noquote() << "[sending]" << what;
    }
}

void Call::answered(int status, bool isGood, Millis took) const
{
    if (category().isWarningEnabled()) {
        const QString outcome = QStringLiteral("status %1").arg(status);
        logCall(*this, readsOnly && !isNews(what, isGood ? QString() : outcome), isGood, outcome,
                took);
    }
}

void Call::failed(const Error& cause, Millis took) const
{
    if (cause.httpStatus > 0) { // the message is the server's, which may quote the request
        answered(cause.httpStatus, false, took);
    } else if (category().isWarningEnabled()) {
        const bool isStopped = cause.kind == ErrorKind::Cancelled;
        logCall(*this, readsOnly && (isStopped || !isNews(what, cause.code)), isStopped,
                QStringLiteral("%1: %2").arg(cause.code, forLog(cause.message)), took);
    }
}

} // namespace quorate::log
