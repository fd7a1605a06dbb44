// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// The secret settings of one cluster. Each is looked up, or asked for, when it is first needed.
class Secrets final : public QObject {
public:
    Secrets(Hosts& hosts, const PlatformRequest& request)
        : m_hosts(hosts)
        , m_find(request.findSecret)
    {}

    /// Adds the secrets that `text` mentions to `variables`.
    [[nodiscard]] Async<Variables> with(const QString& text, Variables variables);
    /// Shell code that exports those, and every secret with `env` if the script runs on a node.
    /// It must reach the host on standard input only.
    [[nodiscard]] Async<QByteArray> exportsFor(const QString& script, bool isOnNode = true);
    /// Masks the secrets that have been used so far.
    [[nodiscard]] QByteArray redacted(QByteArray text) const;
    /// For text that people read. It also hides what only looks like a secret.
    [[nodiscard]] QString hidden(const QByteArray& text) const;
    [[nodiscard]] bool isAsking() const { return !m_waiting.empty(); }

private:
    [[nodiscard]] Async<ssh::SecretPtr> value(const systems::Setting& setting);
    void settle(const QString& id, const Result<ssh::SecretPtr>& result);

    Hosts& m_hosts;
    decltype(PlatformRequest::findSecret) m_find;
    std::map<QString, Result<ssh::SecretPtr>> m_values; ///< by id
    std::map<QString, std::vector<Resolver<ssh::SecretPtr>>> m_waiting;
};

} // namespace quorate::platform::described
