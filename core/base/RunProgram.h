// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Secret.h"
#include "core/base/Time.h"

#include <QProcessEnvironment>

#include <functional>
#include <stop_token>

namespace quorate {

struct ProgramCall {
    QString program{};
    QStringList arguments{};
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    QByteArray input{};
    Millis timeout{60'000};
    qint64 outputBytesMax = 1024LL * 1024;
    qint64 errorBytesMax = 16LL * 1024; ///< how much of the end of standard error is kept
    bool outputToErrors = false;        ///< like the shell's >&2
    std::function<void(const QByteArray& errors)> onErrors{}; ///< gets all that is kept so far
};

struct ProgramEnd {
    enum class How { Exited, Crashed, NotStarted, TimedOut, TooMuchOutput } how = How::Exited;
    int exitCode = 0;
    std::shared_ptr<const Secret> output{}; ///< never null; may be a credential
    QByteArray errors{};                    ///< for NotStarted, the system's reason

    [[nodiscard]] bool hasSucceeded() const { return how == How::Exited && exitCode == 0; }
};

/// Runs a program without a shell. It is killed, with its process group, when it exceeds a limit,
/// when `stop` is requested, or when `owner` (which may be null) is destroyed. The last two give
/// the only error, Cancelled.
[[nodiscard]] Async<ProgramEnd> runProgram(ProgramCall call, QObject* owner,
                                           std::stop_token stop = {});

} // namespace quorate
