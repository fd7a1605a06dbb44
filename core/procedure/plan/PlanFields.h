// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <QStringList>

namespace quorate::procedure::detail {

/// Which parts of a plan go into its text. Local paths are not part of the hash.
enum class PlanTextParts { All, Hashed };

/// The plan as text. Includes a `hash:` line only if `hash` is not empty.
QByteArray planText(const Plan& plan, PlanTextParts parts, const QString& hash);

/// The fields of each map of a plan file.
namespace planField {
const QStringList& plan();
const QStringList& procedure();
const QStringList& cluster();
const QStringList& package();
const QStringList& policy();
const QStringList& warning();
const QStringList& step();
} // namespace planField

} // namespace quorate::procedure::detail
