// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

#include <map>

namespace quorate::bench {

/// A collection of an API server, in JSON.
struct Collection {
    QByteArray head{};    ///< its members "kind" and "apiVersion"
    QByteArray columns{}; ///< of the table that the server prints for kubectl
    QByteArrayList objects{};
    QByteArrayList rows{}; ///< of that table
};

/// So many workloads as `kubectl create` leaves them, each with one pod; by the paths of their
/// lists. Of a hundred, 90 are deployments, 8 stateful sets and 2 daemon sets.
std::map<QString, Collection> workloadCollections(int workloads);

} // namespace quorate::bench
