// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QMutex>
#include <QSet>
#include <QStringList>

#include <vector>

namespace quorate::language {

/// Translates sentences that are already formatted. It finds the phrases that a text was built from
/// ("%1 of %2 voters ready"), even if they are concatenated or nested in a gap (a placeholder), and
/// combines their translations in the same way. It picks the parse that leaves the fewest letters
/// unmatched. Names, numbers and unknown text stay unchanged.
class Phrasebook {
public:
    struct Phrase {
        QString from{}; ///< gaps are "%1" or "{name}"
        QString to{};
    };
    explicit Phrasebook(const std::vector<Phrase>& phrases);
    [[nodiscard]] QString translated(const QString& text) const; ///< thread-safe

private:
    /// A phrase split into literal text and gaps.
    struct Pattern {
        QStringList literals{};  ///< one more than gaps
        std::vector<int> gaps{}; ///< ids; gaps with the same name share an id
    };
    struct Gapped {
        Pattern from{};
        Pattern to{};
        int letters = 0;        ///< letters in the literal text
        bool isFromEnd = false; ///< a suffix phrase: match its last occurrence
    };
    struct Reading {
        QString text{};
        int unread = 0;  ///< unmatched letters
        int phrases = 0; ///< phrases matched; fewer is better
        int words = 0;   ///< unmatched words found in m_words, so not names
        [[nodiscard]] bool isBetterThan(const Reading& other) const;
    };
    struct Work; ///< state while one text is parsed

    void add(const Phrase& phrase);
    void index();
    [[nodiscard]] Reading read(const QString& text, Work& work, int depth) const;
    void tryPhrases(const QString& text, Reading& best, Work& work, int depth) const;
    void tryParts(const QString& text, Reading& best, Work& work, int depth) const;
    [[nodiscard]] Reading fill(const Gapped& phrase, const QStringList& held, Work& work,
                               int depth) const;
    [[nodiscard]] int ownWordsIn(const QString& text) const;

    QHash<QString, QString> m_whole; ///< phrases without gaps, without their full stop
    std::vector<Gapped> m_gapped;
    QSet<QString> m_words;                     ///< words of all phrases, lower case; not names
    QHash<QString, std::vector<int>> m_byWord; ///< indices into m_gapped, by rarest word
    mutable QMutex m_mutex;
    mutable QHash<QString, QString> m_said; ///< cache: most texts are redrawn every second
};

} // namespace quorate::language
