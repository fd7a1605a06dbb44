// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/updates/PendingUpdates.h"

#include "app/quoratectl/Commands.h"
#include "core/domain/ClusterSize.h"
#include "core/product/PendingFixes.h"
#include "core/product/UpdateBoard.h"

namespace quorate::ctl {
namespace {

product::Fixes fixesOfShared(const SharedUpdate& shared, const UpdateSurvey& hosts)
{
    product::Fixes fixes;
    for (const HostUpdates& host : hosts) {
        if (shared.nodes.contains(host.node.value)) {
            fixes.add(host, shared.update);
        }
    }
    return fixes;
}

QJsonValue fixSeverityJson(FixSeverity severity)
{
    return severity == FixSeverity::Unrated ? QJsonValue() : QJsonValue(toString(severity));
}

} // namespace

QJsonArray pendingUpdatesJson(const UpdateSurvey& hosts)
{
    const UpdatesByNode updates = product::pendingUpdates(hosts);
    const QJsonArray plain = updatesJson(updates);
    QJsonArray list;
    for (const SharedUpdate& shared : sharedUpdates(updates)) {
        const product::Fixes fixes = fixesOfShared(shared, hosts);
        QJsonArray advisories;
        for (const Advisory& one : fixes.advisories) {
            advisories.append(
                QJsonObject{{QStringLiteral("id"), one.id},
                            {QStringLiteral("severity"), fixSeverityJson(one.severity)},
                            {QStringLiteral("cves"), QJsonArray::fromStringList(one.cves)}});
        }
        QJsonObject entry = plain.at(list.size()).toObject();
        entry[u"unclassified"] = fixes.isUnclassified;
        entry[u"severity"] = fixSeverityJson(fixes.severity());
        entry[u"advisories"] = advisories;
        entry[u"cves"] = QJsonArray::fromStringList(fixes.cves());
        entry[u"pendingSince"] = fixes.since ? QJsonValue(toIso(*fixes.since)) : QJsonValue();
        list.append(entry);
    }
    return list;
}

void printPendingUpdates(const UpdateSurvey& hosts, TimePoint now)
{
    std::vector<TextList> rows;
    product::Fixes all;
    QMap<QString, QStringList> packagesByAdvisory;
    for (const SharedUpdate& shared : sharedUpdates(product::pendingUpdates(hosts))) {
        const PackageUpdate& update = shared.update;
        const product::Fixes fixes = fixesOfShared(shared, hosts);
        rows.push_back(
            {update.name, update.from, update.to, nodeSequence(shared.nodes),
             product::pendingForText(fixes.since, now),
             Text::join({kindText(update), fixes.isUnclassified ? fixes.text() : Text()}, ". ")});
        for (const Advisory& advisory : fixes.advisories) {
            all.add(advisory);
            packagesByAdvisory[advisory.id].append(update.name);
        }
    }
    if (!rows.empty()) {
        print({});
        printTable({Text::tr("PACKAGE"), Text::tr("INSTALLED"), Text::tr("NEW VERSION"),
                    Text::tr("HOSTS"), Text::tr("PENDING FOR"), Text::tr("NOTE")},
                   rows);
    }
    rows.clear();
    for (const Advisory& advisory : all.advisories) {
        QStringList& packages = packagesByAdvisory[advisory.id];
        packages.removeDuplicates();
        rows.push_back({advisory.id, product::severityText(advisory.severity),
                        packages.join(QStringLiteral(", ")),
                        advisory.cves.join(QStringLiteral(", "))});
    }
    if (!rows.empty()) {
        print({});
        printTable(
            {Text::tr("ADVISORY"), Text::tr("SEVERITY"), Text::tr("PACKAGES"), Text::tr("CVES")},
            rows);
    }
}

} // namespace quorate::ctl
