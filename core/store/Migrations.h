// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QSqlDatabase>

namespace quorate::store::detail {

/// The schema number that this program writes; the number of the last migration.
int schemaNewest();

/// Migrates the file to the newest schema, one numbered step per transaction. Accepts an empty
/// file. Storage errors: "store-newer" (written by a newer version; left untouched),
/// "store-foreign" (another program's SQLite file).
[[nodiscard]] Result<void> migrate(QSqlDatabase& database);

} // namespace quorate::store::detail
