// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Os.h"

#include <QCoreApplication>
#include <QWinEventNotifier>

#include <qt_windows.h>

#include <fcntl.h>
#include <io.h>

#include <cstdlib>
#include <utility>

namespace quorate::os {
namespace {

HANDLE handleOf(std::FILE* file) { return reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(file))); }

HANDLE interruptEvent()
{
    static const HANDLE event = CreateEventW(nullptr, FALSE, FALSE, nullptr);
    return event;
}

/// Windows calls this on a thread of its own.
BOOL WINAPI onControl(DWORD kind)
{
    return (kind == CTRL_C_EVENT || kind == CTRL_BREAK_EVENT) && SetEvent(interruptEvent()) != 0;
}

class InterruptCatcher final : public QWinEventNotifier {
public:
    explicit InterruptCatcher(const std::function<void()>& handler)
        : QWinEventNotifier(interruptEvent())
    {
        connect(this, &QWinEventNotifier::activated, this, handler);
        SetConsoleCtrlHandler(onControl, TRUE);
    }
    ~InterruptCatcher() override { SetConsoleCtrlHandler(onControl, FALSE); }
};

/// Reads single keys, because the console can read a whole line only by blocking.
class TerminalLine final : public QWinEventNotifier {
public:
    TerminalLine(Qt::HANDLE console, Echo echo, const std::function<void(QByteArray)>& done,
                 QObject* parent)
        : QWinEventNotifier(console, parent)
        , m_echo(echo)
    {
        GetConsoleMode(console, &m_before);
        SetConsoleMode(console, 0); // Ctrl-C ends the line instead of the program
        FlushConsoleInputBuffer(console);
        connect(this, &QWinEventNotifier::activated, this, [this, done] {
            if (takeKey()) {
                restore();
                deleteLater();
                done(m_line.toUtf8());
            }
        });
    }
    ~TerminalLine() override
    {
        restore();
        m_line.fill(u' ');
    }

private:
    static constexpr char16_t kControlC = 3;
    static constexpr char16_t kControlD = 4;

    void restore()
    {
        if (isEnabled()) {
            setEnabled(false);
            SetConsoleMode(handle(), m_before);
            CloseHandle(handle());
        }
    }

    /// Returns whether the line has ended.
    bool takeKey()
    {
        INPUT_RECORD input{};
        DWORD count = 0;
        if (ReadConsoleInputW(handle(), &input, 1, &count) == 0) {
            return true;
        }
        const KEY_EVENT_RECORD& event = input.Event.KeyEvent;
        const char16_t key =
            input.EventType == KEY_EVENT && event.bKeyDown != 0 ? event.uChar.UnicodeChar : 0;
        QString shown;
        if (key == u'\b' && !m_line.isEmpty()) {
            m_line.chop(1);
            shown = QStringLiteral("\b \b");
        } else if (key == u'\r' || key >= u' ') {
            shown = QChar(key == u'\r' ? u'\n' : key);
            m_line += shown;
        }
        if (m_echo == Echo::On) {
            WriteConsoleW(handleOf(stderr), shown.utf16(), DWORD(shown.size()), &count, nullptr);
        }
        return key == u'\r' || key == kControlC || key == kControlD;
    }

    Echo m_echo;
    DWORD m_before = 0;
    QString m_line;
};

} // namespace

void prepareProcess()
{
#ifdef __MINGW32__
    // When a std::thread ends, MinGW frees its thread_local objects before it destroys them. Qt has
    // such an object for regular expressions that are compiled to machine code.
    qputenv("QT_ENABLE_REGEXP_JIT", "0");
#endif
    for (std::FILE* file : {stdin, stdout, stderr}) {
        if (_fileno(file) < 0) { // a program with a window may have no streams
            continue;
        }
        keepFromChildren(file);
        DWORD mode = 0;
        if (GetConsoleMode(handleOf(file), &mode) == 0) {
            _setmode(_fileno(file), _O_BINARY);
        } else if (file != stdin) {
            SetConsoleMode(handleOf(file), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
        }
    }
    static const UINT pageBefore = GetConsoleOutputCP();
    SetConsoleOutputCP(CP_UTF8);
    std::atexit([] { SetConsoleOutputCP(pageBefore); });
}

std::unique_ptr<QObject> catchInterrupts(const std::function<void()>& handler)
{
    return std::make_unique<InterruptCatcher>(handler);
}

bool isTerminal(std::FILE* file)
{
    DWORD mode = 0; // _isatty would take NUL for a terminal
    return _fileno(file) >= 0 && GetConsoleMode(handleOf(file), &mode) != 0;
}

bool readTerminalLine(Echo echo, QObject* owner, const std::function<void(QByteArray)>& done)
{
    const HANDLE console = isTerminal(stderr) ? CreateFileW(L"CONIN$", GENERIC_READ | GENERIC_WRITE,
                                                            FILE_SHARE_READ | FILE_SHARE_WRITE,
                                                            nullptr, OPEN_EXISTING, 0, nullptr)
                                              : INVALID_HANDLE_VALUE;
    if (console != INVALID_HANDLE_VALUE) {
        new TerminalLine(console, echo, done, owner);
    }
    return console != INVALID_HANDLE_VALUE;
}

} // namespace quorate::os
