// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Json.h"

/// Files that people type, paste from a web page, or save on another system.
namespace quorate {

/// The same text as UTF-8 without a byte order mark, with LF line ends. Accepts UTF-16 if it has a
/// byte order mark. Invalid UTF-8 is left as it is.
[[nodiscard]] QByteArray asPlainUtf8(const QByteArray& bytes);

/// Like parseJsonObject, but the message of an error gives the line, the column and the cause.
[[nodiscard]] Result<QJsonObject> parseTypedJson(const QByteArray& bytes, const JsonLimits& limits);

} // namespace quorate
