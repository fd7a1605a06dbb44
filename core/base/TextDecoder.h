// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QStringDecoder>

#include <memory>

namespace quorate {

/// Where and why bytes are not text.
struct TextFault {
    qint64 line = 1;
    qint64 column = 1;
    Text what{}; ///< "the text is not valid UTF-8"

    /// "line 2, column 5: the text is not valid UTF-8"
    [[nodiscard]] Text text() const;
};

/// Decodes a file in the encoding of its byte order mark, else in `encoding`, else as UTF-8.
class TextDecoder {
public:
    /// `head` is the beginning of the file. Pass it to `decode` too.
    explicit TextDecoder(QByteArrayView head, const QString& encoding = {});

    /// False if the encoding is unknown on this system. Nothing can then be decoded.
    [[nodiscard]] bool isValid() const { return m_decoder->isValid() || !m_codePage.isEmpty(); }
    /// Decodes the next piece; an empty one ends the file. Invalid bytes set `hasError`.
    [[nodiscard]] QString decode(QByteArrayView piece);
    [[nodiscard]] bool hasError() const { return m_decoder->hasError(); }
    /// Finds the first invalid byte in the `decoded` text.
    [[nodiscard]] TextFault faultIn(const QString& decoded) const;

private:
    /// On the heap, because Qt 6.4 loses the errors of ICU's encodings once a decoder has moved.
    std::unique_ptr<QStringDecoder> m_decoder;
    QString m_codePage; ///< replaces the decoder where Qt lacks the encoding
};

/// A whole text file, without its byte order mark and with LF line ends.
[[nodiscard]] tl::expected<QString, TextFault> decodeText(QByteArrayView bytes);

} // namespace quorate
