// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"
#include "core/base/TextDecoder.h"

namespace quorate::ctl {

/// A secret from a pipe or a file, without its line end. Windows PowerShell adds a byte order mark,
/// and writes files as UTF-16.
[[nodiscard]] inline Result<Secret> secretIn(QByteArray bytes)
{
    if (QStringConverter::encodingForData(bytes)) {
        const Secret marked(std::exchange(bytes, {}));
        const auto text = decodeText(marked.reveal());
        if (!text) {
            return fail(ErrorKind::Validation, QStringLiteral("wrong-encoding"),
                        text.error().what.capitalized(), Text::tr("Save the file as UTF-8"));
        }
        bytes = text->toUtf8();
    }
    while (bytes.endsWith('\n') || bytes.endsWith('\r')) {
        bytes.chop(1);
    }
    return Secret(std::move(bytes));
}

} // namespace quorate::ctl
