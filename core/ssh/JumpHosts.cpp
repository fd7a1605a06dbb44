// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/JumpHosts.h"

#include "core/base/Async.h"
#include "core/base/ShellQuote.h"
#include "core/os/Os.h"
#include "core/ssh/Config.h"
#include "core/ssh/Program.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace quorate::ssh {
namespace {

/// How long a shared connection stays open without a user. It must outlast a host's reboot.
constexpr Millis kSharedIdleMax = std::chrono::minutes(30);

/// A socket's path must be short. This one also needs no quoting, for ssh or for a shell.
QString socketFolderTemplate()
{
    static const QRegularExpression usable(QStringLiteral(R"(^/[\w/.-]{1,60}\z)"));
    return (QDir::tempPath().contains(usable) ? QDir::tempPath() : QStringLiteral("/tmp"))
           + QLatin1String("/quorate-XXXXXX");
}

} // namespace

class JumpHosts::Host final : public QObject {
public:
    Host(Jump jump, const Login& first, Prompts& prompts)
        : m_jump(std::move(jump))
        , m_login{.host = m_jump.name,
                  .config = first.config,
                  .cluster = m_jump.name,
                  .isHeld = first.isHeld}
        , m_prompts(prompts)
    {
        m_idle.setSingleShot(true);
        connect(&m_idle, &QTimer::timeout, this, &Host::close);
    }
    ~Host() override { delete m_master; }

    void enter(QObject* ticket, const Resolver<Route>& out)
    {
        if (const auto denial = m_prompts.denial(m_jump.arguments.join(u'\n'))) {
            out.resolve(fail(*denial));
            return;
        }
        ++m_users;
        m_idle.stop();
        connect(ticket->parent(), &QObject::destroyed, this, [this] {
            if (--m_users == 0) {
                m_idle.start(kSharedIdleMax);
            }
        });
        connect(ticket, &QObject::destroyed, this, &Host::admit, Qt::QueuedConnection);
        m_waiting.push_back({ticket, out});
        admit();
    }

private:
    struct Waiting {
        QPointer<QObject> ticket;
        Resolver<Route> out;
    };

    void admit()
    {
        std::erase_if(m_waiting, [](const Waiting& each) { return each.ticket.isNull(); });
        if (m_waiting.empty() || m_turn || m_isDeciding) {
            return;
        }
        if (m_master != nullptr) {
            if (m_master->isReady()) {
                admitAll(sharedRoute());
            }
        } else if (m_jump.arguments.isEmpty() || os::family() == os::Family::Windows) {
            admitOne();
        } else {
            decide();
        }
    }

    void admitOne()
    {
        if (!m_waiting.empty()) {
            m_turn = m_waiting.front().ticket;
            m_waiting.front().out.resolve(
                Route{.isProxied = true, .reachesJumpHost = true, .startsSsh = true});
            m_waiting.pop_front();
        }
    }

    void admitAll(const Result<Route>& route)
    {
        for (const Waiting& each : std::exchange(m_waiting, {})) {
            each.out.resolve(route);
        }
    }

    /// A connection that the user's own configuration shares is preferred: it outlives this
    /// program.
    void decide()
    {
        m_isDeciding = true;
        const auto query = [this](const QString& mode) {
            return querySsh(m_jump.name, QStringList{mode} + m_jump.arguments, this);
        };
        deliver(query(QStringLiteral("-G")), this, [this, query](const Result<QString>& read) {
            deliver(query(QStringLiteral("-Ocheck")), this,
                    [this, options = read.value_or(QString())](const Result<QString>& running) {
                        m_isDeciding = false;
                        if (running) {
                            admitAll(Route{.isProxied = true, .startsSsh = true});
                        } else if (persists(options) || !open(options)) {
                            admitOne();
                        }
                    });
        });
    }

    [[nodiscard]] static bool persists(const QString& options)
    {
        return !optionIn(options, "controlpath").isEmpty()
               && optionIn(options, "controlmaster").startsWith(QLatin1String("auto"))
               && optionIn(options, "controlpersist") != QLatin1String("no");
    }

    [[nodiscard]] bool open(const QString& options)
    {
        m_folder = std::make_unique<QTemporaryDir>(socketFolderTemplate());
        if (!m_folder->isValid()) {
            return false;
        }
        m_master = new Client(m_login, m_prompts, this);
        connect(m_master, &Client::ready, this, &Host::admit);
        connect(m_master, &Client::ended, this, [this](int, const Error& error) {
            close();
            if (error.kind == ErrorKind::Unauthorized) {
                m_prompts.deny(m_jump.arguments.join(u'\n'), error);
            }
            admitAll(fail(error));
        });
        m_master->share(socket(), {.arguments = m_jump.arguments,
                                   .isProxied = isProxied(options),
                                   .reachesJumpHost = true,
                                   .startsSsh = !optionIn(options, "proxyjump").isEmpty()});
        return true;
    }

    void close()
    {
        if (m_master != nullptr) {
            m_master->close();
            std::exchange(m_master, nullptr)->deleteLater();
        }
        m_folder.reset();
    }

    [[nodiscard]] QString socket() const { return m_folder->filePath(QStringLiteral("socket")); }

    /// If the socket is gone, the inner ssh must fail instead of logging in by itself.
    [[nodiscard]] Route sharedRoute() const
    {
        return {
            .arguments = {
                QStringLiteral("-oProxyUseFdpass=no"),
                QStringLiteral(
                    R"(-oProxyCommand=%1 -F /dev/null -oProxyCommand=false -S %2 -W '[%h]:%p' jump)")
                    .arg(QString::fromUtf8(shellQuote(program()).replace('%', "%%")), socket())}};
    }

    Jump m_jump;
    Login m_login;
    Prompts& m_prompts;
    std::deque<Waiting> m_waiting;
    QPointer<QObject> m_turn;
    bool m_isDeciding = false;
    std::unique_ptr<QTemporaryDir> m_folder; ///< accessible only to this user
    Client* m_master = nullptr;
    int m_users = 0;
    QTimer m_idle;
};

JumpHosts::JumpHosts(Prompts& prompts)
    : m_prompts(prompts)
{}

JumpHosts::~JumpHosts() = default;

Async<QString> JumpHosts::optionsOf(const Login& login)
{
    std::vector<Resolver<QString>>& callers = m_reading[login.key()];
    Async<QString> options = callers.emplace_back().future();
    if (callers.size() > 1) {
        return options;
    }
    deliver(querySsh(login.host, QStringList{QStringLiteral("-G")} + login.arguments(), this), this,
            [this, key = login.key()](const Result<QString>& read) {
                for (const Resolver<QString>& caller : std::exchange(m_reading[key], {})) {
                    caller.resolve(read);
                }
            });
    return options;
}

Async<Route> JumpHosts::route(const Login& login, QObject* ticket)
{
    const Resolver<Route> out;
    deliver(optionsOf(login), this,
            [this, login, out, ticket = QPointer(ticket)](const Result<QString>& read) {
                const QString options = read.value_or(QString()); // the login will report the error
                const auto jump = jumpIn(options, login.config);
                if (!jump || !ticket) {
                    out.resolve(Route{.isProxied = isProxied(options)});
                    return;
                }
                const QStringList key{jump->name, QString::number(int(login.isHeld))};
                std::unique_ptr<Host>& host = m_hosts[(key + jump->arguments).join(u'\n')];
                if (!host) {
                    host = std::make_unique<Host>(*jump, login, m_prompts);
                }
                host->enter(ticket, out);
            });
    return out.future();
}

} // namespace quorate::ssh
