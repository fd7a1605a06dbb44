// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Packed.h"

namespace quorate::metering {

std::size_t Packed::widthOf(quint64 value)
{
    std::size_t width = 0;
    for (; value != 0; value >>= 8) {
        ++width;
    }
    return width;
}

void Packed::widen(std::size_t width)
{
    std::vector<uchar> wider(m_size * width + kSlack);
    for (std::size_t at = 0; at < m_size; ++at) {
        const quint64 value = (*this)[at];
        std::memcpy(wider.data() + at * width, &value, sizeof value);
    }
    m_bytes = std::move(wider);
    m_width = width;
    m_mask = width == sizeof(quint64) ? ~quint64(0) : (quint64(1) << (8 * width)) - 1;
}

void Packed::append(const Packed& other)
{
    if (other.m_width > m_width) {
        widen(other.m_width);
    }
    if (other.m_width != m_width) {
        for (std::size_t at = 0; at < other.m_size; ++at) {
            append(other[at]);
        }
        return;
    }
    const std::size_t count = other.m_size * m_width;
    m_bytes.resize(m_bytes.size() + count);
    std::memcpy(m_bytes.data() + m_size * m_width, other.m_bytes.data(), count);
    m_size += other.m_size;
}

void Packed::writeTo(QByteArray& bytes) const
{
    bytes.append(char(m_width));
    bytes.append(reinterpret_cast<const char*>(m_bytes.data()), qsizetype(m_size * m_width));
}

bool Packed::readFrom(QByteArrayView& bytes, std::size_t count)
{
    const std::size_t width = bytes.isEmpty() ? sizeof(quint64) + 1 : uchar(bytes.front());
    if (width > sizeof(quint64) || std::size_t(bytes.size()) < 1 + count * width) {
        return false;
    }
    m_size = 0;
    widen(width);
    m_size = count;
    m_bytes.resize(count * width + kSlack);
    std::memcpy(m_bytes.data(), bytes.data() + 1, count * width);
    bytes = bytes.sliced(qsizetype(1 + count * width));
    return true;
}

} // namespace quorate::metering
