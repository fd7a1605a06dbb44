// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/metering/store/UsageDatabase.h"

namespace quorate::store {

/// The strings that sessions refer to by id.
class UsageNames {
public:
    explicit UsageNames(UsageDatabase& database)
        : m_database(database)
    {}

    [[nodiscard]] Result<metering::Names> names();
    [[nodiscard]] Result<void> addNames(const metering::Names& names,
                                        const std::vector<quint32>& before);
    /// Pools and products with an id below these limits are kept even if they are unused, except
    /// those named `deleted`.
    [[nodiscard]] Result<void> forgetNames(quint32 poolsKept = UINT32_MAX,
                                           quint32 productsKept = UINT32_MAX,
                                           const QString& deleted = {});
    [[nodiscard]] Result<QByteArray> pseudonymKey();

private:
    [[nodiscard]] Result<std::map<QString, QString>> clusters();

    UsageDatabase& m_database;
};

} // namespace quorate::store
