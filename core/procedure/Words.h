// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"

#include <QStringList>

namespace quorate::procedure {

/// A procedure or plan keyword. All keywords are plain ASCII.
inline QString word(const char* latin1) { return QString::fromLatin1(latin1); }

/// The keywords of procedures and plans. A test checks the schema against these lists.
QString toString(When value); ///< "updates-available"
std::optional<When> whenFrom(const QString& text);
const QStringList& whenWords();

/// A step's keyword: its act's name, or "checks", "gate", "wait-back", "wait-all-ready", "manual".
QString stepWord(StepKind kind, const std::optional<Act>& act);
std::optional<StepKind> stepKindFrom(const QString& word); ///< Act for the name of an act
const QStringList& stepWords();
/// Names of all acts that a platform can be asked for (manual is not one: a person does it).
const QStringList& actWords();

const QStringList& spanWords();          ///< in the order of Span
const QStringList& parameterTypeWords(); ///< in the order of ParameterType
const QStringList& purposeWords();       ///< in the order of Purpose
const QStringList& systemWords();
const QStringList& severityWords();

/// Fields with a special meaning. `load/SchemaFields.h` has all fields.
namespace field {
const QStringList& block(); ///< a block in a step list has one of these; in the order of BlockKind
const QStringList& ofDrain(); ///< the fields of a step that only a drain has
} // namespace field

} // namespace quorate::procedure
