// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/language/Phrasebook.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <tuple>

namespace quorate::language {
namespace {

constexpr int kDepthMax = 5;         ///< nesting of phrases
constexpr int kReadingsMax = 3000;   ///< substrings parsed per text; about 10 ms
constexpr int kPlacesMax = 8;        ///< split positions tried per separator
constexpr qsizetype kSaidMax = 5000; ///< cached texts; a window shows a few hundred
constexpr int kLettersOfWeak = 4;    ///< "%1 on %2" can match by accident

/// Separators between sentences and clauses, strongest first.
const char* const kMarks[] = {"\n", "  ", ". ", "; ", " · ", ": ", " (", ") ", ", "};

bool isLetter(QChar character) { return character.isLetter(); }

int lettersOf(QStringView text) { return int(std::ranges::count_if(text, isLetter)); }

QStringList wordsOf(QStringView text)
{
    QStringList words;
    for (auto at = text.begin(); at != text.end();) {
        const auto first = std::find_if(at, text.end(), isLetter);
        at = std::find_if_not(first, text.end(), isLetter);
        if (first != at) {
            words.append(QString(first, at - first));
        }
    }
    return words;
}

/// Returns complete words only. A word that touches a gap may continue inside it.
QStringList wholeWordsOf(const QStringList& literals)
{
    QStringList words;
    for (qsizetype at = 0; at < literals.size(); ++at) {
        QStringView literal = literals.at(at);
        while (at > 0 && !literal.isEmpty() && literal.front().isLetter()) {
            literal = literal.mid(1);
        }
        while (at + 1 < literals.size() && !literal.isEmpty() && literal.back().isLetter()) {
            literal.chop(1);
        }
        words += wordsOf(literal);
    }
    return words;
}

/// Whether the phrase is a suffix, such as " is a voter" or ", %1 needed". In contrast, "Cluster
/// file: " is a prefix.
bool leansBack(const QString& phrase)
{
    return !phrase.isEmpty()
           && (phrase.front().isSpace() || QStringLiteral(",;:.)").contains(phrase.front()));
}

/// Locates the literals in `text` and returns the contents of the gaps; nullopt if there is no
/// match. Uses the first occurrence of each literal, or the last if `fromEnd` is set.
std::optional<QStringList> heldBy(const QString& text, const QStringList& literals, bool fromEnd)
{
    const QString& first = literals.front();
    const QString& last = literals.back();
    if (text.size() < first.size() + last.size() || !text.startsWith(first)
        || !text.endsWith(last)) {
        return std::nullopt;
    }
    const qsizetype count = literals.size();
    std::vector<qsizetype> places(size_t(count), -1);
    places.front() = 0;
    places.back() = text.size() - last.size();
    for (qsizetype step = 1; step + 1 < count; ++step) {
        const qsizetype at = fromEnd ? count - 1 - step : step;
        const QString& literal = literals.at(at);
        const qsizetype before = fromEnd ? 0 : places[size_t(at - 1)] + literals.at(at - 1).size();
        const qsizetype end = fromEnd ? places[size_t(at + 1)] : places.back();
        const qsizetype room = end - literal.size();
        // With two adjacent gaps, one gets all the text.
        const qsizetype found = literal.isEmpty() ? (fromEnd ? end : before)
                                : room < before   ? -1
                                : fromEnd         ? text.lastIndexOf(literal, room)
                                                  : text.indexOf(literal, before);
        if (found < before || found > room) {
            return std::nullopt;
        }
        places[size_t(at)] = found;
    }
    QStringList held;
    for (qsizetype at = 0; at + 1 < count; ++at) {
        const qsizetype start = places[size_t(at)] + literals.at(at).size();
        if (places[size_t(at + 1)] < start) {
            return std::nullopt;
        }
        held.append(text.mid(start, places[size_t(at + 1)] - start));
    }
    return held;
}

} // namespace

/// Caches results so that each substring is parsed once.
struct Phrasebook::Work {
    QHash<QString, Reading> known{};
    int left = kReadingsMax;
};

bool Phrasebook::Reading::isBetterThan(const Reading& other) const
{
    return std::tie(unread, phrases) < std::tie(other.unread, other.phrases);
}

Phrasebook::Phrasebook(const std::vector<Phrase>& phrases)
{
    for (const Phrase& phrase : phrases) {
        add(phrase);
        for (const QString& word : wordsOf(phrase.from)) {
            m_words.insert(word.toLower());
        }
    }
    // Text that is already translated stays unchanged, except for the contents of its gaps.
    for (const Phrase& phrase : phrases) {
        add({phrase.to, phrase.to});
    }
    index();
}

void Phrasebook::add(const Phrase& phrase)
{
    static const QRegularExpression gap(QStringLiteral("%[0-9n]|\\{[a-z-]*\\}"));
    if (lettersOf(phrase.from) == 0) {
        return;
    }
    const bool leads = leansBack(phrase.from);
    const bool trails = phrase.from.back().isSpace();
    if (trails && !phrase.from.front().isSpace()) { // also match when nothing follows
        add({phrase.from.trimmed(), phrase.to.trimmed()});
    }
    std::map<QString, int> numbers;
    const auto patternOf = [&](QString text) {
        text = (leads ? QStringLiteral("{}") : QString()) + text;
        text += trails ? QStringLiteral("%0") : QString();
        Pattern pattern;
        qsizetype at = 0;
        for (const auto& match : gap.globalMatch(text)) {
            pattern.literals.append(text.mid(at, match.capturedStart() - at));
            const int fresh = int(numbers.size());
            pattern.gaps.push_back(numbers.try_emplace(match.captured(), fresh).first->second);
            at = match.capturedEnd();
        }
        pattern.literals.append(text.mid(at));
        if (pattern.literals.back().endsWith(QLatin1Char('.'))) {
            pattern.literals.back().chop(1); // as in `read`
        }
        return pattern;
    };
    Gapped made{.from = patternOf(phrase.from), .to = patternOf(phrase.to), .isFromEnd = leads};
    if (made.from.gaps.empty()) {
        if (const QString& from = made.from.literals.front(); !m_whole.contains(from)) {
            m_whole.insert(from, made.to.literals.front());
        }
        return;
    }
    for (const QString& literal : made.from.literals) {
        made.letters += lettersOf(literal);
    }
    m_gapped.push_back(std::move(made));
}

void Phrasebook::index()
{
    QHash<QString, int> count;
    std::vector<QStringList> words;
    for (const Gapped& phrase : m_gapped) {
        words.push_back(wholeWordsOf(phrase.from.literals));
        for (const QString& word : words.back()) {
            ++count[word];
        }
    }
    for (size_t at = 0; at < words.size(); ++at) {
        const auto rarest = std::ranges::min_element(
            words[at], {}, [&count](const QString& word) { return count.value(word); });
        if (rarest != words[at].end()) {
            m_byWord[*rarest].push_back(int(at));
        }
    }
}

QString Phrasebook::translated(const QString& text) const
{
    if (lettersOf(text) == 0) {
        return text;
    }
    {
        const QMutexLocker lock(&m_mutex);
        if (const auto said = m_said.constFind(text); said != m_said.constEnd()) {
            return *said;
        }
    }
    Work work;
    const QString said = read(text, work, kDepthMax).text;
    const QMutexLocker lock(&m_mutex);
    if (m_said.size() >= kSaidMax) {
        m_said.clear();
    }
    m_said.insert(text, said);
    return said;
}

/// Tokens that contain non-letters, such as "node-1", count as names.
int Phrasebook::ownWordsIn(const QString& text) const
{
    return int(std::ranges::count_if(text.split(QLatin1Char(' ')), [this](const QString& word) {
        return m_words.contains(word.toLower());
    }));
}

Phrasebook::Reading Phrasebook::read(const QString& text, Work& work, int depth) const
{
    if (const auto whole = m_whole.constFind(text); whole != m_whole.constEnd()) {
        return {*whole, 0, 1};
    }
    Reading best{text, lettersOf(text), 0, ownWordsIn(text)};
    if (best.unread == 0 || depth == 0) {
        return best;
    }
    if (const auto known = work.known.constFind(text); known != work.known.constEnd()) {
        return *known;
    }
    // Strip surrounding spaces and full stops: trailing ones first, then leading ones.
    const auto isAround = [](QChar c) { return c.isSpace() || c == QLatin1Char('.'); };
    qsizetype last = text.size();
    while (isAround(text.at(last - 1))) {
        --last;
    }
    const qsizetype first =
        last < text.size() ? 0 : std::ranges::find_if_not(text, isAround) - text.begin();
    if (first > 0 || last < text.size()) {
        Reading inner = read(text.mid(first, last - first), work, depth);
        inner.text = text.left(first) + inner.text + text.mid(last);
        best = inner.isBetterThan(best) ? inner : best;
    }
    if (text.contains(QLatin1Char(' ')) && --work.left > 0) {
        tryPhrases(text, best, work, depth);
        tryParts(text, best, work, depth);
    }
    if (best.phrases == 0 && text.front().isUpper()) { // may be capitalised to start a sentence
        Reading small = read(text.front().toLower() + text.mid(1), work, depth - 1);
        if (small.phrases > 0 && small.isBetterThan(best)) {
            small.text[0] = small.text.front().toUpper();
            best = small;
        }
    }
    work.known.insert(text, best);
    return best;
}

void Phrasebook::tryPhrases(const QString& text, Reading& best, Work& work, int depth) const
{
    QStringList words = wordsOf(text);
    words.removeDuplicates();
    for (const QString& word : words) {
        const auto places = m_byWord.constFind(word);
        if (places == m_byWord.constEnd()) {
            continue;
        }
        for (const int at : *places) {
            const Gapped& phrase = m_gapped[size_t(at)];
            const auto held = heldBy(text, phrase.from.literals, phrase.isFromEnd);
            if (!held || held->contains(text)) {
                continue;
            }
            Reading reading = fill(phrase, *held, work, depth - 1);
            if (reading.isBetterThan(best)) {
                best = std::move(reading);
            }
        }
    }
}

Phrasebook::Reading Phrasebook::fill(const Gapped& phrase, const QStringList& held, Work& work,
                                     int depth) const
{
    Reading made{{}, 0, 1};
    std::map<int, QString> said;
    for (size_t at = 0; at < phrase.from.gaps.size(); ++at) {
        const QString& text = held.at(qsizetype(at));
        const Reading inner = read(text, work, depth);
        const bool isWeak = phrase.letters < kLettersOfWeak;
        const bool isLong = text.contains(QLatin1Char(' '));
        if (isWeak && inner.words > 0) {
            return {{}, std::numeric_limits<int>::max(), 0};
        }
        // Prefer a parse with a sentence next to this phrase over one with it inside a gap.
        const bool isCut = text.contains(QLatin1String(". ")) || text.contains(QLatin1String(", "))
                           || (isWeak && isLong);
        made.unread += inner.unread;
        made.phrases += inner.phrases + (isCut ? 1 : 0);
        made.words += inner.words;
        said.try_emplace(phrase.from.gaps[at], inner.text);
    }
    made.text = phrase.to.literals.front();
    for (size_t at = 0; at < phrase.to.gaps.size(); ++at) {
        made.text += said[phrase.to.gaps[at]] + phrase.to.literals.at(qsizetype(at) + 1);
    }
    return made;
}

/// Tries splitting in two at each occurrence of a separator. If there are many, splits at all.
void Phrasebook::tryParts(const QString& text, Reading& best, Work& work, int depth) const
{
    for (const char* const each : kMarks) {
        const QString mark = QString::fromUtf8(each);
        const qsizetype count = text.count(mark);
        if (count == 0) {
            continue;
        }
        const bool isHard = mark.trimmed().isEmpty(); // lines and columns
        if (isHard || count > kPlacesMax) {
            Reading made;
            QStringList said;
            for (const QString& part : text.split(mark)) {
                const Reading inner = read(part, work, depth);
                said.append(inner.text);
                made.unread += inner.unread;
                made.phrases += inner.phrases;
                made.words += inner.words;
            }
            made.text = said.join(mark);
            best = made.isBetterThan(best) ? made : best;
            if (isHard) {
                return;
            }
            continue;
        }
        for (qsizetype at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + 1)) {
            const Reading left = read(text.left(at), work, depth);
            const Reading right = read(text.mid(at + mark.size()), work, depth);
            const Reading made{left.text + mark + right.text, left.unread + right.unread,
                               left.phrases + right.phrases, left.words + right.words};
            best = made.isBetterThan(best) ? made : best;
        }
    }
}

} // namespace quorate::language
