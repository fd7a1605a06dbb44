// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>

namespace quorate::certificate::detail {

/// The content between "-----BEGIN LABEL-----" and "-----END LABEL-----". It may be a key, so the
/// caller must wipe `der`.
struct PemBlock {
    QByteArray label;
    QByteArray headers;      ///< for legacy key encryption ("DEK-Info: …"); lines end in \n
    QByteArray der;          ///< empty: the base64 is damaged
    bool isCut = false;      ///< the END line is missing
    QByteArrayView before{}; ///< the text between the previous block and this one
};

/// Finds PEM blocks anywhere in a text, one at a time. Accepts any line endings.
class PemScanner {
public:
    explicit PemScanner(const QByteArray& text)
        : m_text(text)
    {}
    [[nodiscard]] std::optional<PemBlock> next();
    /// The text after the last block that was returned.
    [[nodiscard]] QByteArrayView rest() const { return QByteArrayView(m_text).sliced(m_at); }

private:
    const QByteArray& m_text;
    qsizetype m_at = 0;
};

/// Undoes what editors, mail, JSON, YAML, HTML and URLs do to PEM and base64: wide characters,
/// escapes, indentation and quote marks. The caller must wipe the result.
[[nodiscard]] QByteArray plainText(QByteArrayView bytes);

/// Removes the next long stretch of base64 from the front of `text` and returns it decoded; nullopt
/// if there is none. The caller must wipe the result.
[[nodiscard]] std::optional<QByteArray> takeBase64(QByteArrayView& text);

/// Decodes base64, ignoring whitespace, quotes and comment marks. The result is empty if the input
/// is invalid.
[[nodiscard]] QByteArray fromBase64(QByteArrayView text);

} // namespace quorate::certificate::detail
