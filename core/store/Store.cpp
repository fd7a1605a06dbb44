// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Store.h"

#include "core/store/Sql.h"

namespace quorate::store {

Result<std::unique_ptr<Store>> Store::open(const QString& path, const Clock& clock)
{
    std::unique_ptr<Store> store(new Store(clock));
    if (auto opened = store->m_file.open(path); !opened) {
        return fail(std::move(opened).error());
    }
    return store;
}

Result<QString> Store::setting(const QString& key, const QString& fallback)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(connection,
                                 QStringLiteral("SELECT value FROM settings WHERE key = ?"), {key});
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->next() ? query->value(0).toString() : fallback;
}

Result<void> Store::setSetting(const QString& key, const QString& value)
{
    return m_file.write(QStringLiteral("INSERT INTO settings (key, value) VALUES (?, ?) "
                                       "ON CONFLICT (key) DO UPDATE SET value = excluded.value"),
                        {key, value});
}

} // namespace quorate::store
