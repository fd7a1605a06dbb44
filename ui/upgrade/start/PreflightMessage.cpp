// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/start/PreflightMessage.h"

#include "core/service/cluster/CheckVerdict.h"
#include "ui/common/Format.h"
#include "ui/upgrade/plan/PlanFacts.h"

#include <algorithm>

namespace quorate::ui {

Message preflightMessage(const QString& cluster, const std::vector<procedure::CheckResult>& results)
{
    Message message{
        .title = QObject::tr("Preflight checks for %1").arg(cluster),
        .table = {.head = {QObject::tr("Result"), QObject::tr("Check"), QObject::tr("Details")}}};
    QStringList passed;
    for (const CheckRow& row : checkRows(results)) {
        const QString check = dotted({row.node, row.title});
        if (row.state.tone == Tone::Ok) {
            passed.append(QStringLiteral("%1: %2").arg(row.state.word, check));
        } else {
            message.table.rows.push_back({row.state.word, check, sentences({row.found, row.cure})});
        }
    }
    message.text = Text::sentences({service::checksSummary(results),
                                    Text::tr("%n checks passed", "%n check passed", passed.size())})
                       .translated();
    message.details = passed.join(u'\n');
    if (std::ranges::any_of(results, &procedure::CheckResult::blocks)) {
        message.tone = Tone::Bad;
    } else if (std::ranges::any_of(results, service::isWarning)) {
        message.tone = Tone::Warn;
    } else if (message.table.rows.empty()) {
        message.tone = Tone::Ok;
    }
    return message;
}

} // namespace quorate::ui
