// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Packed.h"

#include <array>
#include <limits>
#include <optional>

namespace quorate::metering {

/// The text fields of a session. The numbers are persisted: never change them. Fields from Own
/// onwards are attributes imported from files ("site", "department").
namespace field {
enum Field : int { User, Machine, Address, Host, Product, Version, Pool, Reason, Nth, Own };
}
constexpr int kFieldsMax = 24; ///< built-in fields plus attributes; our own limit

constexpr qint64 kNever = std::numeric_limits<qint64>::max();
constexpr qint64 kDayMs = 86'400'000;
constexpr qint64 kHourMs = 3'600'000;

/// One use of a product from `start` (inclusive) to `end` (exclusive). Times are milliseconds since
/// 1970, UTC; texts are NameTable ids. For a denial, `start` and `end` are equal.
struct Session {
    qint64 start = 0;
    qint64 end = kNever; ///< kNever: no end reported yet
    std::array<quint32, kFieldsMax> names{};
    bool operator==(const Session&) const = default;
};

/// Sessions stored column by column.
class Sessions {
public:
    /// No session may start before `base`.
    explicit Sessions(qint64 base = 0)
        : m_base(base)
    {}
    [[nodiscard]] std::size_t size() const { return m_start.size(); }
    [[nodiscard]] qint64 base() const { return m_base; }
    [[nodiscard]] qint64 start(std::size_t at) const { return m_base + qint64(m_start[at]); }
    [[nodiscard]] qint64 end(std::size_t at) const
    {
        const quint64 length = m_length[at];
        return length == 0 ? kNever : start(at) + qint64(length - 1);
    }
    [[nodiscard]] quint32 name(int field, std::size_t at) const
    {
        return quint32(m_names[std::size_t(field)][at]);
    }
    [[nodiscard]] Session at(std::size_t at) const;
    void append(const Session& session);
    /// `other` must use the same name tables and must not start before our base.
    void append(const Sessions& other);
    void reserve(std::size_t count);

    [[nodiscard]] QByteArray toBytes() const;
    /// Returns nullopt if the bytes are corrupt.
    [[nodiscard]] static std::optional<Sessions> fromBytes(qint64 base, QByteArrayView bytes);

private:
    qint64 m_base;
    Packed m_start;  ///< offset from the base
    Packed m_length; ///< length + 1; 0: still open
    std::array<Packed, kFieldsMax> m_names;
};

} // namespace quorate::metering
