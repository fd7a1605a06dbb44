// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/SharedSetting.h"

#include "core/store/Sql.h"

namespace quorate::store {
namespace {

/// A longer wait would count as a gap (Clock::awakeSince), which ends all requests.
constexpr Millis kSharedBusyMax{2500};

} // namespace

SharedSetting::SharedSetting(QString path, QString key, const Clock& clock)
    : m_path(std::move(path))
    , m_key(std::move(key))
    , m_clock(clock)
{}

Result<void> SharedSetting::open()
{
    if (m_file) {
        return {};
    }
    auto file = std::make_unique<Database>(m_clock);
    auto opened = file->open(m_path).and_then([&file] {
        return file->write(QStringLiteral("PRAGMA busy_timeout = %1").arg(kSharedBusyMax.count()),
                           {});
    });
    if (opened) {
        m_file = std::move(file);
    }
    return opened;
}

Result<QString> SharedSetting::read()
{
    return open().and_then([this] { return m_file->setting(m_key); });
}

Result<bool> SharedSetting::replace(const QString& former, const QString& value)
{
    if (auto usable = open().and_then([this] { return m_file->checkPlace(); }); !usable) {
        return fail(std::move(usable).error());
    }
    QSqlDatabase connection = m_file->database();
    auto query = detail::execute(
        connection,
        QStringLiteral("INSERT INTO settings (key, value) VALUES (?, ?) ON CONFLICT (key) "
                       "DO UPDATE SET value = excluded.value WHERE settings.value IN (?, '')"),
        {m_key, value, former});
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->numRowsAffected() > 0;
}

} // namespace quorate::store
