// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageNames.h"

#include <QRandomGenerator>

namespace quorate::store {

using metering::Names;
using metering::Sessions;

namespace {

constexpr int kAttributes = metering::kFieldsMax; ///< pseudo-field that holds the attribute names

} // namespace

Result<std::map<QString, QString>> UsageNames::clusters()
{
    auto query = m_database.query(QStringLiteral("SELECT cluster, name FROM meter_clusters"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::map<QString, QString> all;
    while (query->next()) {
        all[query->value(0).toString()] = query->value(1).toString();
    }
    return all;
}

Result<Names> UsageNames::names()
{
    auto called = clusters(); // first, because PostgreSQL runs one query at a time
    if (!called) {
        return fail(std::move(called).error());
    }
    auto query =
        m_database.query(QStringLiteral("SELECT field, texts FROM meter_names WHERE field <= %1 "
                                        "ORDER BY field, first")
                             .arg(kAttributes));
    if (!query) {
        return fail(std::move(query).error());
    }
    Names names{.tables = {}, .attributes = {}, .clusters = *std::move(called)};
    while (query->next()) {
        const int field = query->value(0).toInt();
        const QByteArray texts = query->value(1).toByteArray();
        for (qsizetype from = 0, to = 0; from < texts.size(); from = to + 1) {
            to = texts.indexOf('\0', from);
            const std::string_view text(texts.constData() + from, std::size_t(to - from));
            if (to < 0 || field < 0) {
                return fail(ErrorKind::Storage, QStringLiteral("usage-damaged"),
                            Text::tr("The usage data is damaged"),
                            Text::tr("Restore it from a backup"));
            }
            if (field == kAttributes) {
                names.attributes.append(QString::fromUtf8(text.data(), qsizetype(text.size())));
            } else {
                names.tables[std::size_t(field)].append(text);
            }
        }
    }
    return names;
}

/// Stores new names. `before` holds the previous count per field, then the attribute count.
Result<void> UsageNames::addNames(const Names& names, const std::vector<quint32>& before)
{
    const auto put = [this](int field, quint32 first, const QByteArray& texts) -> Result<void> {
        return texts.isEmpty()
                   ? Result<void>()
                   : m_database.run(
                       QStringLiteral(
                           "INSERT INTO meter_names (field, first, texts) VALUES (?, ?, ?)"),
                       {field, first, texts});
    };
    QByteArray texts;
    for (qsizetype at = before.back(); at < names.attributes.size(); ++at) {
        texts += names.attributes.at(at).toUtf8() + '\0';
    }
    auto written = put(kAttributes, before.back(), texts);
    for (int field = 0; written && field < metering::kFieldsMax; ++field) {
        const metering::NameTable& table = names.tables[std::size_t(field)];
        const quint32 first = before[std::size_t(field)];
        texts.clear();
        for (quint32 id = first; id < table.size(); ++id) {
            const std::string_view text = table.utf8(id);
            texts.append(text.data(), qsizetype(text.size())).append('\0');
        }
        written = put(field, first, texts);
    }
    return written;
}

/// Blanks the names that no session, denial or sum uses any more. The others keep their ids.
Result<void> UsageNames::forgetNames(quint32 poolsKept, quint32 productsKept,
                                     const QString& deleted)
{
    auto known = names();
    auto query = m_database.query(QStringLiteral("SELECT day, columns FROM meter_days"));
    if (!known || !query) {
        return fail(!known ? known.error() : query.error());
    }
    std::array<std::vector<bool>, metering::kFieldsMax> isUsed;
    for (std::size_t field = 0; field < isUsed.size(); ++field) {
        isUsed[field].resize(known->tables[field].size());
    }
    while (query->next()) {
        const auto sessions =
            Sessions::fromBytes(query->value(0).toLongLong(), query->value(1).toByteArray());
        for (std::size_t field = 0; sessions && field < isUsed.size(); ++field) {
            for (std::size_t at = 0; at < sessions->size(); ++at) {
                isUsed[field][sessions->name(int(field), at)] = true;
            }
        }
    }
    auto sums = m_database.query(QStringLiteral("SELECT DISTINCT pool, product FROM meter_sums"));
    if (!sums) {
        return fail(sums.error());
    }
    while (sums->next()) {
        isUsed[metering::field::Pool][sums->value(0).toUInt()] = true;
        isUsed[metering::field::Product][sums->value(1).toUInt()] = true;
    }
    metering::Names left{
        .tables = {}, .attributes = known->attributes, .clusters = known->clusters};
    std::vector<quint32> before(metering::kFieldsMax, 1); // id 0 is always the empty string
    before.push_back(quint32(known->attributes.size()));
    for (std::size_t field = 0; field < isUsed.size(); ++field) {
        const quint32 kept = field == metering::field::Pool      ? poolsKept
                             : field == metering::field::Product ? productsKept
                                                                 : 0;
        for (quint32 id = 1; id < known->tables[field].size(); ++id) {
            const bool isKept =
                isUsed[field][id] || (id < kept && known->tables[field].text(id) != deleted);
            left.tables[field].append(isKept ? known->tables[field].utf8(id) : std::string_view());
        }
    }
    auto done = m_database.run(QStringLiteral("DELETE FROM meter_names WHERE field < ?"),
                               {metering::kFieldsMax});
    return done ? addNames(left, before) : done;
}

Result<QByteArray> UsageNames::pseudonymKey()
{
    constexpr int kKeyField = metering::kFieldsMax + 1; // pseudo-field in the names table
    const QString question = QStringLiteral("SELECT texts FROM meter_names WHERE field = ?");
    std::array<quint32, 8> chance{};
    QRandomGenerator::system()->fillRange(chance.data(), qsizetype(chance.size()));
    const QByteArray fresh =
        QByteArray(reinterpret_cast<const char*>(chance.data()), sizeof chance).toHex();
    if (auto stored = m_database.query(question, {kKeyField}); stored && stored->next()) {
        return stored->value(0).toByteArray();
    }
    // Another process may be doing the same; the first key stored wins.
    if (auto written = m_database.run(
            QStringLiteral("INSERT INTO meter_names (field, first, texts) VALUES (?, 0, ?) "
                           "ON CONFLICT (field, first) DO NOTHING"),
            {kKeyField, fresh});
        !written) {
        // Until the next import stores a key, a user who may only read gets one for this report.
        return written.error().kind == ErrorKind::Forbidden ? Result<QByteArray>(fresh)
                                                            : fail(std::move(written).error());
    }
    auto query = m_database.query(question, {kKeyField});
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->next() ? query->value(0).toByteArray() : fresh;
}

} // namespace quorate::store
