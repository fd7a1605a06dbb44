// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Names.h"

#include <algorithm>

namespace quorate::metering {
namespace {

constexpr std::array<const char*, field::Own> kFieldNames{
    "user", "machine", "address", "host", "product", "version", "pool", "reason", "nth"};

constexpr QChar kBetween = u'\x1f'; ///< "unit separator": never part of a name

QString withCluster(const QString& pool, const QString& cluster)
{
    return QStringLiteral("%1 (%2)").arg(pool, cluster);
}

} // namespace

quint32 NameTable::append(std::string_view utf8)
{
    m_texts.append(utf8);
    m_ends.push_back(m_texts.size());
    return size() - 1;
}

int Names::fieldCalled(const QString& name) const
{
    for (int at = 0; at < fieldCount(); ++at) {
        if (nameOf(at).compare(name, Qt::CaseInsensitive) == 0) {
            return at;
        }
    }
    return -1;
}

QString Names::nameOf(int field) const
{
    return field < field::Own ? QString::fromLatin1(kFieldNames[std::size_t(field)])
                              : attributes.value(field - field::Own);
}
Text Names::titleOf(int field) const
{
    constexpr std::array kTitles{
        QT_TRANSLATE_NOOP("Text", "User"),    QT_TRANSLATE_NOOP("Text", "Machine"),
        QT_TRANSLATE_NOOP("Text", "Address"), QT_TRANSLATE_NOOP("Text", "Host"),
        QT_TRANSLATE_NOOP("Text", "Product"), QT_TRANSLATE_NOOP("Text", "Version"),
        QT_TRANSLATE_NOOP("Text", "Pool"),    QT_TRANSLATE_NOOP("Text", "Reason")};
    return std::size_t(field) < kTitles.size() ? Text::tr(kTitles.at(std::size_t(field)))
                                               : Text(nameOf(field)).capitalized();
}

PoolKey PoolKey::from(const QString& text)
{
    return {text.section(kBetween, 0, 0), text.section(kBetween, 1)};
}

QString PoolKey::text() const { return cluster.isEmpty() ? name : name + kBetween + cluster; }

QStringList Names::poolsCalled(const QString& name) const
{
    QStringList keys;
    const NameTable& pools = tables[field::Pool];
    for (quint32 id = 1; id < pools.size(); ++id) {
        const QString key = pools.text(id);
        const QString own = PoolKey::from(key).name;
        if (own == name || withCluster(own, clusterOf(key)) == name) {
            keys.append(key);
        }
    }
    return keys;
}

QStringList Names::poolsMeant(const QStringList& keys) const
{
    QStringList meant;
    for (const QString& key : keys) {
        const QStringList all = poolsCalled(PoolKey::from(key).name);
        meant += all.contains(key) || all.isEmpty() ? QStringList(key) : all;
    }
    return meant;
}

QString Names::clusterOf(const QString& key) const
{
    const QString cluster = PoolKey::from(key).cluster;
    const auto found = clusters.find(cluster);
    return found == clusters.end() ? cluster : found->second;
}

QString Names::shownPool(const QString& key) const
{
    const QString name = PoolKey::from(key).name;
    const QString cluster = clusterOf(key);
    return cluster.isEmpty() || poolsCalled(name).size() < 2 ? name : withCluster(name, cluster);
}

QString decoded(std::string_view utf8)
{
    return QString::fromUtf8(utf8.data(), qsizetype(utf8.size()));
}

NameFinder::NameFinder(NameTable& table)
    : m_table(table)
{
    for (quint32 id = 0; id < table.size(); ++id) {
        m_known.emplace(table.utf8(id), id);
    }
}

quint32 NameFinder::idOf(std::string_view raw)
{
    const auto found = m_known.find(raw);
    return found != m_known.end() ? found->second : add(raw);
}

quint32 NameFinder::add(std::string_view raw)
{
    const QString text = decoded(raw).remove(QChar::Null);
    const std::string clean = text.trimmed().normalized(QString::NormalizationForm_C).toStdString();
    const auto found = m_known.find(clean);
    const quint32 id = found != m_known.end() ? found->second : m_table.append(clean);
    m_known.emplace(clean, id);
    m_known.emplace(raw, id);
    return id;
}

} // namespace quorate::metering
