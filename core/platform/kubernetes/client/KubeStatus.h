// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Json.h"
#include "core/base/Result.h"
#include "core/base/Time.h"

#include <QJsonObject>

#include <vector>

namespace quorate::platform::kubernetes {

struct KubeAnswer;

/// Limits for one JSON response from an API server. A page of 500 nodes has about 300,000 values;
/// etcd itself rejects objects above 1.5 MB. Custom resources nest deeper than our own JSON.
constexpr JsonLimits kKubeJson{256LL * 1024 * 1024, 96, 8'000'000};

/// Why an API server rejected a request: a "Status" object (meta/v1).
struct KubeStatus {
    struct Cause {
        QString reason; ///< "DisruptionBudget", "FieldValueInvalid"
        QString message;
        QString field;
        bool operator==(const Cause&) const = default;
    };
    int code = 0;
    QString reason; ///< "NotFound", "Expired", "TooManyRequests"; may be empty
    QString message;
    QString kind; ///< kind of the affected object: "nodes"
    QString name;
    Millis retryAfter{0};
    std::vector<Cause> causes;
    bool operator==(const KubeStatus&) const = default;

    [[nodiscard]] bool hasCause(const QString& wanted) const;
    /// The requested resourceVersion has expired or never existed; the caller must list again.
    [[nodiscard]] bool isExpired() const;
};

/// Reads a non-2xx response; strings are truncated and printable. `code` is set even if the body is
/// not a Status.
KubeStatus statusFrom(const KubeAnswer& answer);
KubeStatus statusFrom(const QJsonObject& object, int code);
/// The Error of a status. Codes are the reasons in kebab-case ("not-found", "expired",
/// "too-many-requests", "already-exists", "invalid"), or "http-418" without one.
Error kubeError(const KubeStatus& status, const QString& endpoint);

} // namespace quorate::platform::kubernetes
