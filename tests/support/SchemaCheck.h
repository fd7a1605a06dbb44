// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QJsonValue>
#include <QString>

namespace quorate::test {

/// What happens to a field of an object whose schema has `properties` that do not list it, and no
/// `additionalProperties`.
enum class Unlisted { Allowed, Rejected };

/// The part of JSON Schema 2020-12 that our schemas use. A keyword outside that part is a
/// violation, so that a schema cannot quietly say more than is checked. Returns the first
/// violation as "$.steps[0]: …", empty when valid.
QString schemaViolation(const QJsonObject& schema, const QJsonValue& value,
                        Unlisted unlisted = Unlisted::Allowed);

} // namespace quorate::test
