// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QtEndian>

#include <cstring>
#include <vector>

namespace quorate::metering {

static_assert(Q_BYTE_ORDER == Q_LITTLE_ENDIAN, "columns are kept as bytes, the lowest first");

/// A column of integers, each stored in as few bytes as the largest needs. An all-zero column takes
/// no space. This lets ten million sessions fit in memory.
class Packed {
public:
    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] bool isAllZero() const { return m_width == 0; }
    [[nodiscard]] quint64 operator[](std::size_t at) const
    {
        quint64 word = 0;
        std::memcpy(&word, m_bytes.data() + at * m_width, sizeof word);
        return word & m_mask;
    }
    void append(quint64 value)
    {
        if (value > m_mask) {
            widen(widthOf(value));
        }
        m_bytes.resize(m_bytes.size() + m_width);
        std::memcpy(m_bytes.data() + m_size * m_width, &value, sizeof value);
        ++m_size;
    }
    void append(const Packed& other);
    /// Reserves space for `count` numbers at the current width.
    void reserve(std::size_t count) { m_bytes.reserve(count * m_width + kSlack); }

    void writeTo(QByteArray& bytes) const;
    /// Takes a column of `count` numbers from the front of `bytes`; false when it is damaged.
    [[nodiscard]] bool readFrom(QByteArrayView& bytes, std::size_t count);

private:
    static constexpr std::size_t kSlack = sizeof(quint64); ///< each number is read as a whole word
    static std::size_t widthOf(quint64 value);
    void widen(std::size_t width);

    std::vector<uchar> m_bytes = std::vector<uchar>(kSlack);
    std::size_t m_size = 0;
    std::size_t m_width = 0;
    quint64 m_mask = 0;
};

} // namespace quorate::metering
