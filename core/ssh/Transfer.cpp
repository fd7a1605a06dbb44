// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Transfer.h"

#include "core/base/Async.h"
#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/base/ShellQuote.h"
#include "core/ssh/Config.h"
#include "core/ssh/Diagnosis.h"
#include "core/ssh/JumpHosts.h"

#include <QRegularExpression>

namespace quorate::ssh {
namespace {

constexpr Millis kIdleTimeout = std::chrono::minutes(10); ///< also covers hashing on the host
constexpr qint64 kChunkBytes = 256LL * 1024;
constexpr qsizetype kTextBytesMax = 64LL * 1024;

/// A connection that deletes itself once it has its result.
template <typename T>
class Task : public QObject {
public:
    explicit Task(const Transfer& transfer)
        : QObject(transfer.owner)
        , m_client(transfer.login, transfer.prompts, nullptr)
        , m_onStop(transfer.stop, [this] {
            QTimer::singleShot(0, this, [this] { finish(fail(cancelledError())); });
        })
    {}

    [[nodiscard]] Client& client() { return m_client; }
    [[nodiscard]] Async<T> result() const { return m_out.future(); }

    void startScript(const QByteArray& script)
    {
        connect(&m_client, &Client::ready, this, [this, script] {
            m_client.setTimeout(kIdleTimeout);
            m_client.process().write("{ (eval " + shellQuote(script) + ") 2>&1; exit; }\n");
        });
        m_client.start();
    }

    void finish(Result<T> result)
    {
        m_client.close();
        deleteLater();
        m_out.resolve(std::move(result));
    }

private:
    Resolver<T> m_out;
    Client m_client;
    std::stop_callback<std::function<void()>> m_onStop;
};

class Upload final : public Task<Output> {
public:
    Upload(const Transfer& transfer, const QString& path, std::function<void(qint64)> progress)
        : Task(transfer)
        , m_file(path)
        , m_progress(std::move(progress))
    {
        connect(&client(), &Client::received, this, &Upload::receive);
        connect(&client().process(), &QProcess::bytesWritten, this, &Upload::pump);
        connect(&client(), &Client::ended, this, [this](int status, const Error& error) {
            finish(status < 0 || !client().isReady() ? Result<Output>(fail(error))
                                                     : Output{status, m_text});
        });
    }

    [[nodiscard]] Result<void> open()
    {
        return openPlainFile(m_file, "package-unreadable", QIODevice::Unbuffered);
    }

private:
    void receive(const QByteArray& bytes)
    {
        static const QRegularExpression offset(QStringLiteral("^offset\\s(\\d+)\\n"),
                                               QRegularExpression::MultilineOption);
        m_text = (m_text + bytes).right(kTextBytesMax);
        if (const auto match = offset.match(QString::fromLatin1(m_text));
            !m_hasOffset && match.hasMatch()) {
            m_text.remove(0, match.capturedEnd());
            m_hasOffset = true;
            m_isSending = m_file.seek(match.captured(1).toLongLong());
            pump();
        }
    }

    void pump()
    {
        QProcess& process = client().process();
        if (!m_isSending || process.state() != QProcess::Running
            || process.bytesToWrite() > kChunkBytes) {
            return;
        }
        client().setTimeout(kIdleTimeout);
        const QByteArray chunk = m_file.read(kChunkBytes);
        m_isSending = !chunk.isEmpty();
        if (m_isSending) {
            process.write(chunk);
        } else {
            process.closeWriteChannel(); // after a read error, the host finds the file too short
        }
        m_progress(m_file.pos());
    }

    QFile m_file;
    std::function<void(qint64)> m_progress;
    QByteArray m_text;
    bool m_hasOffset = false;
    bool m_isSending = false;
};

class Download final : public Task<QString> {
public:
    Download(const Transfer& transfer, const QString& path)
        : Task(transfer)
        , m_file(path)
    {
        connect(&client(), &Client::received, this, &Download::receive);
        connect(&client(), &Client::ended, this, [this](int status, const Error& error) {
            finish(status < 0 || !client().isReady() ? Result<QString>(fail(error)) : keep());
        });
    }

private:
    void receive(QByteArray bytes)
    {
        static const QRegularExpression head(QStringLiteral("^file\\s(\\d+)\\s([0-9a-f]{64})\\n"));
        client().setTimeout(kIdleTimeout);
        if (m_sha256.isEmpty()) {
            m_text += bytes;
            const auto match = head.match(QString::fromLatin1(m_text.left(kTextBytesMax)));
            if (!match.hasMatch()) {
                m_text.truncate(kTextBytesMax);
                return;
            }
            m_size = match.captured(1).toLongLong();
            m_sha256 = match.captured(2);
            bytes = std::exchange(m_text, {}).mid(match.capturedEnd());
        }
        if (const auto written = m_file.append(bytes); !written) {
            finish(fail(written.error()));
        } else if (m_file.size() > m_size) {
            finish(keep());
        }
    }

    [[nodiscard]] Result<QString> keep()
    {
        if (m_sha256 != QString::fromLatin1(m_file.sha256().toHex())) {
            const Text why = m_sha256.isEmpty() ? lastLines(QString::fromUtf8(m_text))
                                                : Text::tr("the SHA-256 checksum does not match");
            return fail(ErrorKind::Server, QStringLiteral("download-failed"),
                        Text::tr("The download failed: %1").arg(why),
                        Text::tr("Check the file on the host, then try again"));
        }
        return m_file.commit().map([this] { return m_sha256; });
    }

    DownloadedFile m_file;
    QByteArray m_text;
    QString m_sha256;
    qint64 m_size = 0;
};

} // namespace

Async<Output> upload(const Transfer& transfer, const QByteArray& script, const QString& path,
                     std::function<void(qint64)> progress)
{
    auto* task = new Upload(transfer, path, std::move(progress));
    if (const auto opened = task->open(); opened) {
        task->startScript(script);
    } else {
        task->finish(fail(opened.error()));
    }
    return task->result();
}

Async<QString> download(const Transfer& transfer, const QByteArray& script, const QString& path)
{
    auto* task = new Download(transfer, path);
    task->startScript(script);
    return task->result();
}

Async<Output> runBare(const Transfer& transfer, const QString& command, Millis timeout)
{
    auto* task = new Task<Output>(transfer);
    const auto text = std::make_shared<QByteArray>();
    QObject::connect(&task->client(), &Client::received, task, [text](const QByteArray& bytes) {
        text->append(bytes.left(kOutputBytesMax - text->size()));
    });
    QObject::connect(
        &task->client(), &Client::ended, task, [task, text](int status, const Error& error) {
            task->finish(status < 0 ? Result<Output>(fail(error))
                                    : Output{status, *text, task->client().messages()});
        });
    task->client().start(command);
    task->client().setTimeout(timeout);
    return task->result();
}

Async<QString> resolveHost(const Login& login, Prompts& prompts)
{
    return andThen(
        prompts.jumpHosts().optionsOf(login),
        [](const QString& options) -> Result<QString> { return optionIn(options, "hostname"); });
}

} // namespace quorate::ssh
