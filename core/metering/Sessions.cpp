// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Sessions.h"

namespace quorate::metering {
namespace {

constexpr char kForm = 1; ///< serialisation format version

} // namespace

Session Sessions::at(std::size_t at) const
{
    Session session{.start = start(at), .end = end(at)};
    for (std::size_t field = 0; field < m_names.size(); ++field) {
        session.names[field] = quint32(m_names[field][at]);
    }
    return session;
}

void Sessions::append(const Session& session)
{
    m_start.append(quint64(session.start - m_base));
    m_length.append(session.end == kNever ? 0 : quint64(session.end - session.start) + 1);
    for (std::size_t field = 0; field < m_names.size(); ++field) {
        m_names[field].append(session.names[field]);
    }
}

void Sessions::append(const Sessions& other)
{
    const auto later = quint64(other.m_base - m_base);
    for (std::size_t at = 0; at < other.size(); ++at) {
        m_start.append(other.m_start[at] + later);
    }
    m_length.append(other.m_length);
    for (std::size_t field = 0; field < m_names.size(); ++field) {
        m_names[field].append(other.m_names[field]);
    }
}

void Sessions::reserve(std::size_t count)
{
    m_start.reserve(count);
    m_length.reserve(count);
    for (Packed& names : m_names) {
        names.reserve(count);
    }
}

QByteArray Sessions::toBytes() const
{
    QByteArray bytes(1, kForm);
    const auto count = quint32(size());
    bytes.append(reinterpret_cast<const char*>(&count), sizeof count);
    m_start.writeTo(bytes);
    m_length.writeTo(bytes);
    for (const Packed& names : m_names) {
        names.writeTo(bytes);
    }
    return bytes;
}

std::optional<Sessions> Sessions::fromBytes(qint64 base, QByteArrayView bytes)
{
    quint32 count = 0;
    if (bytes.size() < qsizetype(1 + sizeof count) || bytes.front() != kForm) {
        return std::nullopt;
    }
    std::memcpy(&count, bytes.data() + 1, sizeof count);
    bytes = bytes.sliced(1 + sizeof count);
    Sessions sessions(base);
    bool isWhole =
        sessions.m_start.readFrom(bytes, count) && sessions.m_length.readFrom(bytes, count);
    for (Packed& names : sessions.m_names) {
        isWhole = isWhole && names.readFrom(bytes, count);
    }
    return isWhole && bytes.isEmpty() ? std::optional(std::move(sessions)) : std::nullopt;
}

} // namespace quorate::metering
