// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/metering/Sessions.h"

#include <QStringList>

#include <map>
#include <string>
#include <string_view>
#include <unordered_map>

namespace quorate::metering {

/// The distinct values of one field, by id. Id 0 is the empty string.
class NameTable {
public:
    [[nodiscard]] quint32 size() const { return quint32(m_ends.size()); }
    [[nodiscard]] std::string_view utf8(quint32 id) const
    {
        const std::size_t from = id == 0 ? 0 : m_ends[id - 1];
        return std::string_view(m_texts).substr(from, m_ends[id] - from);
    }
    [[nodiscard]] QString text(quint32 id) const
    {
        const std::string_view found = utf8(id);
        return QString::fromUtf8(found.data(), qsizetype(found.size()));
    }
    /// Returns the new id. The caller must ensure that the text is not in the table yet.
    quint32 append(std::string_view utf8);

private:
    std::string m_texts;
    std::vector<std::size_t> m_ends{0};
};

/// Identifies a pool; this is what field::Pool stores. Pools with the same name in two clusters are
/// distinct, so the key is the name followed by the cluster id. For a pool from a file, it is just
/// the name.
struct PoolKey {
    QString name{};
    QString cluster{}; ///< empty: the pool comes from a file
    [[nodiscard]] static PoolKey from(const QString& text);
    [[nodiscard]] QString text() const;
    bool operator==(const PoolKey&) const = default;
};

struct Names {
    std::array<NameTable, kFieldsMax> tables;
    QStringList attributes;                ///< names of the fields from field::Own onwards
    std::map<QString, QString> clusters{}; ///< cluster names, by id

    [[nodiscard]] QString text(int field, quint32 id) const
    {
        return tables[std::size_t(field)].text(id);
    }
    /// Looks up "user", "product" or an attribute name. Returns -1 if there is no such field.
    [[nodiscard]] int fieldCalled(const QString& name) const;
    [[nodiscard]] QString nameOf(int field) const;
    /// For display: "User", or the name of an attribute.
    [[nodiscard]] Text titleOf(int field) const;
    /// "CAD"; "CAD (gateway-prod)" where several pools have that name.
    [[nodiscard]] QString shownPool(const QString& key) const;
    /// The name of the pool's cluster; empty if the pool comes from a file.
    [[nodiscard]] QString clusterOf(const QString& key) const;
    /// The keys of all pools with this name. "CAD (gateway-prod)" selects just one.
    [[nodiscard]] QStringList poolsCalled(const QString& name) const;
    /// Returns `keys`, replacing each outdated key (from a saved report, for example) with the keys
    /// of all pools of that name.
    [[nodiscard]] QStringList poolsMeant(const QStringList& keys) const;
    [[nodiscard]] int fieldCount() const { return field::Own + int(attributes.size()); }
};

/// Maps raw text from files to ids, and assigns ids to new texts.
class NameFinder {
public:
    explicit NameFinder(NameTable& table);
    /// `raw` is UTF-8. It is trimmed, and accents are composed.
    quint32 idOf(std::string_view raw);

private:
    struct Hash {
        using is_transparent = void;
        std::size_t operator()(std::string_view text) const
        {
            return std::hash<std::string_view>{}(text);
        }
    };
    quint32 add(std::string_view raw);

    NameTable& m_table;
    std::unordered_map<std::string, quint32, Hash, std::equal_to<>> m_known;
};

[[nodiscard]] QString decoded(std::string_view utf8);

} // namespace quorate::metering
