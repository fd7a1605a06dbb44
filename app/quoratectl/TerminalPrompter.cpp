// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/TerminalPrompter.h"

#include "app/quoratectl/Output.h"
#include "app/quoratectl/Session.h"
#include "core/os/Os.h"

#include <QRegularExpression>

namespace quorate::ctl {
namespace {

using Typed = std::shared_ptr<const Secret>;

Error notAnswered(const Prompt& prompt, const Text& cure)
{
    if (prompt.host.isEmpty()) { // a secret setting
        return makeError(ErrorKind::Precondition, QStringLiteral("secret-needed"),
                         Text::tr("\"%1\" has no value. Provide one with --secret ID=FILE")
                             .arg(prompt.text.translated().chopped(1)));
    }
    if (const auto key = QRegularExpression(QStringLiteral("SHA256:[A-Za-z0-9+/]+"))
                             .match(prompt.text.english());
        key.hasMatch() && prompt.kind == Prompt::Kind::Confirmation) {
        return makeError(ErrorKind::Tls, QStringLiteral("host-key-unknown"),
                         Text::tr("The host key of %1 is unknown. Its fingerprint is %2")
                             .arg(prompt.host, key.captured()),
                         Text::tr("Verify the fingerprint, then accept it in an interactive "
                                  "terminal or add it to your known_hosts file"));
    }
    return makeError(ErrorKind::Unauthorized, QStringLiteral("prompt-declined"),
                     (prompt.isRetry ? Text::tr("%1 rejected the response to \"%2\"")
                                     : Text::tr("%1 prompted \"%2\", and no response was given"))
                         .arg(prompt.host, prompt.text.translated().simplified()),
                     cure);
}

Result<Typed> answerIn(QByteArray line, const Prompt& prompt)
{
    const bool isComplete = line.endsWith('\n');
    line.chop(1);
    const bool isRefused = prompt.kind == Prompt::Kind::Confirmation
                               ? line.trimmed().toLower() != "yes"
                               : line.isEmpty();
    if (!isComplete || isRefused) {
        wipeBytes(line);
        return fail(notAnswered(prompt, Text::tr("Run the command again to retry")));
    }
    return std::make_shared<const Secret>(std::move(line));
}

Async<Typed> askOnTerminal(const Prompt& prompt, QObject* owner, bool isInputUsedUp = false)
{
    const auto out = std::make_shared<Resolver<Typed>>();
    const auto echo = prompt.kind == Prompt::Kind::Confirmation ? os::Echo::On : os::Echo::Off;
    if (os::readTerminalLine(echo, owner, [out, prompt](QByteArray line) {
            out->resolve(answerIn(std::move(line), prompt));
        })) {
        if (!prompt.host.isEmpty()) {
            printError((prompt.isRetry ? Text::tr("Authentication failed. Signing in to %1:")
                                       : Text::tr("Signing in to %1:"))
                           .arg(prompt.host));
        }
        printErrorLines(prompt.text);
        return out->future();
    }
    if (isInputUsedUp) {
        return ready<Typed>(fail(notAnswered(
            prompt, Text::tr("Standard input has no password for SSH or sudo. Use an SSH key, or "
                             "run the command in an interactive terminal"))));
    }
    return ready<Typed>(fail(
        notAnswered(prompt, prompt.kind == Prompt::Kind::Password
                                ? Text::tr("Run the command in an interactive terminal, or provide "
                                           "a password with --password-stdin")
                                : Text::tr("Run the command in an interactive terminal"))));
}

} // namespace

Prompter terminalPrompter(const Arguments& arguments, QObject* owner)
{
    const auto given = std::make_shared<std::optional<Result<std::shared_ptr<Secret>>>>();
    return [arguments, owner, given](const Prompt& prompt) {
        if (prompt.kind != Prompt::Kind::Password || prompt.host.isEmpty()
            || !arguments.has("--password-stdin")) {
            return askOnTerminal(prompt, owner);
        }
        if (prompt.isRetry && *given && **given) {
            return ready<Typed>(
                fail(notAnswered(prompt, Text::tr("Check the password on standard input"))));
        }
        if (!*given) {
            *given = readPassword(arguments);
        }
        // The only line may have been the password for --user.
        return **given ? ready<Typed>(Typed((*given)->value()))
                       : askOnTerminal(prompt, owner, /*isInputUsedUp=*/true);
    };
}

} // namespace quorate::ctl
