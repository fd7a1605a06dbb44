// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>

namespace quorate::certificate::detail {

/// The content between "-----BEGIN LABEL-----" and "-----END LABEL-----". It may be a key, so the
/// caller must wipe `der`.
struct PemBlock {
    QByteArray label;
    QByteArray headers; ///< for legacy key encryption ("DEK-Info: …"); lines end in \n
    QByteArray der;     ///< empty: the base64 is damaged
    bool isCut = false; ///< the END line is missing
};

/// Finds PEM blocks anywhere in a text, one at a time. Accepts any line endings.
class PemScanner {
public:
    explicit PemScanner(const QByteArray& text)
        : m_text(text)
    {}
    [[nodiscard]] std::optional<PemBlock> next();

private:
    const QByteArray& m_text;
    qsizetype m_at = 0;
};

/// Decodes base64, ignoring whitespace. The result is empty if the input is invalid.
[[nodiscard]] QByteArray fromBase64(QByteArrayView text);

} // namespace quorate::certificate::detail
