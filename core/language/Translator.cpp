// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/language/Translator.h"

#include <QRegularExpression>

#include <cstring>

namespace quorate::language {
namespace {

/// "is restarting", "has not answered yet": core puts a name before them.
bool isPredicate(const QString& source)
{
    static const QRegularExpression verb(QStringLiteral(
        "^(is|are|has|have|does|do|cannot|calls?|shows?|answers?|reports?|stays?|takes?)\\b"));
    return verb.match(source).hasMatch();
}

/// Errors store "What happened; what to do" as two texts, so add each half too.
void addHalves(const QString& source, const QString& text, std::vector<Phrasebook::Phrase>& phrases)
{
    const QString mark = QStringLiteral("; ");
    const QStringList from = source.split(mark);
    const QStringList to = text.split(mark);
    if (from.size() == 2 && to.size() == 2 && !from.front().isEmpty()) {
        phrases.push_back({from.front(), to.front()});
        phrases.push_back({from.back(), to.back()});
    }
}

} // namespace

std::vector<Phrasebook::Phrase> phrasesOf(const Catalogue& catalogue)
{
    std::vector<Phrasebook::Phrase> phrases;
    for (const Message& message : catalogue) {
        if (!message.source.trimmed().contains(QLatin1Char(' '))) {
            continue; // a single word could be a node's name
        }
        for (const QString& text : message.texts) {
            phrases.push_back({message.source, text});
            addHalves(message.source, text, phrases);
            if (isPredicate(message.source)) {
                phrases.push_back(
                    {QStringLiteral("{who} ") + message.source, QStringLiteral("{who} ") + text});
            }
        }
    }
    return phrases;
}

Translator::Translator(const Catalogue& catalogue, QObject* parent)
    : QTranslator(parent)
    , m_phrases(phrasesOf(catalogue))
{
    for (const Message& message : catalogue) {
        if (!message.texts.isEmpty()) {
            m_texts.insert(message.source, message.texts);
        }
    }
}

QString Translator::translate(const char* context, const char* sourceText,
                              const char* /*disambiguation*/, int n) const
{
    const QString source = QString::fromUtf8(sourceText);
    if (std::strcmp(context, kFinished) == 0) {
        return m_phrases.translated(source);
    }
    if (std::strcmp(context, "QShortcut") == 0) { // key names, which are parsed again
        return {};
    }
    const QStringList texts = m_texts.value(source);
    return texts.isEmpty() ? QString() : n == 1 ? texts.front() : texts.back();
}

} // namespace quorate::language
