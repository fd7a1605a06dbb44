// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/language/Catalogue.h"
#include "core/language/Phrasebook.h"

#include <QTranslator>

namespace quorate::language {

/// Serves `tr` and `shownText` once installed in the application. A text has the same translation
/// everywhere; contexts are only hints for translators.
class Translator final : public QTranslator {
public:
    explicit Translator(const Catalogue& catalogue, QObject* parent = nullptr);
    [[nodiscard]] bool isEmpty() const override { return false; }
    [[nodiscard]] QString translate(const char* context, const char* sourceText,
                                    const char* disambiguation, int n) const override;

private:
    QHash<QString, QStringList> m_texts;
    Phrasebook m_phrases;
};

/// The context used to translate an already formatted sentence.
inline constexpr const char* kFinished = "finished";

/// The phrases used to parse formatted sentences.
[[nodiscard]] std::vector<Phrasebook::Phrase> phrasesOf(const Catalogue& catalogue);

} // namespace quorate::language
