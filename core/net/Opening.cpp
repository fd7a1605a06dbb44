// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Opening.h"

#include "core/base/VisibleText.h"

#include <optional>

namespace quorate::net {
namespace {

/// SSLRequest: length 8, code 80877103 (PostgreSQL, "Message Formats").
const QByteArray kSslRequest = QByteArray::fromHex("0000000804d2162f");
/// ExtendedRequest 1.3.6.1.4.1.1466.20037, message 1 (RFC 4511 section 4.14).
const QByteArray kStartTls = QByteArray::fromHex("301d02010177188016") + "1.3.6.1.4.1.1466.20037";
constexpr char kExtendedResponse = 0x78;

/// One BER element; `size` includes its header.
struct Element {
    char tag = 0;
    QByteArray content;
    qsizetype size = 0;
};

/// Returns nullopt if the element is incomplete or implausibly long.
std::optional<Element> readElement(const QByteArray& bytes)
{
    if (bytes.size() < 2) {
        return std::nullopt;
    }
    const auto first = static_cast<unsigned char>(bytes.at(1));
    const int more = first < 0x80 ? 0 : first & 0x7f;
    qsizetype length = more == 0 ? first : 0;
    if (more > 4 || bytes.size() < 2 + more) {
        return std::nullopt;
    }
    for (int at = 0; at < more; ++at) {
        length = length * 256 + static_cast<unsigned char>(bytes.at(2 + at));
    }
    const qsizetype head = 2 + more;
    if (length > OpeningTalk::kBytesMax || bytes.size() < head + length) {
        return std::nullopt;
    }
    return Element{bytes.at(0), bytes.mid(head, length), head + length};
}

/// The last line of an SMTP reply ("250-…" continues, "250 …" ends); empty if incomplete.
QByteArray lastLine(const QByteArray& received)
{
    if (!received.endsWith('\n')) {
        return {};
    }
    const QByteArray lines = received.trimmed();
    const QByteArray last = lines.mid(lines.lastIndexOf('\n') + 1);
    return last.size() > 3 && last.at(3) == '-' ? QByteArray() : last;
}

} // namespace

QByteArray OpeningTalk::first() const
{
    switch (m_opening) {
    case Opening::PostgreSql: return kSslRequest;
    case Opening::Ldap: return kStartTls;
    case Opening::Smtp:
    case Opening::None: break;
    }
    return {};
}

QByteArray OpeningTalk::take(const QByteArray& received)
{
    m_received += received;
    if (m_received.size() > kBytesMax) {
        refuse(Text::tr("The server keeps sending data instead of starting TLS"));
        return {};
    }
    switch (m_opening) {
    case Opening::PostgreSql: takePostgreSql(); break;
    case Opening::Ldap: takeLdap(); break;
    case Opening::Smtp: return takeSmtp();
    case Opening::None: m_state = State::Ready; break;
    }
    return {};
}

void OpeningTalk::takePostgreSql()
{
    if (m_received == "S") {
        m_state = State::Ready;
    } else if (!m_received.isEmpty()) {
        refuse(m_received.startsWith('N')
                   ? Text::tr("TLS is disabled on this PostgreSQL server")
                   : Text::tr("The server did not send a valid PostgreSQL response"));
    }
}

QByteArray OpeningTalk::takeSmtp()
{
    const QByteArray last = lastLine(m_received);
    if (last.isEmpty()) {
        return {};
    }
    const QByteArray reply = std::exchange(m_received, {});
    const QByteArray wanted = m_step == 1 ? "250" : "220";
    if (!last.startsWith(wanted)) {
        refuse(Text::tr("The mail server refused the request: %1")
                   .arg(visibleText(QString::fromUtf8(last.left(200)))));
    } else if (m_step == 1 && !reply.toUpper().contains("STARTTLS")) {
        refuse(Text::tr("This mail server does not support STARTTLS"));
    } else if (m_step == 2) {
        m_state = State::Ready;
    } else {
        // An address literal, as RFC 5321 specifies for clients without a name.
        return m_step++ == 0 ? QByteArray("EHLO [127.0.0.1]\r\n") : QByteArray("STARTTLS\r\n");
    }
    return {};
}

void OpeningTalk::takeLdap()
{
    const auto message = readElement(m_received);
    if (!message) {
        return;
    }
    const auto id = readElement(message->content);
    const auto response = id ? readElement(message->content.mid(id->size)) : std::nullopt;
    const auto code = response ? readElement(response->content) : std::nullopt;
    if (!code || response->tag != kExtendedResponse) {
        refuse(Text::tr("The server did not send a valid LDAP response"));
    } else if (code->content != QByteArray(1, '\0')) {
        refuse(Text::tr("This LDAP server refused to start TLS (result code %1)")
                   .arg(code->content.isEmpty() ? 0 : int(code->content.at(0))));
    } else {
        m_state = State::Ready;
    }
}

void OpeningTalk::refuse(const Text& why)
{
    m_state = State::Refused;
    m_refusal = why;
}

} // namespace quorate::net
