// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/StepEntries.h"

namespace quorate::service {
namespace {

constexpr QLatin1String kUnmarkedSent(": sent");

/// Versions up to 0.3.3 stored no mark. This is their wording, so it must not follow ChangeWords.
store::StepOutcome unmarkedOutcome(const QString& line)
{
    using store::StepOutcome;
    return line.contains(u": failed: ")                      ? StepOutcome::Failed
           : line.contains(u": refused, nothing was sent: ") ? StepOutcome::Refused
           : line.contains(u": stopped: ")                   ? StepOutcome::Stopped
           : line.endsWith(u": done")                        ? StepOutcome::Done
           : line.endsWith(kUnmarkedSent)                    ? StepOutcome::Sent
                                                             : StepOutcome::Other;
}

} // namespace

store::StepOutcome outcomeOf(const store::ActivityEntry& entry)
{
    return entry.step ? entry.step->outcome : unmarkedOutcome(entry.text.english());
}

bool isSupersededBy(const store::ActivityEntry& earlier, const store::ActivityEntry& later)
{
    if (outcomeOf(earlier) != store::StepOutcome::Sent) {
        return false;
    }
    if (earlier.step) {
        return later.step && later.step->key == earlier.step->key;
    }
    const QString title = earlier.text.english().chopped(kUnmarkedSent.size());
    return later.text.english().startsWith(title + u':');
}

} // namespace quorate::service
