// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

#include <QByteArray>

namespace quorate::net {

/// The negotiation before TLS. Some protocols start in plain text and upgrade on request.
enum class Opening { None, PostgreSql, Smtp, Ldap };

/// The client side of that negotiation. Pure: bytes in, bytes out.
class OpeningTalk {
public:
    /// None of these protocols needs more: RFC 5321 allows 512 bytes per line, and servers send
    /// about 20 lines.
    static constexpr qsizetype kBytesMax = 64 * 1024;

    enum class State { Talking, Ready, Refused };

    explicit OpeningTalk(Opening opening)
        : m_opening(opening)
    {}

    /// The bytes to send after connecting; may be empty.
    [[nodiscard]] QByteArray first() const;
    /// Consumes bytes from the server and returns the reply.
    [[nodiscard]] QByteArray take(const QByteArray& received);
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const Text& refusal() const { return m_refusal; } ///< one sentence

private:
    void takePostgreSql();
    [[nodiscard]] QByteArray takeSmtp();
    void takeLdap();
    void refuse(const Text& why);

    Opening m_opening;
    State m_state = State::Talking;
    QByteArray m_received;
    int m_step = 0; ///< SMTP only: greeting, EHLO, STARTTLS
    Text m_refusal;
};

} // namespace quorate::net
