// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Words.h"
#include "core/system/check/Check.h"

#include <QMap>
#include <QRegularExpression>

namespace quorate::systems::check {

namespace yaml = procedure::yaml;
using procedure::word;

/// A YAML file as its author wrote it. Fields are paths such as "rules.0.role".
struct SourceFile {
    QString path{};
    yaml::Node root{};

    [[nodiscard]] const yaml::Node* find(const QString& field) const;
    [[nodiscard]] QString text(const QString& field) const;
    /// "FILE:LINE:COLUMN: FIELD: MESSAGE". In a long value, LINE is the first with `excerpt`.
    [[nodiscard]] Text at(const QString& field, const Text& message,
                          const QString& excerpt = {}) const;
};

/// What the rules examine.
struct Subject {
    DefinitionPtr definition{};
    SourceFile file{};
    QMap<QString, QString> functions{}; ///< the text of each file, by its path
    std::vector<SourceFile> procedureFiles{};
    std::vector<procedure::Procedure> procedures{};
    QString recordedResults{}; ///< the poll's results for the recordings, as JSON
};

void lintScripts(const Subject& subject, Outcome& out);
void lintPrograms(const Subject& subject, Outcome& out);
void lintActions(const Subject& subject, Outcome& out);
void lintProcedures(const Subject& subject, Outcome& out);

/// A regular expression in which ^ and $ match at every line.
[[nodiscard]] QRegularExpression regex(const char* pattern);
/// The first group of every match, without duplicates.
[[nodiscard]] QStringList captures(const QString& text, const char* pattern);
[[nodiscard]] bool hasWord(const QString& text, const QString& wanted);
/// The one of `known` that `name` could be a misspelling of, or an empty string.
[[nodiscard]] QString nearest(const QString& name, const QStringList& known);
/// Appends "Did you mean …?" if there is such a name.
[[nodiscard]] Text withSuggestion(const Text& message, const QString& name,
                                  const QStringList& known);
/// The variables of every script and program: the settings, without secrets, and built-in ones.
[[nodiscard]] QStringList commonVariables(const Definition& definition);

} // namespace quorate::systems::check
