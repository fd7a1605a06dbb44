// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/StopCause.h"

#include "core/base/ErrorLine.h"
#include "core/base/HostOutput.h"
#include "core/base/VisibleText.h"

#include <QJsonArray>

namespace quorate::run {
namespace {

/// The two parts that attentionFor has joined. Any other title stays whole.
StopCause partsOfTitle(const Text& title)
{
    const QString whole = title.english();
    const QJsonValue parts = title.toJson()[u"arguments"];
    const QString separator = QStringLiteral(": ");
    const Text head = Text::fromJson(parts[0], whole.section(separator, 0, 0));
    if (parts.toArray().size() != 2 || head.toJson().isUndefined()) {
        return {.title = title};
    }
    return {.title = head, .detail = Text::fromJson(parts[1], whole.section(separator, 1))};
}

} // namespace

StopCause stopCauseOf(const RunView& view)
{
    if (!view.attention) {
        return {};
    }
    StopCause cause = partsOfTitle(view.attention->title);
    const StepView* step = currentStep(view);
    const QString code = view.attention->error.value_or(Error()).code;
    if (step == nullptr || (code != u"command-failed" && code != u"check-failed")) {
        return cause;
    }
    const ErrorLine line = errorLineIn(step->output);
    if (line.text.isEmpty()) {
        return cause;
    }
    if (line.isOfService && step->node) {
        cause.title = (view.isUpgrade && step->phase == StepPhase::Install && !line.isOfHost
                           ? Text::tr("The new version does not start on %1")
                           : Text::tr("The service does not start on %1"))
                          .arg(step->node->value);
    }
    return {cause.title, hostOutput(visibleText(line.text)), {}, line.isOfHost, line.isOfService};
}

} // namespace quorate::run
