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

/// The fields of each map of a procedure file.
namespace field {
const QStringList& procedure();
const QStringList& source();
const QStringList& path();
const QStringList& users();
const QStringList& parameter();
const QStringList& obligation();
const QStringList& check();
const QStringList& block(); ///< a block in a step list has one of these; in the order of BlockKind
const QStringList& once();
const QStringList& each();
const QStringList& onOne();
const QStringList& repeat();
const QStringList& onNodes();
const QStringList& spread();
const QStringList& value();
const QStringList& requirements();
const QStringList& method();
const QStringList& noReturn();
const QStringList& step();
const QStringList& retry();
const QStringList& ofDrain(); ///< the step() fields that only a drain has
} // namespace field

} // namespace quorate::procedure
