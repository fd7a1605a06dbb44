// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"
#include "core/domain/TypedText.h"

#include <QStringConverter>

namespace quorate::ctl {

/// A secret from a pipe or a file, without its line end. Windows PowerShell adds a byte order mark,
/// and writes files as UTF-16.
[[nodiscard]] inline Secret secretIn(QByteArray bytes)
{
    if (QStringConverter::encodingForData(bytes)) {
        const Secret marked(std::exchange(bytes, {}));
        bytes = asPlainUtf8(marked.reveal());
    }
    while (bytes.endsWith('\n') || bytes.endsWith('\r')) {
        bytes.chop(1);
    }
    return Secret(std::move(bytes));
}

} // namespace quorate::ctl
