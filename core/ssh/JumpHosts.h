// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ssh/Client.h"

namespace quorate::ssh {

/// Leads logins through jump hosts. All logins share one connection to each. Where that is not
/// possible they take turns, because sshd drops unauthenticated connections beyond MaxStartups.
class JumpHosts final : public QObject {
public:
    explicit JumpHosts(Prompts& prompts);
    ~JumpHosts() override;

    /// Returns once ssh may start. The login keeps its turn until `ticket` is destroyed, and a
    /// shared connection stays open at least as long as the ticket's parent exists.
    [[nodiscard]] Async<Route> route(const Login& login, QObject* ticket);
    /// The output of `ssh -G`. Callers that ask at the same time share one process.
    [[nodiscard]] Async<QString> optionsOf(const Login& login);

private:
    class Host;

    Prompts& m_prompts;
    std::map<QString, std::unique_ptr<Host>> m_hosts;
    std::map<QString, std::vector<Resolver<QString>>> m_reading; ///< by Login::key
};

} // namespace quorate::ssh
