// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/TerminalPrompter.h"

#include "app/quoratectl/Output.h"
#include "app/quoratectl/Session.h"
#include "app/quoratectl/Signals.h"
#include "core/os/Os.h"

#include <QRegularExpression>
#include <QTimer>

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

/// Nullopt if there is no terminal. A signal ends the wait, and restores the terminal.
std::optional<Async<Typed>> readAnswer(const Prompt& prompt, Session& session)
{
    const Resolver<Typed> out;
    auto* wait = new Signals(&session);
    const auto finish = [out, wait](const Result<Typed>& answer) {
        wait->disconnect(wait);
        wait->deleteLater();
        out.resolve(answer);
    };
    QObject::connect(wait, &Signals::interrupted, wait, [&session, wait, finish, prompt] {
        const Result<Typed> none = answerIn({}, prompt);
        if (wait->isAlone()) {
            session.endWith(none.error());
        }
        Signals::reportDroppedPrompt();
        finish(none);
    });
    const auto take = [wait, finish, prompt](QByteArray line) {
        const bool isCutShort =
            !line.endsWith('\n'); // by Ctrl-C, or because the terminal is closed
        const Result<Typed> answer = answerIn(std::move(line), prompt);
        if (isCutShort && !wait->isAlone()) {
            Signals::interrupt();
        } else {
            finish(answer);
        }
    };
    const auto echo = prompt.kind == Prompt::Kind::Confirmation ? os::Echo::On : os::Echo::Off;
    if (!os::readTerminalLine(echo, wait, take)) {
        delete wait;
        return std::nullopt;
    }
    return out.future();
}

Async<Typed> askOnTerminal(const Prompt& prompt, Session& session, bool isInputUsedUp = false)
{
    if (Signals::hasCaught()) {
        // Queued, because the work that asks is still on the stack.
        QTimer::singleShot(0, &session, &Signals::reportDroppedPrompt);
        return ready<Typed>(answerIn({}, prompt));
    }
    if (const auto answer = readAnswer(prompt, session)) {
        if (!prompt.host.isEmpty()) {
            printError((prompt.isRetry ? Text::tr("Authentication failed. Signing in to %1:")
                                       : Text::tr("Signing in to %1:"))
                           .arg(prompt.host));
        }
        printErrorLines(prompt.text);
        return *answer;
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

Prompter terminalPrompter(Session& session)
{
    const auto given = std::make_shared<std::optional<Result<std::shared_ptr<Secret>>>>();
    return [&session, given](const Prompt& prompt) {
        const Arguments& arguments = session.arguments();
        if (prompt.kind != Prompt::Kind::Password || prompt.host.isEmpty()
            || !arguments.has("--password-stdin")) {
            return askOnTerminal(prompt, session);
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
                       : askOnTerminal(prompt, session, /*isInputUsedUp=*/true);
    };
}

} // namespace quorate::ctl
