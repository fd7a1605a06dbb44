// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QJsonObject>

/// Service properties: one set per cluster, kept in the shared document. Pure functions.
namespace quorate::sandbox {

/// The API representation: {"service","tag","items":[{key,value,type,usual,description}]}. `tag`
/// changes whenever a value does.
QJsonObject propertySet(const QString& service, const QJsonObject& document);
/// Returns the document with `request` applied: {"service","tag","set":{…},"remove":[…]}. Fails
/// with 412 "changed-meanwhile" if the tag is out of date, or 422 "property-invalid".
[[nodiscard]] Result<QJsonObject> withProperties(const QJsonObject& document,
                                                 const QJsonObject& request);

} // namespace quorate::sandbox
