// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "core/base/Version.h"
#include "core/domain/Package.h"
#include "core/procedure/yaml/Yaml.h"

#include <QStringList>

#include <optional>

namespace quorate::procedure::yaml {

/// State shared by the readers of one file: its name and its errors.
struct Report {
    QString fileName;
    QString code; ///< the error code: "bad-procedure", "bad-plan"
    Text cure;
    std::optional<Error> error;  ///< the first of `errors`
    std::vector<Error> errors{}; ///< at most kErrorsMax
    QStringList rejected{};      ///< their fields

    static constexpr int kErrorsMax = 100;

    /// Remembers "FILE:LINE:COLUMN: FIELD: TEXT", unless this field or one around it has an error.
    void reject(int line, int column, const QString& field, const Text& text);
};

/// Reads the fields of one map. On an error it records it in the report and returns a default, so
/// callers check only once at the end (like JsonReader). A field not in `fields` is an error.
class MapReader {
public:
    static constexpr int kTextMax = 4000;        ///< characters per string; our own bound
    static constexpr int kScriptMax = 64 * 1024; ///< per script, with the functions that it calls

    MapReader(Report& report, const Node& node, QString path, const QStringList& fields);

    [[nodiscard]] bool has(const QString& key) const { return m_node.find(key) != nullptr; }
    [[nodiscard]] const Node& node() const { return m_node; }
    [[nodiscard]] QString path(const QString& key) const;

    QString text(const QString& key);   ///< required, not empty
    QString script(const QString& key); ///< like `text`, but it may be longer
    QString textOr(const QString& key, const QString& fallback);
    /// A text for people. It is translated if the file comes with Quorate.
    Text prose(const QString& key) { return Text::fromData(text(key).trimmed()); }
    Text proseOrEmpty(const QString& key) { return has(key) ? prose(key) : Text(); }
    QString idText(const QString& key); ///< lowercase letters, digits, dashes; starts with a letter
    bool flagOr(const QString& key, bool fallback);
    qint64 integer(const QString& key, qint64 min, qint64 max);
    qint64 integerOr(const QString& key, qint64 fallback, qint64 min, qint64 max);
    double number(const QString& key, double min, double max);
    Millis duration(const QString& key);
    Millis durationOr(const QString& key, Millis fallback);
    QString choice(const QString& key, const QStringList& allowed);
    QString choiceOr(const QString& key, const QStringList& allowed, const QString& fallback);
    Version version(const QString& key);
    VersionRange range(const QString& key);
    TimePoint time(const QString& key);
    QByteArray hex(const QString& key, int bytes);
    /// One SHA-256 or a list of them; empty if the field is absent.
    QByteArrayList digests(const QString& key);
    QStringList texts(const QString& key);

    /// The value of a required map or sequence field; an empty node on error.
    const Node& map(const QString& key);
    const Node& sequence(const QString& key);
    /// As above, but a missing field counts as empty.
    const Node& mapOrEmpty(const QString& key);
    const Node& sequenceOrEmpty(const QString& key);

    void reject(const QString& key, const Text& text);

private:
    const Node* scalar(const QString& key, bool isRequired, const Text& expected,
                       int sizeMax = kTextMax);
    QString nonEmpty(const QString& key, int sizeMax);
    const Node& child(const QString& key, Kind kind, bool isRequired, const Text& expected);

    Report& m_report;
    const Node& m_node;
    QString m_path;
};

/// "a, b or c": a field's allowed values.
Text oneOf(const QStringList& allowed);

} // namespace quorate::procedure::yaml
