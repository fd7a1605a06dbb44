// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonValue>
#include <QList>
#include <QStringList>

#include <concepts>
#include <memory>

/// Tells lupdate the context of a class's tr() (tests/tidy/TranslationTest.cpp).
#define QUORATE_TR_CONTEXT(name) static constexpr const char* kContext = #name;

namespace quorate {

using namespace Qt::StringLiterals;

class Text;
using TextList = QList<Text>;

/// A message for people, as a value: an English source text and its arguments. It is rendered in
/// English for journals, logs and JSON, and in the reader's language for display.
///
///     Text::tr("%1 restarted on %2 instead of %3").arg(node, found, wanted)
///     Text::tr("%n voters are ready", "%n voter is ready", ready)
///
/// A QString converts to a Text that is never translated: a name, or the output of a node.
class Text {
    QUORATE_TR_CONTEXT(Text)

public:
    Text() = default;
    Text(QString verbatim) // NOLINT(google-explicit-constructor)
        : m_verbatim(std::move(verbatim))
    {}

    /// `source` is a literal, or marked with QT_TRANSLATE_NOOP("Text", …).
    [[nodiscard]] static Text tr(const char* source);
    /// "%n" stands for `count`. Translators see the English singular as the disambiguation.
    template <std::integral Count>
    [[nodiscard]] static Text tr(const char* plural, const char* singular, Count count)
    {
        return counted(plural, singular, static_cast<qint64>(count));
    }
    /// A source text from a procedure or a system definition. Only shipped ones have translations.
    [[nodiscard]] static Text fromData(const QString& source);
    /// A pattern without words, such as "%1: %2", which needs no translation.
    [[nodiscard]] static Text layout(const char* pattern);
    /// The parts that are not empty, with `separator` between them.
    [[nodiscard]] static Text join(const TextList& parts, const char* separator);
    /// "a", "a and b", "a, b and c".
    [[nodiscard]] static Text list(const TextList& items);
    [[nodiscard]] static Text list(const QStringList& names);
    /// The parts that are not empty, one after another, each ending with a full stop.
    [[nodiscard]] static Text sentences(const TextList& parts);

    /// Supplies the next of "%1" to "%9": texts, strings or integers. A "%" in an argument is safe.
    template <typename... Arguments>
    [[nodiscard]] Text arg(const Arguments&... arguments) const
    {
        return withArguments({argument(arguments)...});
    }
    /// Supplies "{name}", the placeholder of procedures.
    [[nodiscard]] Text with(const QString& name, const Text& value) const;
    /// With an upper-case first letter. Not for a text that can start with a name.
    [[nodiscard]] Text capitalized() const;

    [[nodiscard]] QString english() const;
    [[nodiscard]] QString translated() const;
    [[nodiscard]] bool isEmpty() const { return !m_parts && m_verbatim.isEmpty(); }

    /// The source and arguments, to be stored beside the English text. Undefined if the text is
    /// verbatim, so that QJsonObject::insert adds nothing.
    [[nodiscard]] QJsonValue toJson() const;
    /// The reverse. If `stored` is missing or does not render as `english`, the result is `english`
    /// verbatim. So `stored` cannot change the meaning of a hashed or signed text.
    [[nodiscard]] static Text fromJson(const QJsonValue& stored, const QString& english);

    /// Compares the English texts.
    friend bool operator==(const Text& a, const Text& b) { return a.equals(b); }

private:
    struct Parts;
    explicit Text(Parts parts);
    [[nodiscard]] static Text counted(const char* plural, const char* singular, qint64 count);
    [[nodiscard]] static Text argument(const Text& text) { return text; }
    [[nodiscard]] static Text argument(QLatin1String text) { return QString(text); }
    template <std::integral Number>
    [[nodiscard]] static Text argument(Number number)
    {
        return QString::number(number);
    }
    [[nodiscard]] Text withArguments(const TextList& arguments) const;
    [[nodiscard]] Parts parts() const;
    [[nodiscard]] QString render(bool translate) const;
    [[nodiscard]] bool equals(const Text& other) const;
    [[nodiscard]] QJsonValue write(int depth) const;
    [[nodiscard]] static Text read(const QJsonValue& stored, int depth, qsizetype sizeMax);

    QString m_verbatim;
    std::shared_ptr<const Parts> m_parts;
};

[[nodiscard]] QStringList english(const TextList& texts);
[[nodiscard]] QStringList translated(const TextList& texts);
[[nodiscard]] TextList verbatim(const QStringList& strings);

/// "12.0 GB", "512 MB", "2.1 TB": powers of ten, as used by disk makers and vendor documentation.
QString toBytesText(qint64 bytes);
/// "256 KiB", "16 MiB": a limit, as docs/limits.md states it.
QString toLimitText(qint64 bytes);
/// For comparing messages while ignoring counters and times: "3 of 10 pods" equals "4 of 10 pods".
QString withoutNumbers(QString text);

} // namespace quorate
