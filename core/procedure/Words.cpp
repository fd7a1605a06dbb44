// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Words.h"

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

QString toString(When value)
{
    for (const auto& [when, name] : kWhens) {
        if (when == value) {
            return QString::fromLatin1(name);
        }
    }
    return {};
}

std::optional<When> whenFrom(const QString& text)
{
    for (const auto& [when, name] : kWhens) {
        if (text == QLatin1String(name)) {
            return when;
        }
    }
    return std::nullopt;
}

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
    for (const auto& [key, name] : kKinds) {
        if (key == kind) {
            return QString::fromLatin1(name);
        }
    }
    return act ? actName(*act) : QString();
}

std::optional<StepKind> stepKindFrom(const QString& word)
{
    for (const auto& [kind, name] : kKinds) {
        if (word == QLatin1String(name)) {
            return kind;
        }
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

const QStringList& procedure()
{
    static const QStringList list =
        words("format id title system platform source versions users needs-package wants-backup "
              "capabilities stabilisation target parameters obligations checks steps undo "
              "requires method downgrade other-paths from values former-sha256 "
              "purpose repairs rollback no-return keeps releases rehearsal kinds");
    return list;
}
const QStringList& source()
{
    static const QStringList list = words("document section");
    return list;
}
const QStringList& path()
{
    static const QStringList list = words("from to one-minor-at-a-time via notice");
    return list;
}
const QStringList& users()
{
    static const QStringList list = words("cut-off impact interruption-max");
    return list;
}
const QStringList& parameter()
{
    static const QStringList list = words("id type title default format example");
    return list;
}
const QStringList& obligation()
{
    static const QStringList list = words("id title if-connection-lost");
    return list;
}
const QStringList& check()
{
    static const QStringList list = words("id severity title cure before-each-node parameters");
    return list;
}
const QStringList& block()
{
    static const QStringList list = words("once each on-one repeat on-nodes outage spread");
    return list;
}
const QStringList& once()
{
    static const QStringList list = words("steps");
    return list;
}
const QStringList& each()
{
    static const QStringList list = words("order parallel batch kinds role optional steps");
    return list;
}
const QStringList& onOne()
{
    static const QStringList list = words("steps");
    return list;
}
const QStringList& repeat()
{
    static const QStringList list = words("times-max steps");
    return list;
}
const QStringList& onNodes()
{
    static const QStringList list = words("nodes except kinds role fact optional steps");
    return list;
}
const QStringList& spread()
{
    static const QStringList list = words("nodes steps");
    return list;
}
const QStringList& value()
{
    static const QStringList list = words("id title format");
    return list;
}
const QStringList& requirements()
{
    static const QStringList list = words("nodes-min nodes-max role fact without-fact reason");
    return list;
}
const QStringList& method()
{
    static const QStringList list = words("keeps-cluster skips-versions");
    return list;
}
const QStringList& noReturn()
{
    static const QStringList list = words("change at text");
    return list;
}
const QStringList& step()
{
    static const QStringList list = words(
        "do title action service instructions question takes-node-away unmanaged-too "
        "local-data-too "
        "grace drain-limit only-with only-without when expected warn-after limit retry "
        "point-of-no-return opens closes link look-for proof installs restarts capture pattern "
        "only-if if-fact unless-fact phase together");
    return list;
}
const QStringList& retry()
{
    static const QStringList list = words("attempts-max pause");
    return list;
}
const QStringList& ofDrain()
{
    static const QStringList list = words("unmanaged-too local-data-too grace drain-limit");
    return list;
}

} // namespace field
} // namespace quorate::procedure
