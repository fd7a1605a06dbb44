// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/log/LogFile.h"

#include "core/base/Assert.h"
#include "core/base/Log.h"
#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"
#include "core/log/Redact.h"
#include "core/log/Streams.h"
#include "core/os/Os.h"

#include <QCoreApplication>
#include <QDir>
#include <QLockFile>

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/rotating_file_sink.h>

#include <mutex>

namespace quorate::log {
namespace {

// The logs must not fill the disk.
constexpr std::size_t kLogBytesMax = 5UL * 1024 * 1024;
constexpr std::size_t kOldLogsKept = 3;
constexpr std::size_t kOldPollLogsKept = 1;
constexpr int kWritersMax = 32;
constexpr qsizetype kLineCharactersMax = 4000;

constexpr auto kReadWrite = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
constexpr QLatin1String kOwnPrefix("quorate.");

spdlog::level::level_enum levelOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg: return spdlog::level::debug;
    case QtInfoMsg: return spdlog::level::info;
    case QtWarningMsg: return spdlog::level::warn;
    case QtCriticalMsg: return spdlog::level::err;
    case QtFatalMsg: break;
    }
    return spdlog::level::critical;
}

std::unique_ptr<spdlog::formatter> lineFormat()
{
    return std::make_unique<spdlog::pattern_formatter>("%Y-%m-%dT%H:%M:%S.%eZ %P %l %n: %v",
                                                       spdlog::pattern_time_type::utc);
}

/// False if the line could not be written.
bool writeLine(spdlog::sinks::sink& sink, const spdlog::details::log_msg& line)
{
    try {
        sink.log(line);
        sink.flush();
        return true;
    } catch (const spdlog::spdlog_ex&) {
        return false;
    }
}

/// Creates the file if necessary, so that spdlog never does: it would use the default permissions.
bool preparePrivate(const QString& path)
{
    QFile file(path);
    return mayWrite(path) && file.open(QIODevice::Append, kReadWrite);
}

/// Null if the file cannot be written.
spdlog::sink_ptr openRotating(const QString& path, std::size_t oldFilesKept)
{
    if (!preparePrivate(path)) {
        return {};
    }
    spdlog::file_event_handlers handlers;
    handlers.before_open = [path](const spdlog::filename_t&) { preparePrivate(path); };
    handlers.after_open = [](const spdlog::filename_t&, std::FILE* file) {
        os::keepFromChildren(file);
    };
    try {
        auto sink = std::make_shared<spdlog::sinks::rotating_file_sink_st>(
            QFile::encodeName(path).toStdString(), kLogBytesMax, oldFilesKept, false, handlers);
        sink->set_formatter(lineFormat());
        return sink;
    } catch (const spdlog::spdlog_ex&) {
        return {};
    }
}

} // namespace

class LogFile::Router {
public:
    Router(QString home, QString program, bool verbose)
        : m_home(std::move(home))
        , m_program(std::move(program))
        , m_terminal(verbose ? lineFormat() : nullptr)
    {
        const std::lock_guard lock(s_mutex);
        QUORATE_ASSERT(s_active == nullptr);
        s_active = this;
        m_previous = qInstallMessageHandler(handle);
    }
    Router(const Router&) = delete;
    Router& operator=(const Router&) = delete;
    ~Router()
    {
        const std::lock_guard lock(s_mutex);
        qInstallMessageHandler(m_previous);
        s_active = nullptr;
    }

private:
    static void handle(QtMsgType type, const QMessageLogContext& context, const QString& text)
    {
        const std::lock_guard lock(s_mutex);
        if (s_active != nullptr) {
            s_active->route(type, context, text);
        }
    }

    void route(QtMsgType type, const QMessageLogContext& context, const QString& text)
    {
        const QLatin1String category(context.category != nullptr ? context.category : "default");
        const bool isOwn = category.startsWith(kOwnPrefix);
        const QLatin1String name = category.mid(isOwn ? kOwnPrefix.size() : 0);

        const std::string safe = visibleText(redacted(text).left(kLineCharactersMax)).toStdString();
        const spdlog::details::log_msg line({name.data(), static_cast<std::size_t>(name.size())},
                                            levelOf(type), safe);
        if (category == QLatin1String(poll().categoryName())) {
            writeFile(m_polls, "-polls.log", kOldPollLogsKept, line);
        } else {
            writeFile(m_main, ".log", kOldLogsKept, line);
        }
        if (!isOwn && type != QtFatalMsg && StreamWriter::exists()) {
            writeStream(stderr, QByteArray::fromStdString(safe) + '\n');
        } else if (!isOwn) {
            m_previous(type, context, text); // where it would appear without a log
        } else if (m_terminal) {
            spdlog::memory_buf_t shown;
            m_terminal->format(line, shown);
            writeStream(stderr, QByteArray(shown.data(), qsizetype(shown.size())));
        }
    }

    /// After a failure, the next line tries again: the disk may have room by then.
    void writeFile(spdlog::sink_ptr& sink, const char* suffix, std::size_t oldFilesKept,
                   const spdlog::details::log_msg& line)
    {
        if (!sink && claimName()) {
            sink = openRotating(m_stem + QLatin1String(suffix), oldFilesKept);
            const std::string versions = QStringLiteral("%1 %2, Qt %3")
                                             .arg(m_program, QCoreApplication::applicationVersion(),
                                                  QLatin1String(qVersion()))
                                             .toStdString();
            if (sink) {
                writeLine(*sink, {line.time, {}, "app", spdlog::level::info, versions});
            }
        }
        if (sink && !writeLine(*sink, line)) {
            sink.reset();
        }
    }

    /// Rotation is only safe with one writer, so each process locks the first free name:
    /// "quoratectl", "quoratectl-2" and so on. The lock of a dead process is taken over.
    bool claimName()
    {
        if (m_lock || m_home.isEmpty()) {
            return m_lock != nullptr;
        }
        const QString folder = folderOf(m_home);
        QDir().mkdir(folder, kReadWrite | QFileDevice::ExeOwner);
        for (int number = 1; number <= kWritersMax && QDir(folder).exists(); ++number) {
            m_stem = QDir(folder).filePath(
                number == 1 ? m_program : QStringLiteral("%1-%2").arg(m_program).arg(number));
            auto lock = std::make_unique<QLockFile>(m_stem + QLatin1String(".lock"));
            lock->setStaleLockTime(0);
            if (lock->tryLock()) {
                m_lock = std::move(lock);
                return true;
            }
            if (lock->error() != QLockFile::LockFailedError) {
                break;
            }
        }
        return false;
    }

    // A message handler has no user data, and is called from any thread.
    static inline std::recursive_mutex s_mutex;
    static inline Router* s_active = nullptr;

    QString m_home;
    QString m_program;
    std::unique_ptr<spdlog::formatter> m_terminal; ///< null: our lines go only to the files
    QtMessageHandler m_previous = nullptr;
    QString m_stem; ///< the path of our files, without their suffix
    std::unique_ptr<QLockFile> m_lock;
    spdlog::sink_ptr m_main;
    spdlog::sink_ptr m_polls;
};

QString folderOf(const QString& home)
{
    return QDir(home).absoluteFilePath(QStringLiteral("logs"));
}

LogFile::LogFile(const QString& home, const QString& program, bool verbose)
    : m_router(std::make_unique<Router>(home, program, verbose))
{
    QLoggingCategory::setFilterRules(verbose
                                         ? QStringLiteral("quorate.*=true")
                                         : QStringLiteral("quorate.*=true\nquorate.*.debug=false"));
}

LogFile::~LogFile() { QLoggingCategory::setFilterRules({}); }

} // namespace quorate::log
