// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/TimeWords.h"

#include <algorithm>

namespace quorate {

Text durationWords(Millis duration)
{
    using namespace std::chrono;
    if (duration < kShownInMinutes) {
        return Text::tr("%1 s").arg(floor<seconds>(std::max(duration, Millis(0))).count());
    }
    if (duration < kShownInHours) {
        return Text::tr("%1 min").arg(floor<minutes>(duration).count());
    }
    if (duration < kShownInDays) {
        const hh_mm_ss time(duration);
        return Text::tr("%1 h %2 min")
            .arg(time.hours().count(),
                 QString::number(time.minutes().count()).rightJustified(2, u'0'));
    }
    return Text::tr("%1 d").arg(floor<days>(duration).count());
}

} // namespace quorate
