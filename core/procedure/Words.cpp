// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Words.h"

#include "core/base/EnumNames.h"

#include <array>

namespace quorate::procedure {
namespace {

constexpr std::array<std::pair<When, const char*>, 7> kWhens{
    {{When::Always, "always"},
     {When::UpdatesAvailable, "updates-available"},
     {When::RebootNeeded, "reboot-needed"},
     {When::NotOnTarget, "not-on-target"},
     {When::RestartedSinceGate, "restarted-since-gate"},
     {When::Leader, "leader"},
     {When::Undoing, "undoing"}}};
constexpr std::array<std::pair<StepKind, const char*>, 5> kKinds{
    {{StepKind::Checks, "checks"},
     {StepKind::Gate, "gate"},
     {StepKind::WaitBack, "wait-back"},
     {StepKind::WaitAllReady, "wait-all-ready"},
     {StepKind::Manual, "manual"}}};

QStringList words(const char* text) { return QString::fromLatin1(text).split(QLatin1Char(' ')); }

/// The names of the acts that a platform can be asked to perform.
QStringList actNames(bool alsoOfCluster)
{
    QStringList out;
    for (const Act& act : everyAct()) {
        if (!std::holds_alternative<act::Manual>(act)
            && (alsoOfCluster || infoOf(act).scope != ActInfo::Scope::Cluster)) {
            out.append(actName(act));
        }
    }
    return out;
}

} // namespace

QString toString(When value) { return enumName(kWhens, value); }

std::optional<When> whenFrom(const QString& text) { return enumFrom(kWhens, text); }

const QStringList& whenWords()
{
    static const QStringList list = [] {
        QStringList out;
        for (const auto& entry : kWhens) {
            out.append(QString::fromLatin1(entry.second));
        }
        return out;
    }();
    return list;
}

QString stepWord(StepKind kind, const std::optional<Act>& act)
{
    const QString name = enumName(kKinds, kind);
    return name.isEmpty() && act ? actName(*act) : name;
}

std::optional<StepKind> stepKindFrom(const QString& word)
{
    if (const auto kind = enumFrom(kKinds, word)) {
        return kind;
    }
    return stepWords().contains(word) ? std::optional(StepKind::Act) : std::nullopt;
}

const QStringList& actWords()
{
    static const QStringList list = actNames(true);
    return list;
}

const QStringList& stepWords()
{
    static const QStringList list = [] {
        QStringList out;
        for (const auto& entry : kKinds) {
            out.append(QString::fromLatin1(entry.second));
        }
        return out + actNames(false); // procedures are about nodes
    }();
    return list;
}

const QStringList& spanWords()
{
    static const QStringList list = words("none on-nodes outage spread");
    return list;
}

const QStringList& parameterTypeWords()
{
    static const QStringList list = words("text flag duration");
    return list;
}

const QStringList& purposeWords()
{
    static const QStringList list = words("maintenance rollback restore recovery setup");
    return list;
}

const QStringList& systemWords()
{
    static const QStringList list{quorate::toString(SystemKind::Mss),
                                  quorate::toString(SystemKind::Cm),
                                  quorate::toString(SystemKind::Generic)};
    return list;
}

const QStringList& severityWords()
{
    static const QStringList list{quorate::toString(Severity::Info),
                                  quorate::toString(Severity::Warning),
                                  quorate::toString(Severity::Error)};
    return list;
}

namespace field {

const QStringList& block()
{
    static const QStringList list = words("once each on-one repeat on-nodes outage spread");
    return list;
}
const QStringList& ofDrain()
{
    static const QStringList list = words("unmanaged-too local-data-too grace drain-limit");
    return list;
}

} // namespace field
} // namespace quorate::procedure
