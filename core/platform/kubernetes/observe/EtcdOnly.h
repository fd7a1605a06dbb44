// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/client/EtcdClient.h"
#include "core/platform/kubernetes/observe/Merge.h"

namespace quorate::platform::kubernetes {

/// Observes a node that runs etcd and no API server. Its own etcd decides if it can be asked;
/// otherwise its kubelet does, as another node's API server reports it. Pure. `own` is empty
/// without access to etcd. Fails if neither has answered, or if this etcd is silent while others
/// are not.
[[nodiscard]] Result<Observation> mergeEtcdOnly(const QString& node, const EtcdAnswers& own,
                                                const Result<ServerAnswers>& told, TimePoint now);

} // namespace quorate::platform::kubernetes
