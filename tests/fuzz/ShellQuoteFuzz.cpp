// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ShellQuote.h"

#include <cstdint>

/// Any bytes: a reader that knows only single quotes and \' gets them back, and sees nothing else
/// outside the quotes. tests/unit/system/LoginTest.cpp asks real shells.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    QByteArray text(reinterpret_cast<const char*>(data), qsizetype(size));
    const QByteArray word = quorate::shellQuote(text);
    QByteArray read;
    bool isQuoted = false;
    for (qsizetype at = 0; at < word.size(); ++at) {
        if (word.at(at) == '\'') {
            isQuoted = !isQuoted;
        } else if (isQuoted) {
            read += word.at(at);
        } else if (word.mid(at, 2) == "\\'") {
            read += word.at(++at);
        } else {
            __builtin_trap();
        }
    }
    text.removeIf([](char c) { return c == '\0'; });
    if (isQuoted || word.isEmpty() || read != text) {
        __builtin_trap();
    }
    return 0;
}
