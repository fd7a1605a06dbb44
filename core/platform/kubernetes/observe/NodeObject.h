// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Version.h"
#include "core/platform/kubernetes/client/Fields.h"

#include <memory>
#include <vector>

/// Objects that describe nodes: Node (v1), Lease (coordination.k8s.io/v1), Endpoints (v1). Pure.
namespace quorate::platform::kubernetes {

struct NodeCondition {
    QString type;
    std::optional<bool> status; ///< nullopt: "Unknown", set when the kubelet stops reporting
    QString reason;
    QString message;
    std::optional<TimePoint> changedAt;
    bool operator==(const NodeCondition&) const = default;
};

struct Taint {
    QString key;
    QString value;
    QString effect;
    bool operator==(const Taint&) const = default;
};

/// A kubelet's state, from the node's "Ready" condition. "Unknown" maps to Silent.
enum class Kubelet { Unreported, Silent, NotReady, Ready };

/// The parts of a Node that we use. `marks` holds only the labels and annotations that
/// distributions use to mark roles.
struct NodeObject {
    Meta meta;
    std::map<QString, QString> marks;
    QString providerId;
    bool unschedulable = false;
    std::vector<Taint> taints;
    std::vector<NodeCondition> conditions;
    QStringList internalAddresses; ///< InternalIP first, then InternalDNS and Hostname
    QStringList externalAddresses;
    QString kubeletVersion; ///< as written: "v1.29.4+k3s1"
    QString osImage;
    QString bootId;
    bool operator==(const NodeObject&) const = default;

    [[nodiscard]] const NodeCondition* condition(const char* type) const;
    [[nodiscard]] Kubelet kubelet() const;
    [[nodiscard]] QString mark(const char* key) const; ///< empty when absent
    [[nodiscard]] bool hasMark(const char* key) const;
    [[nodiscard]] bool hasAddress(const QString& host) const;
};
/// Protocol error "bad-node" for an object without a name. `texts` interns the strings that many
/// nodes share.
[[nodiscard]] Result<NodeObject> decodeNodeObject(const QJsonObject& object,
                                                  TextPool* texts = nullptr);

/// Shared, because a list of thousands of nodes is rebuilt whenever one changes.
using NodePtr = std::shared_ptr<const NodeObject>;

/// A kubelet's heartbeat, or our maintenance lease.
struct LeaseObject {
    Meta meta;
    QString holder;
    int durationSeconds = 0;
    std::optional<TimePoint> acquiredAt;
    std::optional<TimePoint> renewedAt;
    std::map<QString, QString> annotations;
    bool operator==(const LeaseObject&) const = default;
};
[[nodiscard]] Result<LeaseObject> decodeLeaseObject(const QJsonObject& object);

/// The API servers' addresses, from the Endpoints object "kubernetes" in namespace default.
[[nodiscard]] QStringList decodeEndpointAddresses(const QJsonObject& object);

/// Parses "v1.29.4+k3s1", "v1.30.0-rc.1" or "1.20.2" as major.minor.patch. The trailing number of
/// the part after '+' becomes the build.
[[nodiscard]] std::optional<Version> kubeVersion(const QString& text);

} // namespace quorate::platform::kubernetes
