// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/PlainFile.h"
#include "tests/support/Environment.h"

#include <QDir>
#include <QRegularExpression>
#include <QTranslator>
#include <QXmlStreamReader>

#include <algorithm>
#include <set>
#include <vector>

namespace quorate::test {

inline QString textOfFile(const QString& path)
{
    constexpr qint64 kFileMax = 8'000'000;
    return QString::fromUtf8(readPlainFile(path, kFileMax).value_or(QByteArray()));
}

inline QString textOfSource(const QString& path) { return textOfFile(sourcePath(path)); }

struct Translation {
    QString context{};
    QString source{};
    QString singular{};  ///< of the source, if it has a count
    QStringList texts{}; ///< one, or singular and plural; empty while it is unfinished
};
using Catalogue = std::vector<Translation>;

/// Reads a file of Qt Linguist.
inline Catalogue readCatalogue(const QString& ts)
{
    Catalogue all;
    QString context;
    bool isUnfinished = false;
    bool hasCount = false;
    for (QXmlStreamReader in(ts); !in.atEnd();) {
        const QString name =
            in.readNext() == QXmlStreamReader::StartElement ? in.name().toString() : QString();
        if (name == u"name") {
            context = in.readElementText();
        } else if (name == u"message") {
            hasCount = in.attributes().hasAttribute(QLatin1String("numerus"));
        } else if (name == u"source") {
            all.push_back({.context = context, .source = in.readElementText()});
        } else if (name == u"comment" && hasCount) {
            all.back().singular = in.readElementText();
        } else if (name == u"translation") {
            isUnfinished = in.attributes().hasAttribute(QLatin1String("type"));
        }
        if (name == (hasCount ? u"numerusform" : u"translation") && !isUnfinished) {
            all.back().texts.append(in.readElementText());
        }
    }
    return all;
}

inline Catalogue germanTexts()
{
    return readCatalogue(textOfSource(QStringLiteral("translations/quorate_de.ts")));
}

/// "[Ñöðéšåå]": longer by 40 %, and no word in it is English.
inline QString madeUpText(const QString& source)
{
    static const QRegularExpression parts(QStringLiteral("^(\\s*)(.*?)([.…]?\\s*)$"),
                                          QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression kept( // gaps, marks, endings of files and keys
        QStringLiteral("%L?[0-9n]|\\{[a-z-]*\\}|</?b>|&nbsp;|\\(\\*.*\\)|Ctrl\\+."));
    static const QString accented = QStringLiteral("åƀçðéƒğĥîĵķļɱñöþɋŕšţüṽŵẋýž");
    const auto match = parts.match(source);
    QString text = match.captured(2);
    const qsizetype more = text.size() * 4 / 10; // brackets included
    qsizetype keptUntil = 0;
    auto next = kept.match(text);
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (next.hasMatch() && at == next.capturedStart()) {
            keptUntil = next.capturedEnd();
            next = kept.match(text, keptUntil);
        }
        const int letter = text.at(at).toLower().unicode() - 'a';
        if (at >= keptUntil && letter >= 0 && letter < accented.size()) {
            const QChar made = accented.at(letter);
            text[at] = text.at(at).isUpper() ? made.toUpper() : made;
        }
    }
    const bool isWord = !text.contains(QLatin1Char(' '));
    for (qsizetype added = 2; added < more; ++added) {
        text += isWord || added % 6 != 2 ? QChar(u'å') : QChar(u' ');
    }
    return match.captured(1) + QLatin1Char('[') + text + QLatin1Char(']') + match.captured(3);
}

/// A language that nobody speaks, to find what is not translated and what has too little room.
inline Catalogue madeUpTexts()
{
    Catalogue catalogue = germanTexts();
    for (Translation& message : catalogue) {
        for (QString& text : message.texts) {
            text = madeUpText(message.source);
        }
    }
    return catalogue;
}

/// A language, and what is still English where it is spoken.
class Spoken final : public QTranslator {
public:
    explicit Spoken(Catalogue catalogue)
        : m_catalogue(std::move(catalogue))
    {
        for (const Translation& message : m_catalogue) {
            const QStringList words = wordsOf(message.source);
            m_english.insert(words.begin(), words.end());
            m_texts.insert(message.context + u'|' + message.source, message.texts);
        }
        for (const Translation& message : m_catalogue) {
            for (const QString& text : message.texts) {
                for (const QString& word : wordsOf(text)) {
                    m_english.erase(word);
                }
            }
        }
    }
    [[nodiscard]] bool isEmpty() const override { return false; }
    [[nodiscard]] QString translate(const char* context, const char* source,
                                    const char* /*singular*/, int count) const override
    {
        const QStringList texts =
            m_texts.value(QString::fromUtf8(context) + u'|' + QString::fromUtf8(source));
        return texts.value(count == 1 ? 0 : texts.size() - 1);
    }
    /// Words that our English texts have, and none of this language has.
    [[nodiscard]] QStringList englishIn(const QString& shown) const
    {
        static const QRegularExpression ends(QStringLiteral("[.,:;\\n]"));
        QStringList all;
        for (const QString& part : shown.split(ends)) {
            QStringList left = wordsOf(part);
            left.removeIf([this](const QString& word) { return !m_english.contains(word); });
            const bool isMadeUp = std::ranges::any_of(m_madeUp, [&left](const QStringList& words) {
                return std::ranges::all_of(
                    left, [&words](const QString& word) { return words.contains(word); });
            });
            all += isMadeUp ? QStringList() : left;
        }
        return all;
    }
    /// The texts of these sources stand for those of nodes and people: nobody translates them.
    void leaveOut(const QString& folder)
    {
        static const QRegularExpression broken(QStringLiteral("\"\\s*\\n\\s*\""));
        static const QRegularExpression literal(QStringLiteral("\"([^\"\\n]*)\""));
        const QDir sources(sourcePath(folder));
        for (const QString& name : sources.entryList({QStringLiteral("*.cpp")})) {
            const QString text = textOfSource(folder + QLatin1Char('/') + name).remove(broken);
            for (const auto& match : literal.globalMatch(text)) {
                m_madeUp.push_back(wordsOf(match.captured(1)));
            }
        }
    }

private:
    /// Shorter ones are in checksums, too.
    static QStringList wordsOf(const QString& text)
    {
        static const QRegularExpression word(QStringLiteral("\\p{L}{3,}"));
        QStringList words;
        for (const auto& match : word.globalMatch(text.toLower().remove(QLatin1Char('&')))) {
            words.append(match.captured());
        }
        return words;
    }

    Catalogue m_catalogue;
    QHash<QString, QStringList> m_texts;
    std::set<QString> m_english;
    std::vector<QStringList> m_madeUp;
};

} // namespace quorate::test
