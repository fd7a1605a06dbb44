// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/TerminalPrompter.h"

#include "app/quoratectl/Output.h"
#include "app/quoratectl/Session.h"

#include <QRegularExpression>
#include <QSocketNotifier>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>
#endif

namespace quorate::ctl {
namespace {

using Typed = std::shared_ptr<const Secret>;

Error notAnswered(const Prompt& prompt, const QString& cure)
{
    if (const auto key =
            QRegularExpression(QStringLiteral("SHA256:[A-Za-z0-9+/]+")).match(prompt.text);
        key.hasMatch() && prompt.kind == Prompt::Kind::Confirmation) {
        return makeError(ErrorKind::Tls, QStringLiteral("host-key-unknown"),
                         QStringLiteral("The host key of %1 is not known; it is %2")
                             .arg(prompt.host, key.captured()),
                         QStringLiteral("Verify this fingerprint, then accept it on a terminal or "
                                        "add it to your known hosts"));
    }
    return makeError(ErrorKind::Unauthorized, QStringLiteral("prompt-declined"),
                     (prompt.isRetry ? QStringLiteral("%1 rejected the answer to \"%2\"")
                                     : QStringLiteral("%1 asks \"%2\", and no answer was given"))
                         .arg(prompt.host, prompt.text.simplified()),
                     cure);
}

#ifdef Q_OS_UNIX
/// Reads one line from the terminal, and restores its settings afterwards.
class TerminalLine final : public QObject {
public:
    TerminalLine(int terminal, Prompt prompt, QObject* parent)
        : QObject(parent)
        , m_terminal(terminal)
        , m_prompt(std::move(prompt))
        , m_notifier(terminal, QSocketNotifier::Read)
    {
        ::tcgetattr(m_terminal, &m_before);
        termios quiet = m_before;
        // Ctrl-C ends the line instead of the program, so that the echo always comes back.
        quiet.c_lflag &=
            ~tcflag_t(m_prompt.kind == Prompt::Kind::Confirmation ? ISIG : ISIG | ECHO);
        quiet.c_cc[VEOL] = kControlC;
        ::tcsetattr(m_terminal, TCSAFLUSH, &quiet);
        connect(&m_notifier, &QSocketNotifier::activated, this, [this] { read(); });
    }
    ~TerminalLine() override { restore(); }

    [[nodiscard]] Async<Typed> answer() const { return m_out.future(); }

private:
    static constexpr char kControlC = 3;
    static constexpr qsizetype kLineMax = 4096;

    void restore()
    {
        if (m_terminal >= 0) {
            m_notifier.setEnabled(false);
            ::tcsetattr(m_terminal, TCSANOW, &m_before);
            ::close(std::exchange(m_terminal, -1));
        }
    }

    void read()
    {
        QByteArray line(kLineMax, '\0');
        line.truncate(
            std::max<qsizetype>(::read(m_terminal, line.data(), std::size_t(line.size())), 0));
        restore();
        deleteLater();
        const bool isComplete = line.endsWith('\n');
        line.chop(1);
        const bool isRefused = m_prompt.kind == Prompt::Kind::Confirmation
                                   ? line.trimmed().toLower() != "yes"
                                   : line.isEmpty();
        if (!isComplete || isRefused) {
            wipeBytes(line);
            m_out.resolve(fail(
                notAnswered(m_prompt, QStringLiteral("Repeat the command to be asked again"))));
        } else {
            m_out.resolve(std::make_shared<const Secret>(std::move(line)));
        }
    }

    int m_terminal;
    Prompt m_prompt;
    QSocketNotifier m_notifier;
    termios m_before{};
    Resolver<Typed> m_out;
};
#endif

Async<Typed> askOnTerminal(const Prompt& prompt, [[maybe_unused]] QObject* owner)
{
#ifdef Q_OS_UNIX
    if (const int terminal =
            ::isatty(STDERR_FILENO) == 1 ? ::open("/dev/tty", O_RDONLY | O_CLOEXEC) : -1;
        terminal >= 0) {
        Async<Typed> answer = (new TerminalLine(terminal, prompt, owner))->answer();
        printError((prompt.isRetry ? QStringLiteral("That was rejected. Logging in to %1:")
                                   : QStringLiteral("Logging in to %1:"))
                       .arg(prompt.host));
        printErrorLines(prompt.text);
        return answer;
    }
#endif
    return ready<Typed>(fail(notAnswered(
        prompt,
        QStringLiteral("Run this on a terminal, or give a password with --password-stdin"))));
}

} // namespace

Prompter terminalPrompter(const Arguments& arguments, QObject* owner)
{
    const auto given = std::make_shared<std::optional<Result<std::shared_ptr<Secret>>>>();
    return [arguments, owner, given](const Prompt& prompt) {
        if (prompt.kind != Prompt::Kind::Password || !arguments.has("--password-stdin")) {
            return askOnTerminal(prompt, owner);
        }
        if (prompt.isRetry) {
            return ready<Typed>(
                fail(notAnswered(prompt, QStringLiteral("Check the password on standard input"))));
        }
        if (!*given) {
            *given = readPassword(arguments);
        }
        return ready<Typed>(
            (*given)->map([](const std::shared_ptr<Secret>& password) { return Typed(password); }));
    };
}

} // namespace quorate::ctl
