// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/LinkedRuns.h"

#include <QJsonArray>

#include <algorithm>

namespace quorate::report {

QString linkedHtml(std::vector<ReportedRun> runs, TimePoint now)
{
    std::ranges::sort(runs, {}, [](const ReportedRun& each) {
        return std::pair(!each.view.rollsBack.value.isEmpty(), each.view.startedAt);
    });
    QString page;
    for (const ReportedRun& each : runs) { // text is escaped, so these tags are the page's own
        const QString own = runHtml(each.view, each.plan, now, each.history);
        page = page.isEmpty() ? own
                              : page.left(page.lastIndexOf(u"</body>")) + QLatin1String("<hr>\n")
                                    + own.mid(own.indexOf(u"<h1>"));
    }
    return page;
}

QJsonObject linkedJson(const std::vector<ReportedRun>& runs, TimePoint now)
{
    QJsonArray all;
    for (const ReportedRun& each : runs) {
        QJsonObject json = runJson(each.view, each.plan, now, each.history);
        if (!each.view.rollsBack.value.isEmpty()) {
            json[u"rollsBack"] = each.view.rollsBack.value;
        }
        if (!each.view.rolledBackBy.value.isEmpty()) {
            json[u"rolledBackBy"] = each.view.rolledBackBy.value;
            json[u"result"] = run::toString(run::RunPhase::Failed);
        }
        all.append(json);
    }
    QJsonObject first = all.takeAt(0).toObject();
    if (!all.isEmpty()) {
        first[u"linkedRuns"] = all;
    }
    return first;
}

} // namespace quorate::report
