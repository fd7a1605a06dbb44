// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace quorate::procedure {

/// The fields that `procedure.schema.json` allows at the top of a file, sorted.
[[nodiscard]] QStringList procedureFields();
/// The same for one of the schema's `$defs`, such as "step".
[[nodiscard]] QStringList fieldsOf(QAnyStringView definition);

} // namespace quorate::procedure
