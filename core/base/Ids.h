// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QString>

#include <compare>

namespace quorate {

/// A typed string id, so that a host name cannot be passed where an id is expected.
template <typename Tag>
struct StrongId {
    QString value;

    [[nodiscard]] bool isEmpty() const { return value.isEmpty(); }
    /// Optimised for frequent use: equal ids usually share their string data, and ids within a
    /// cluster differ at the end.
    bool operator==(const StrongId& other) const
    {
        const QStringView left(value);
        const QStringView right(other.value);
        return left.size() == right.size()
               && (left.data() == right.data() || left.empty()
                   || (left.back() == right.back() && left == right));
    }
    std::strong_ordering operator<=>(const StrongId& other) const
    {
        return value.compare(other.value) <=> 0;
    }
    friend size_t qHash(const StrongId& id, size_t seed = 0) { return ::qHash(id.value, seed); }
};

using ClusterId = StrongId<struct ClusterTag>;     ///< assigned by us when connecting the cluster
using NodeId = StrongId<struct NodeTag>;           ///< the cluster's own name for the node
using PackageId = StrongId<struct PackageTag>;     ///< "<name>-<version>" as the node lists it
using OperationId = StrongId<struct OperationTag>; ///< a long-running operation on a node
using RunId = StrongId<struct RunTag>;
using StepId = StrongId<struct StepTag>;           ///< within one plan: "0012"
using ProcedureId = StrongId<struct ProcedureTag>; ///< "mss-appliance"

} // namespace quorate
