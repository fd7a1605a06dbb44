// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/Hosts.h"

#include "core/base/PlainFile.h"
#include "core/platform/described/Substitution.h"

namespace quorate::platform::described {
namespace {

constexpr qint64 kScriptBytesMax = 64LL * 1024;
constexpr qint64 kBodyBytesMax = 1024LL * 1024;

Result<Answer> answerOfCommand(const Result<ssh::Output>& output)
{
    return output.map([](const ssh::Output& of) {
        return Answer{of.status == 0, of.status, of.text, of.errors};
    });
}

} // namespace

QByteArray nodeScript(const char* name)
{
    return readPlainFile(QLatin1String(":/quorate/node/") + QLatin1String(name), kScriptBytesMax)
        .value_or(QByteArray());
}

Connections::Connections(const Surroundings& around)
    : QObject(around.root)
    , m_around(around)
    , m_prompts(around.prompter, nullptr)
{}

std::shared_ptr<ssh::Shell> Connections::shell(const ssh::Login& login)
{
    std::weak_ptr<ssh::Shell>& known = m_shells[login.key()];
    std::shared_ptr<ssh::Shell> shell = known.lock();
    if (!shell) {
        shell = std::make_shared<ssh::Shell>(login, nodeScript(), m_prompts, clock(), nullptr);
        known = shell;
    }
    shell->retryLogin();
    return shell;
}

Hosts::Hosts(const PlatformRequest& request, Connections& connections)
    : m_connections(connections)
    , m_file(request.file)
    , m_trust(request.trust)
    , m_definition(std::make_shared<const systems::Definition>())
{
    auto variables = request.definition.and_then([this](const systems::DefinitionPtr& definition) {
        return systems::settingVariables(*definition, m_file.settings);
    });
    if (!variables) {
        m_problem = variables.error();
        return;
    }
    m_definition = *request.definition;
    m_variables = *std::move(variables);
    m_connections.prompts().forgetRefusals(); // the operator has asked to connect
    QStringList names;
    for (const ClusterFileNode& node : m_file.nodes) {
        names.append(node.id.value);
        m_shells[node.id] = m_connections.shell(*login(node.id));
    }
    m_variables[QStringLiteral("nodes")] = names.join(u' ');
}

bool Hosts::isConnecting() const
{
    // Without a shell every poll logs in, and has a timeout of its own.
    return m_definition->shell == systems::Shell::Bare
           || std::ranges::any_of(m_shells,
                                  [](const auto& entry) { return entry.second->isConnecting(); });
}

Variables Hosts::variables(const NodeId& node) const
{
    Variables all = m_variables;
    all[QStringLiteral("node")] = node.value;
    return all;
}

Result<ssh::Login> Hosts::login(const NodeId& node) const
{
    if (m_problem) {
        return fail(*m_problem);
    }
    const auto found = std::ranges::find(m_file.nodes, node, &ClusterFileNode::id);
    if (found == m_file.nodes.end()) {
        return fail(ErrorKind::Validation, QStringLiteral("node-unknown"),
                    QStringLiteral("This cluster has no node \"%1\"").arg(node.value),
                    QStringLiteral("List the nodes to see their names"));
    }
    // QUrl makes a host name lower case, but the aliases of an SSH configuration are
    // case-sensitive.
    const QUrl& address = found->address;
    const bool isAlias = node.value.compare(address.host(), Qt::CaseInsensitive) == 0;
    return ssh::Login{.host = isAlias ? node.value : address.host(),
                      .user = address.userName(),
                      .port = address.port(),
                      .config = m_file.sshConfig,
                      .sudo = m_definition->sudo,
                      .cluster = m_file.sshConfig + m_file.nodes.front().address.toString()};
}

Result<ssh::Transfer> Hosts::transfer(const NodeId& node, std::stop_token stop)
{
    return login(node).map([&](const ssh::Login& of) {
        return ssh::Transfer{of, m_connections.prompts(), this, std::move(stop)};
    });
}

Async<ssh::Output> Hosts::run(const NodeId& node, const QByteArray& script, Millis timeout,
                              std::stop_token stop, const Logged& logged)
{
    if (const auto known = login(node); !known) {
        return ready<ssh::Output>(fail(known.error()));
    }
    return withLog(node,
                   {logged.as.isEmpty() ? QString::fromUtf8(script) : logged.as, logged.readsOnly},
                   m_shells.at(node)->run(script, timeout, std::move(stop)));
}

Async<QString> Hosts::address(const NodeId& node)
{
    const auto known = login(node);
    if (!known || m_definition->shell == systems::Shell::None) {
        return ready<QString>(known.map([](const ssh::Login& of) { return of.host; }));
    }
    if (m_addresses.contains(node)) {
        return ready<QString>(m_addresses.at(node));
    }
    return then<QString>(
        ssh::resolveHost(*known, this), [this, node](const Result<QString>& found) {
            return found.map([&](const QString& name) { return m_addresses[node] = name; });
        });
}

Async<Answer> Hosts::execute(const NodeId& node, const Instruction& instruction,
                             const Variables& variables, Millis timeout,
                             const std::stop_token& stop, bool readsOnly)
{
    if (instruction.isRequest) {
        return andThen(address(node), [this, instruction, all = variables, timeout, stop,
                                       readsOnly](const QString& name) mutable {
            all[QStringLiteral("address")] = name;
            return send(instruction.text, all, timeout, stop, readsOnly);
        });
    }
    if (hasShell()) {
        return then<Answer>(run(node, assignments(variables) + instruction.text.toUtf8(), timeout,
                                stop, {instruction.text, readsOnly}),
                            answerOfCommand);
    }
    const auto route = transfer(node, stop);
    const auto command = bareCommand(instruction.text, variables);
    if (!route || !command) {
        return ready<Answer>(fail(route ? command.error() : route.error()));
    }
    return then<Answer>(
        withLog(node, {*command, readsOnly}, ssh::runBare(*route, *command, timeout)),
        answerOfCommand);
}

Async<Answer> Hosts::send(const QString& request, const Variables& variables, Millis timeout,
                          const std::stop_token& stop, bool readsOnly)
{
    auto built = httpRequest(request, variables);
    if (!built) {
        return ready<Answer>(fail(built.error()));
    }
    built->limits = {.connect = std::min(timeout, net::HttpLimits{}.connect),
                     .total = timeout,
                     .bodyBytesMax = kBodyBytesMax};
    built->isPoll = readsOnly;
    if (!m_http) {
        m_http = std::make_unique<net::HttpClient>(m_trust, m_connections.clock());
    }
    return then<Answer>(m_http->send(*std::move(built), stop),
                        [](const Result<net::HttpResponse>& response) {
                            return response.map([](const net::HttpResponse& of) {
                                return Answer{of.status / 100 == 2, of.status, of.body};
                            });
                        });
}

} // namespace quorate::platform::described
