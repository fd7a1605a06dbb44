// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/StopCause.h"

#include "core/base/ErrorLine.h"
#include "core/base/HostOutput.h"
#include "core/base/VisibleText.h"

namespace quorate::run {

StopCause stopCauseOf(const RunView& view)
{
    if (!view.attention) {
        return {};
    }
    const Attention& stop = *view.attention;
    StopCause cause{.title = stop.summary.isEmpty() ? stop.title : stop.summary,
                    .detail = stop.detail};
    const StepView* step = currentStep(view);
    const QString code = stop.error.value_or(Error()).code;
    if (step == nullptr || (code != u"command-failed" && code != u"check-failed")) {
        return cause;
    }
    const ErrorLine line = errorLineIn(step->output);
    if (line.text.isEmpty()) {
        return cause;
    }
    if (line.isOfService && step->node) {
        cause.title = (view.work.kind == procedure::WorkKind::Upgrade
                               && step->phase == StepPhase::Install && !line.isOfHost
                           ? Text::tr("The new version does not start on %1")
                           : Text::tr("The service does not start on %1"))
                          .arg(step->node->value);
    }
    return {cause.title, hostOutput(visibleText(line.text)), {}, line.isOfHost, line.isOfService};
}

} // namespace quorate::run
