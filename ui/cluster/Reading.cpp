// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/Reading.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"

#include <QCoreApplication>

namespace quorate::ui {

void showAge(TextLabel& label, std::optional<TimePoint> readAt, TimePoint now)
{
    if (!readAt) {
        label.setText({});
        return;
    }
    const Millis age = now - *readAt;
    const bool isStale = age > 3 * kReadEvery;
    const char* text = isStale ? QT_TRANSLATE_NOOP("Reading", "as of %1 ago")
                               : QT_TRANSLATE_NOOP("Reading", "%1 old");
    label.setTone(isStale ? Tone::Unknown : Tone::Muted);
    label.setText(QCoreApplication::translate("Reading", text).arg(durationText(age)));
}

} // namespace quorate::ui
