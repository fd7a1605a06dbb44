// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/OwedMessage.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kLateAfter = Seconds(30);

Text latenessOfAlert(const OutboxAlert& alert)
{
    const QString since = toIso(alert.need.since.value_or(alert.raisedAt));
    if (!alert.resolvedAt) {
        return Text::tr("This alert is late. It happened at %1.").arg(since);
    }
    return Text::tr("This alert is late. It happened at %1, and ended at %2.")
        .arg(since, toIso(*alert.resolvedAt));
}

/// It may arrive after the alert of the trouble's return, and must not seem to end that one.
Text latenessOfResolution(const Outbox& outbox, const OutboxAlert& alert, TimePoint resolvedAt)
{
    const bool isBack = std::ranges::any_of(outbox.alerts, [&alert](const OutboxAlert& other) {
        return other.isOpen() && other.need.id == alert.need.id;
    });
    return Text::sentences(
        {Text::tr("This message is late. The problem ended at %1.").arg(toIso(resolvedAt)),
         isBack ? Text::tr("It has returned since.") : Text()});
}

} // namespace

Alert owedMessage(const Outbox& outbox, const OutboxAlert& alert, const OutboxEntry& entry,
                  TimePoint now)
{
    Alert message{.need = alert.need, .key = alert.key};
    if (entry.got == OutboxEntry::Got::Alert) {
        message.resolvedAt = alert.resolvedAt;
    }
    if (entry.failures == 0 && now - message.resolvedAt.value_or(alert.raisedAt) < kLateAfter
        && message.resolvedAt == alert.resolvedAt) {
        return message;
    }
    message.lateness = message.resolvedAt ? latenessOfResolution(outbox, alert, *message.resolvedAt)
                                          : latenessOfAlert(alert);
    return message;
}

} // namespace quorate::service
