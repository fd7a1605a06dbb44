// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/ExecPlugin.h"

#include "core/base/RunProgram.h"

namespace quorate::platform::kubernetes {
namespace {

QString withoutSecrets(const QByteArray& errors, const ExecSpec& spec)
{
    std::vector<SecretPtr> secrets;
    secrets.reserve(spec.environment.size());
    for (const auto& variable : spec.environment) {
        secrets.push_back(variable.second);
    }
    return maskedText(errors, secrets);
}

Error execFailure(const ProgramEnd& end, const ExecSpec& spec, const QString& program,
                  const ExecLimits& limits)
{
    const QString said = withoutSecrets(end.errors, spec);
    Text how = Text::tr("The credential plug-in %1 crashed").arg(spec.command);
    switch (end.how) {
    case ProgramEnd::How::NotStarted:
        return makeError(ErrorKind::Unauthorized, QStringLiteral("exec-plugin-failed"),
                         Text::tr("The credential plug-in %1 cannot be started: %2")
                             .arg(program, said.left(200)),
                         Text::tr("Check that the program can run on this computer"));
    case ProgramEnd::How::TooMuchOutput:
        return makeError(ErrorKind::Protocol, QStringLiteral("exec-plugin-answer"),
                         Text::tr("The output of the credential plug-in exceeds %1 bytes")
                             .arg(limits.outputBytesMax),
                         Text::tr("Run the plug-in in a terminal to check its output"));
    case ProgramEnd::How::TimedOut:
        how = Text::tr("The credential plug-in %1 did not respond within %2 s")
                  .arg(spec.command,
                       QString::number(std::chrono::duration<double>(limits.total).count()));
        return makeError(
            ErrorKind::Timeout, QStringLiteral("exec-plugin-timeout"),
            Text::join({how, said}, ": "),
            Text::tr("Run the plug-in in a terminal. It may be waiting for you to sign in"));
    case ProgramEnd::How::Exited:
        how = Text::tr("The credential plug-in %1 exited with code %2")
                  .arg(spec.command, end.exitCode);
        break;
    case ProgramEnd::How::Crashed: break;
    }
    return makeError(ErrorKind::Unauthorized, QStringLiteral("exec-plugin-failed"),
                     Text::join({how, said}, ": "),
                     Text::tr("Run the plug-in in a terminal and sign in if prompted"));
}

} // namespace

Async<ExecResult> runExec(const ExecSpec& spec, const ExecCommand& command,
                          const ExecCluster& cluster, const QProcessEnvironment& environment,
                          ExecLimits limits, std::stop_token stop,
                          std::function<void(const QString&)> onSaid)
{
    ProgramCall call{.program = command.program,
                     .arguments = command.arguments,
                     .environment = environment,
                     .timeout = limits.total,
                     .outputBytesMax = limits.outputBytesMax,
                     .errorBytesMax = limits.errorBytesMax};
    for (const auto& [name, value] : spec.environment) {
        call.environment.insert(name, QString::fromUtf8(value->reveal()));
    }
    call.environment.insert(QStringLiteral("KUBERNETES_EXEC_INFO"),
                            QString::fromUtf8(execInfo(spec, cluster)));
    if (onSaid) {
        call.onErrors = [spec, onSaid = std::move(onSaid)](const QByteArray& errors) {
            onSaid(withoutSecrets(errors, spec));
        };
    }
    return andThen(
        runProgram(std::move(call), nullptr, std::move(stop)),
        [spec, program = command.program, limits](const ProgramEnd& end) -> Result<ExecResult> {
            if (!end.hasSucceeded()) {
                return fail(execFailure(end, spec, program, limits));
            }
            return readExecCredential(end.output->reveal(), spec.apiVersion);
        });
}

} // namespace quorate::platform::kubernetes
