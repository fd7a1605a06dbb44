// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Time.h"
#include "core/platform/kubernetes/config/KubeIdentity.h"

#include <QProcessEnvironment>

#include <functional>
#include <stop_token>

namespace quorate::platform::kubernetes {

/// A plug-in command as shown to the user for approval before its first run. `key` is the SHA-256
/// of everything shown, so a different program, argument or variable needs a new approval.
struct ExecCommand {
    QString program; ///< absolute; some programs behave differently depending on this name
    QString file;    ///< `program` with symbolic links resolved
    QStringList arguments;
    /// NAME=value as set by the kubeconfig; shown because a variable can make any program load
    /// other code. If the name suggests a token, secret, password or key, the value is "…".
    QStringList environment;
    QString installHint;
    QByteArray key;
    [[nodiscard]] QString text() const; ///< one line, as in a shell
};

/// Asks whether a command may be run. The caller remembers an approval by `key`.
using ExecConsent = std::function<Async<bool>(ExecCommand command)>;

/// What a plug-in returned: a token, a client certificate, or both.
struct ExecResult {
    SecretPtr token;
    SecretPtr certificatePem;
    SecretPtr keyPem;
    std::optional<TimePoint> expiresAt; ///< none: good until the server refuses it
};

struct ExecLimits {
    Millis total{60'000}; ///< our own choice: a cloud sign-in in a browser takes half a minute
    qint64 outputBytesMax = 1024 * 1024;
    qint64 errorBytesMax = 16 * 1024; ///< how much of the end of standard error is kept
};

/// Finds the program on the search path of `environment` (or at its absolute path). Errors:
/// NotFound "exec-plugin-absent" with the install hint; Validation if the plug-in cannot run here
/// (it needs a terminal).
[[nodiscard]] Result<ExecCommand> describeExec(const ExecSpec& spec,
                                               const QProcessEnvironment& environment);
/// The ExecCredential passed to the plug-in in KUBERNETES_EXEC_INFO.
QByteArray execInfo(const ExecSpec& spec, const ExecCluster& cluster);
/// Parses the plug-in's output. Protocol error "exec-plugin-answer".
[[nodiscard]] Result<ExecResult> readExecCredential(const QByteArray& output,
                                                    const QString& apiVersion);
/// Turns a plug-in's error output into printable, truncated text. Masks `secrets` and anything that
/// looks like a secret.
QString maskedText(const QByteArray& text, const std::vector<SecretPtr>& secrets);

/// Runs the plug-in without a shell or standard input. Errors: Timeout "exec-plugin-timeout",
/// Unauthorized "exec-plugin-failed" (with its masked standard error), Cancelled. `onSaid` gets
/// that masked text whenever it grows, because it may hold a code that the user has to enter.
[[nodiscard]] Async<ExecResult> runExec(const ExecSpec& spec, const ExecCommand& command,
                                        const ExecCluster& cluster,
                                        const QProcessEnvironment& environment, ExecLimits limits,
                                        std::stop_token stop,
                                        std::function<void(const QString&)> onSaid = {});

} // namespace quorate::platform::kubernetes
