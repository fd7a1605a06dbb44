// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Json.h"

/// Files that people type, paste from a web page, or save on another system.
namespace quorate {

/// Like parseJsonObject, but the message of an error gives the line, the column and the cause.
[[nodiscard]] Result<QJsonObject> parseTypedJson(const QByteArray& bytes, const JsonLimits& limits);

} // namespace quorate
