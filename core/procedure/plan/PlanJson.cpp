// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Words.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "core/procedure/plan/Planner.h"

#include <QJsonArray>

namespace quorate::procedure {
namespace {

QJsonObject toJson(const PlanPackage& package)
{
    QJsonObject out{{word("id"), package.id.value},
                    {word("name"), package.name},
                    {word("version"), package.version.toString()},
                    {word("sizeBytes"), package.sizeBytes},
                    {word("sha256"), QString::fromLatin1(package.sha256.toHex())},
                    {word("signedBy"), package.signedBy},
                    {word("path"), package.path}};
    QJsonArray files;
    for (const VendorFile& file : package.files) {
        files.append(QJsonObject{{word("name"), file.name},
                                 {word("sizeBytes"), file.sizeBytes},
                                 {word("sha256"), QString::fromLatin1(file.sha256.toHex())},
                                 {word("path"), file.path}});
    }
    if (!files.isEmpty()) {
        out[word("files")] = files;
    }
    return out;
}

QJsonObject toJson(const ClusterIdentity& cluster)
{
    QJsonObject out{{word("id"), cluster.id.value},
                    {word("name"), cluster.name},
                    {word("system"), toString(cluster.system)},
                    {word("platform"), cluster.platform},
                    {word("environment"), toString(cluster.environment)},
                    {word("address"), cluster.address}};
    QJsonArray rules;
    for (const AvailabilityRule& rule : cluster.rules) {
        rules.append(rule.toString());
    }
    if (!rules.isEmpty()) {
        out[word("rules")] = rules;
        out[word("definitionSha256")] = QString::fromLatin1(cluster.definitionSha256.toHex());
    }
    return out;
}

QJsonObject toJson(const CheckSpec& check)
{
    QJsonObject parameters;
    for (const auto& [key, value] : check.parameters) {
        parameters[key] = value;
    }
    return {{word("id"), check.id},
            {word("severity"), toString(check.severity)},
            {word("title"), check.title.english()},
            {word("cure"), check.cure.english()},
            {word("beforeEachNode"), check.beforeEachNode},
            {word("parameters"), parameters}};
}

void addParts(QJsonObject& out, const PlanStep& step)
{
    const auto put = [&out](const char* key, const QString& text) {
        if (!text.isEmpty()) {
            out[word(key)] = text;
        }
    };
    put("block", step.span == Span::None ? QString() : spanWords().at(int(step.span)));
    put("link", step.guide.link);
    put("lookFor", step.guide.lookFor.english());
    put("phase", step.phase.english());
    put("capture", step.data.capture);
    put("onlyIf", step.data.onlyIf);
    put("ifFact", step.data.ifFact);
    put("unlessFact", step.data.unlessFact);
}

QJsonObject toJson(const PlanStep& step)
{
    QJsonObject out{{word("id"), step.id.value},
                    {word("do"), stepWord(step.kind, step.act)},
                    {word("title"), step.title.english()},
                    {word("when"), toString(step.when)},
                    {word("round"), step.round},
                    {word("expectedMs"), qint64(step.expected.count())},
                    {word("warnAfterMs"), qint64(step.warnAfter.count())},
                    {word("limitMs"), qint64(step.limit.count())},
                    {word("takesVoterAway"), step.takesVoterAway},
                    {word("repeatable"), step.repeatable},
                    {word("pointOfNoReturn"), step.pointOfNoReturn}};
    if (step.node) {
        out[word("node")] = step.node->value;
    }
    if (step.batch != 0) {
        out[word("batch")] = step.batch;
    }
    if (step.act) {
        out[word("act")] = quorate::toJson(*step.act);
    }
    if (!step.waitsFor.isEmpty()) {
        out[word("waitsFor")] = step.waitsFor.english();
    }
    out[word("retry")] = QJsonObject{{word("attemptsMax"), step.retry.attemptsMax},
                                     {word("pauseMs"), qint64(step.retry.pause.count())}};
    if (step.opensObligation) {
        out[word("opens")] = *step.opensObligation;
    }
    if (step.closesObligation) {
        out[word("closes")] = *step.closesObligation;
    }
    addParts(out, step);
    return out;
}

QJsonObject toJson(const PlanWarning& warning)
{
    return {{word("id"), warning.id},
            {word("severity"), toString(warning.severity)},
            {word("text"), warning.text.english()}};
}

QJsonObject toJson(const ObligationSpec& obligation)
{
    return {{word("id"), obligation.id}, {word("title"), obligation.title.english()}};
}

template <typename T>
QJsonArray arrayOf(const std::vector<T>& values)
{
    QJsonArray out;
    for (const T& value : values) {
        out.append(toJson(value));
    }
    return out;
}

QJsonArray forecastJson(const Plan& plan)
{
    QJsonArray out;
    for (const ForecastPoint& point : forecast(plan)) {
        QJsonObject one{{word("atMs"), qint64(point.at.count())}, {word("ready"), point.ready}};
        if (point.out) {
            one[word("out")] = point.out->value;
        }
        out.append(one);
    }
    return out;
}

void addScope(QJsonObject& out, const Plan& plan)
{
    QJsonObject source;
    for (const auto& [node, version] : plan.sourceVersions) {
        source[node.value] = version.toString();
    }
    QJsonArray order;
    for (const NodeId& node : plan.order) {
        order.append(node.value);
    }
    QJsonObject parameters;
    for (const auto& [name, value] : plan.parameters) {
        parameters[name] = value;
    }
    out[word("parameters")] = parameters;
    QJsonObject kinds;
    for (const auto& [node, kind] : plan.kinds) {
        kinds[node.value] = kind.id;
    }
    if (!kinds.isEmpty()) {
        out[word("kinds")] = kinds;
    }
    out[word("source")] = source;
    out[word("target")] = plan.targetVersion.toString();
    if (!plan.targetPackage.isEmpty()) {
        out[word("targetPackageVersion")] = plan.targetPackage;
    }
    out[word("order")] = order;
    out[word("voters")] = plan.voters;
    out[word("policy")] =
        QJsonObject{{word("freshnessMs"), qint64(plan.policy.freshnessMax.count())},
                    {word("reserve"), plan.policy.reserve}};
    out[word("stabilisationMs")] = qint64(plan.stabilisation.count());
    out[word("greenIntervalMs")] = qint64(plan.greenInterval.count());
    out[word("speed")] = plan.speed;
    out[word("users")] = QJsonObject{{word("cutOff"), plan.cutsUsersOff},
                                     {word("impact"), plan.userImpact.english()}};
    out[word("undo")] = plan.undo.english();
    out[word("plannedAt")] = toIso(plan.plannedAt);
    out[word("backupFolder")] = plan.backupFolder;
    out[word("expectedMs")] = qint64(plan.expectedDuration().count());
    if (plan.window.earliestStart) {
        out[word("earliestStart")] = toIso(*plan.window.earliestStart);
    }
    if (plan.window.latestEnd) {
        out[word("latestEnd")] = toIso(*plan.window.latestEnd);
    }
}

void addPurpose(QJsonObject& out, const Plan& plan)
{
    if (plan.purpose != Purpose::Maintenance) {
        out[word("purpose")] = purposeWords().at(int(plan.purpose));
    }
    if (!plan.policy.repairs.isEmpty()) {
        out[word("repairs")] = QJsonArray::fromStringList(plan.policy.repairs);
    }
    if (!plan.rollsBack.value.isEmpty()) {
        out[word("rollsBack")] = plan.rollsBack.value;
    }
    if (plan.pausesAtNoReturn) {
        out[word("pausesAtNoReturn")] = true;
    }
    if (plan.interruptionMax > Millis(0)) {
        out[word("interruptionMaxMs")] = qint64(plan.interruptionMax.count());
    }
}

} // namespace

QJsonObject toJson(const Plan& plan)
{
    QJsonObject out{
        {word("format"), Plan::kFormat},
        {word("hash"), planHash(plan)},
        {word("procedure"),
         QJsonObject{{word("id"), plan.procedure.value},
                     {word("title"), plan.procedureTitle.english()},
                     {word("sha256"), QString::fromLatin1(plan.procedureSha256.toHex())}}},
        {word("cluster"), toJson(plan.cluster)}};
    if (plan.package) {
        out[word("package")] = toJson(*plan.package);
    }
    if (!plan.ticket.isEmpty()) {
        out[word("ticket")] = plan.ticket;
    }
    addScope(out, plan);
    addPurpose(out, plan);
    if (const UpdatesByNode updates = plannedUpdates(plan); !updates.empty()) {
        out[word("updates")] = updatesJson(updates);
    }
    out[word("warnings")] = arrayOf(plan.warnings);
    out[word("obligations")] = arrayOf(plan.obligations);
    out[word("checks")] = arrayOf(plan.checks);
    out[word("steps")] = arrayOf(plan.steps);
    out[word("forecast")] = forecastJson(plan);
    return out;
}

} // namespace quorate::procedure
