// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Time.h"

#include <QLoggingCategory>

/// What goes into the log. The categories are silent unless a LogFile (core/log) exists. Never log
/// a secret, the headers or body of a request, or the output of a command.
namespace quorate::log {

Q_DECLARE_LOGGING_CATEGORY(app)    ///< the program itself
Q_DECLARE_LOGGING_CATEGORY(http)   ///< requests and TLS handshakes
Q_DECLARE_LOGGING_CATEGORY(ssh)    ///< commands and transfers
Q_DECLARE_LOGGING_CATEGORY(poll)   ///< routine reads of either kind; they have their own file
Q_DECLARE_LOGGING_CATEGORY(gate)   ///< verdicts of the quorum gate
Q_DECLARE_LOGGING_CATEGORY(run)    ///< phases and steps of runs
Q_DECLARE_LOGGING_CATEGORY(change) ///< entries of the activity log
Q_DECLARE_LOGGING_CATEGORY(error)  ///< errors that the user was shown

/// Logs an error that is shown to the user.
void failure(const Error& shown);

/// Logs an error that has no caller to return to, such as a failed write in the background.
void warning(const Error& cause);
void warnIfFailed(const Result<void>& result);

/// One request or remote command. A call that only reads is logged under `poll`, unless it has
/// just begun to fail, fails differently, or works again. Can be used on any thread.
struct Call {
    const QLoggingCategory& (*category)() = http;
    QString what{}; ///< "GET https://node-1:443/api/v1/node"; identifies the call between polls
    bool readsOnly = false;

    void sent() const;
    /// `status` is the HTTP status or the exit status.
    void answered(int status, bool isGood, Millis took) const;
    void failed(const Error& cause, Millis took) const;
};

} // namespace quorate::log
