// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/PendingLedger.h"

#include "core/product/UpdateBoard.h"

#include <QSet>

#include <algorithm>

namespace quorate::product {
namespace {

// Both are our own choice (docs/limits.md).
/// A mirror that lags, or a repository that is switched off for a while, must not reset an age.
constexpr std::chrono::days kMissedOfferMax{7};
/// If our clock has advanced this much further than the host's, it is or was wrong.
constexpr std::chrono::days kClockLeadMax{180};

QString ledgerWord(std::optional<TimePoint> time)
{
    return time ? QString::number(time->time_since_epoch().count()) : QStringLiteral("-");
}

std::optional<TimePoint> ledgerTime(const QString& word)
{
    bool isNumber = false;
    const qint64 number = word.toLongLong(&isNumber);
    return isNumber && number >= 0 ? std::optional(TimePoint(Millis(number))) : std::nullopt;
}

bool hasInstalledFrom(const HostUpdates& host, const QString& package, const QString& version)
{
    return host.installed.contains(package) && !host.unfinished.contains(package)
           && std::is_gteq(comparePackageVersions(host.format, host.installed[package], version));
}

} // namespace

TimePoint PendingLedger::Sighting::since(TimePoint now, TimePoint nowOnHost) const
{
    const Millis age = now - at;
    const Millis ageOnHost = atOnHost ? nowOnHost - *atOnHost : Millis(-1);
    if (ageOnHost < Millis(0)) {
        return std::min(at, now);
    }
    return age >= Millis(0) && age - ageOnHost <= kClockLeadMax ? at : now - ageOnHost;
}

PendingLedger PendingLedger::fromText(const QString& stored)
{
    PendingLedger ledger;
    for (const QString& line : stored.split(u'\n')) {
        const QStringList words = line.split(u' ');
        const uint urgency = words.value(2).toUInt();
        if (const auto at = ledgerTime(words.value(3)); at && urgency <= uint(Urgency::Critical)) {
            ledger.m_packages[words.first()].push_back({words.at(1), Urgency(urgency), *at,
                                                        ledgerTime(words.value(4)),
                                                        ledgerTime(words.value(5))});
        }
    }
    return ledger;
}

QString PendingLedger::toText() const
{
    QStringList lines;
    for (const auto& [package, sightings] : m_packages) {
        for (const Sighting& one : sightings) {
            lines.append(QStringList{package, one.version, QString::number(int(one.urgency)),
                                     ledgerWord(one.at), ledgerWord(one.atOnHost),
                                     ledgerWord(one.missedAt)}
                             .join(u' '));
        }
    }
    return lines.join(u'\n');
}

void PendingLedger::merge(const PendingLedger& other)
{
    for (const auto& [package, theirs] : other.m_packages) {
        Sightings& ours = m_packages[package];
        for (const Sighting& one : theirs) {
            const auto same = std::ranges::find_if(ours, [&one](const Sighting& own) {
                return own.version == one.version && own.urgency == one.urgency;
            });
            if (same == ours.end()) {
                ours.push_back(one);
            } else if (one.at < same->at) {
                *same = one;
            }
        }
    }
}

PendingLedger::Urgency PendingLedger::urgencyOf(const HostUpdates& host,
                                                const PackageUpdate& update)
{
    if (!update.isSecurity) {
        return Urgency::Update;
    }
    return std::ranges::count(host.advisoriesOf(update), FixSeverity::Critical, &Advisory::severity)
                   > 0
               ? Urgency::Critical
               : Urgency::Security;
}

/// Corrects the entries of one package by a list that can be relied on.
void PendingLedger::review(Sightings& sightings, const QString& package, const HostUpdates& host,
                           TimePoint now)
{
    std::erase_if(sightings, [now](const Sighting& one) {
        return one.missedAt && now - *one.missedAt > kMissedOfferMax;
    });
    std::optional<Urgency> highest;
    for (const PackageUpdate& update : host.updates) {
        if (update.name == package) {
            highest = std::max(highest.value_or(Urgency::Update), urgencyOf(host, update));
        }
    }
    // Without advisories, or marks, the list does not say that the package has become less urgent.
    const bool isRated = highest == Urgency::Update ? !host.unclassified.contains(package)
                                                    : host.advisories.contains(package);
    for (Sighting& one : sightings) {
        one.missedAt = highest ? std::nullopt : std::optional(one.missedAt.value_or(now));
        if (highest && isRated) {
            one.urgency = std::min(one.urgency, *highest);
        }
    }
}

void PendingLedger::record(const HostUpdates& host, TimePoint now)
{
    const bool isCertain = doubtAbout(host, now).isEmpty();
    for (auto& entry : m_packages) {
        std::erase_if(entry.second, [&](const Sighting& one) {
            return hasInstalledFrom(host, entry.first, one.version);
        });
        if (isCertain) {
            review(entry.second, entry.first, host, now);
        }
    }
    for (const PackageUpdate& update : host.updates) {
        Sightings& sightings = m_packages[update.name];
        const Urgency urgency = urgencyOf(host, update);
        if (std::ranges::none_of(sightings, [&](const Sighting& one) {
                return one.version == update.to && one.urgency >= urgency;
            })) {
            sightings.push_back({update.to, urgency, now, host.readAt});
        }
    }
}

QMap<QString, PendingSince> PendingLedger::pendingOn(const HostUpdates& host, TimePoint now) const
{
    QSet<QString> listed;
    for (const PackageUpdate& update : host.updates) {
        listed.insert(update.name);
    }
    QMap<QString, PendingSince> all;
    for (const auto& [package, sightings] : m_packages) {
        const bool mayBeInstalled = host.installed.isEmpty() || host.installed.contains(package);
        for (const Sighting& one : sightings) {
            if (!listed.contains(package) && (one.missedAt || !mayBeInstalled)) {
                continue;
            }
            const TimePoint since = one.since(now, host.readAt.value_or(now));
            PendingSince own = all.value(package, {since});
            own.update = std::min(own.update, since);
            if (one.urgency >= Urgency::Security) {
                own.securityFix = std::min(own.securityFix.value_or(since), since);
            }
            if (one.urgency == Urgency::Critical) {
                own.criticalFix = std::min(own.criticalFix.value_or(since), since);
            }
            all[package] = own;
        }
    }
    return all;
}

} // namespace quorate::product
