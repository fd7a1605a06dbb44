// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"

#include <QByteArrayList>

/// The shipped files that plans of earlier releases name by their SHA-256. Later plans need no such
/// list, so nothing is added to it.
namespace quorate::procedure {

/// The procedure's file in 0.1.0, whose manual steps and advice were worded differently.
[[nodiscard]] QByteArrayList releasedProcedures(const ProcedureId& id);

/// The definition of 0.3.3 that executes the same as the one with this digest. The plans of that
/// release do not carry one.
[[nodiscard]] QByteArrayList releasedDefinitions(const QByteArray& digest);

} // namespace quorate::procedure
