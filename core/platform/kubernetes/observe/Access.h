// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/platform/kubernetes/client/Fields.h"

#include <vector>

/// What the cluster's rules let this user do (SelfSubjectAccessReview, authorization.k8s.io/v1).
/// Pure.
namespace quorate::platform::kubernetes {

/// One right: "may patch nodes".
struct Right {
    QString verb;
    QString group; ///< empty: the core group
    QString resource;
    QString subresource;
    QString nameSpace; ///< One permission, for example "may patch nodes".
    bool operator==(const Right&) const = default;
    /// "create pods/eviction", "update leases.coordination.k8s.io in namespace ops"
    [[nodiscard]] Text text() const;
};
QJsonObject accessReview(const Right& right);

struct Access {
    bool allowed = false;
    QString reason; ///< the cluster's reason for a denial; may be empty
    bool operator==(const Access&) const = default;
};
[[nodiscard]] Result<Access> decodeAccess(const QJsonObject& object);

/// Something we can do if all its rights are granted.
struct Ability {
    QString name; ///< from quorate::actName, or "lease"
    std::vector<Right> rights;
    bool byHand = false; ///< a person does it on the node; the rights are needed to watch it
};
/// Everything this platform can do, with the rights required. `leaseNamespace` holds the
/// maintenance lease.
std::vector<Ability> abilities(const QString& leaseNamespace);

} // namespace quorate::platform::kubernetes
