// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/kube/WorkloadAnswers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::bench {
namespace {

// In these texts # stands for the number of the workload.
const QByteArray kLabels = R"({"app":"service-#","app.kubernetes.io/part-of":"shop"})";
const QByteArray kPodSpec =
    R"("containers":[{"name":"main","image":"registry.example.net/service-#:2.4.1",
    "ports":[{"name":"http","containerPort":8080,"protocol":"TCP"}],
    "env":[{"name":"LOG_LEVEL","value":"info"},{"name":"DATABASE","value":"db-#.shop.svc"}],
    "resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"100m","memory":"256Mi"}},
    "readinessProbe":{"httpGet":{"path":"/ready","port":8080,"scheme":"HTTP"},"timeoutSeconds":1,
        "periodSeconds":10,"successThreshold":1,"failureThreshold":3},
    "terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File",
    "imagePullPolicy":"IfNotPresent"}],"restartPolicy":"Always","terminationGracePeriodSeconds":30,
    "dnsPolicy":"ClusterFirst","securityContext":{},"schedulerName":"default-scheduler")";

QByteArray conditionsOf(const QByteArrayList& types)
{
    QByteArrayList all;
    for (const QByteArray& type : types) {
        all.append(R"({"status":"True","lastTransitionTime":"2026-03-01T08:00:09Z","type":")" + type
                   + "\"}");
    }
    return "\"conditions\":[" + all.join(',') + ']';
}

/// As managedFields has them: every field of a value, by its name.
QJsonObject fieldsOf(const QJsonValue& value)
{
    QJsonObject fields;
    const QJsonObject object = value.toObject();
    for (auto it = object.begin(); it != object.end(); ++it) {
        fields.insert(QStringLiteral("f:") + it.key(), fieldsOf(it.value()));
    }
    for (const QJsonValue item : value.toArray()) {
        fields.insert(QStringLiteral(R"(k:{"name":"%1"})").arg(fields.size()), fieldsOf(item));
    }
    return fields;
}

QByteArray compact(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// The objects numbered `from` up to `until`, with this spec and status.
Collection collectionOf(const QByteArray& kind, const QByteArray& members, int from, int until)
{
    QJsonObject object = QJsonDocument::fromJson('{' + members + '}').object();
    QJsonObject meta = QJsonDocument::fromJson(
                           R"({"name":"service-#","namespace":"shop","uid":"5f0c-8a1c-4d2e-b01f-#",
        "resourceVersion":"1#","generation":1,"creationTimestamp":"2026-03-01T08:00:00Z",
        "labels":)" + kLabels
                           + '}')
                           .object();
    meta.insert(QStringLiteral("managedFields"),
                QJsonArray{QJsonObject{{QStringLiteral("manager"), QStringLiteral("kubectl")},
                                       {QStringLiteral("fieldsV1"), fieldsOf(object)}}});
    object.insert(QStringLiteral("metadata"), meta);
    const QByteArray whole = compact(object);
    const QByteArray row = R"({"cells":["service-#","1/1","1","1","24h"],"object":{"kind":)"
                           R"("PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","metadata":)"
                           + compact(meta) + "}}";
    Collection all{.head = "\"kind\":\"" + kind
                           + "List\",\"apiVersion\":" + (kind == "Pod" ? "\"v1\"" : "\"apps/v1\""),
                   .columns = R"([{"name":"Name","type":"string","format":"name"},{"name":"Ready"},
                       {"name":"Up-to-date"},{"name":"Available"},{"name":"Age"}])"};
    for (int index = from; index < until; ++index) {
        all.objects.append(QByteArray(whole).replace('#', QByteArray::number(index)));
        all.rows.append(QByteArray(row).replace('#', QByteArray::number(index)));
    }
    return all;
}

} // namespace

std::map<QString, Collection> workloadCollections(int workloads)
{
    const QByteArray workload =
        R"("spec":{"replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":)" + kLabels
        + R"(},"template":{"metadata":{"labels":)" + kLabels + R"(},"spec":{)" + kPodSpec
        + R"(}}},"status":{"observedGeneration":1,"replicas":1,"updatedReplicas":1,
        "readyReplicas":1,"availableReplicas":1,)"
        + conditionsOf({"Available", "Progressing"}) + '}';
    const QByteArray pod =
        R"("spec":{"nodeName":"node-00002",)" + kPodSpec
        + R"(},"status":{"phase":"Running","hostIP":"10.20.0.1","podIP":"10.42.0.7",
        "containerStatuses":[{"name":"main","ready":true,"restartCount":1,
        "state":{"running":{"startedAt":"2026-03-01T08:00:05Z"}}}],)"
        + conditionsOf({"Initialized", "Ready", "ContainersReady", "PodScheduled"}) + '}';
    const int sets = workloads * 90 / 100;
    const int daemons = workloads * 98 / 100;
    return {
        {QStringLiteral("/apis/apps/v1/deployments"),
         collectionOf("Deployment", workload, 0, sets)},
        {QStringLiteral("/apis/apps/v1/statefulsets"),
         collectionOf("StatefulSet", workload, sets, daemons)},
        {QStringLiteral("/apis/apps/v1/daemonsets"),
         collectionOf("DaemonSet", workload, daemons, workloads)},
        {QStringLiteral("/api/v1/pods"), collectionOf("Pod", pod, 0, workloads)},
        {QStringLiteral("/api/v1/events"), {.head = R"("kind":"EventList","apiVersion":"v1")"}}};
}

} // namespace quorate::bench
