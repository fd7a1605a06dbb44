// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QJsonObject>

namespace quorate {

inline constexpr qint64 kUnpackedBytesMax = 16LL * 1024 * 1024;

/// The object itself, unless its text is longer than `plainBytesMax`. Then the result has only the
/// field "packed": that text, compressed with zlib, in Base64.
[[nodiscard]] QJsonObject packedJson(const QJsonObject& object, qsizetype plainBytesMax);
[[nodiscard]] bool isPacked(const QJsonObject& object);
/// Reverses packedJson. The input may be untrusted.
[[nodiscard]] Result<QJsonObject> unpackedJson(const QJsonObject& object);

} // namespace quorate
