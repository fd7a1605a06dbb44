// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/AlertNews.h"

#include "core/service/alert/PoolWatch.h"

#include <set>

namespace quorate::service {
namespace {

/// An unresolved need that returns within this time is the same event.
constexpr Millis kCalm = std::chrono::minutes(5);
/// Longer than the time from the first reminder to expiry. A certificate that is gone by then was
/// replaced.
constexpr Millis kCertificateKept = std::chrono::hours(60 * 24);

} // namespace

QString eventOf(const Need& need)
{
    return need.kind == Need::Kind::Run ? need.id + QLatin1Char('\n') + need.text.english()
                                        : need.id;
}

bool isAlert(const Need& need)
{
    switch (need.kind) {
    case Need::Kind::Run:
    case Need::Kind::RunStarted:
    case Need::Kind::RunEnded:
    case Need::Kind::Quorum:
    case Need::Kind::Node:
    case Need::Kind::Certificate:
    case Need::Kind::Updates:
    case Need::Kind::Pool: return true;
    case Need::Kind::Access:
        return need.target == QLatin1String("edit-connection"); // a state is unknown
    case Need::Kind::Obligation:
    case Need::Kind::Other: break;
    }
    return false;
}

Text headOf(const Need& need) { return Text::join({need.clusterName, need.title}, ": "); }

Text wholeText(const Need& need)
{
    return need.text.isEmpty() ? headOf(need) : Text::sentences({headOf(need), need.text});
}

Need asShown(const Alert& alert)
{
    Need need = alert.need;
    if (alert.resolvedAt) {
        need.severity = Severity::Info;
        need.title = Text::tr("Resolved: %1").arg(need.title);
        need.text =
            Text::tr("The alert was open for %1.")
                .arg(toDurationText(*alert.resolvedAt - need.since.value_or(*alert.resolvedAt)));
    }
    return need;
}

bool AlertNews::isOver(const Seen& seen, TimePoint now)
{
    return seen.goneAt && (seen.kind == Need::Kind::Run || now - *seen.goneAt > kCalm);
}

void AlertNews::know(const Need& need) { m_seen[eventOf(need)] = {.kind = need.kind}; }

void AlertNews::forget(const Need& need)
{
    m_seen.erase(eventOf(need));
    m_seen.erase(nearlyFullId(need.id));
}

std::vector<Need> AlertNews::take(const std::vector<Need>& needs, TimePoint now)
{
    std::erase_if(m_seen, [now](const auto& entry) { return isOver(entry.second, now); });
    std::vector<Need> fresh;
    std::set<QString> present;
    for (const Need& need : needs) {
        if (!isAlert(need)) {
            continue;
        }
        const QString event = eventOf(need);
        present.insert(event);
        const bool isNew = need.kind == Need::Kind::Certificate ? !m_certificates.contains(need.id)
                                                                : !m_seen.contains(event);
        if (need.kind == Need::Kind::Certificate) {
            m_certificates[need.id] = now;
        } else {
            m_seen[event] = {.kind = need.kind};
        }
        if (isNew) {
            fresh.push_back(need);
        }
        if (need.kind == Need::Kind::Pool) { // no alert when a full pool drops to nearly full
            present.insert(nearlyFullId(need.id));
            m_seen[nearlyFullId(need.id)] = {.kind = need.kind};
        }
    }
    for (auto& [event, seen] : m_seen) {
        if (!seen.goneAt && !present.contains(event)) {
            seen.goneAt = now;
        }
    }
    std::erase_if(m_certificates, [now, &present](const auto& told) {
        return !present.contains(told.first) && now - told.second > kCertificateKept;
    });
    return fresh;
}

} // namespace quorate::service
