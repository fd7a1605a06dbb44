// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// Stages one package on many nodes. Skips nodes that have it, resumes partial uploads, and uploads
/// in parallel. A node is done only when it reports "verified".
class Stager final : public std::enable_shared_from_this<Stager> {
public:
    Stager(std::shared_ptr<Nodes> nodes, Package package, StagingListener listener,
           std::stop_token stop);

    [[nodiscard]] Async<std::vector<StagedPackage>> run(const std::vector<NodeId>& ids);
    void cancel() { m_stop.request_stop(); }

private:
    [[nodiscard]] Async<StagedPackage> stage(const NodeClientPtr& node);
    [[nodiscard]] Async<StagedPackage> upload(const NodeClientPtr& node);
    [[nodiscard]] Async<QUrl> findUpload(const NodeClientPtr& node);
    [[nodiscard]] Async<StagedPackage> ask(const NodeClientPtr& node, const PackageId& id);
    [[nodiscard]] std::function<void(qint64)> progressOf(const NodeClientPtr& node);
    void sayEnd(const NodeClientPtr& node, const Result<StagedPackage>& result) const;
    void say(const NodeClientPtr& node, StagingProgress progress) const;

    std::shared_ptr<Nodes> m_nodes;
    Package m_package;
    StagingListener m_listener;
    std::stop_source m_stop;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace quorate::platform::nodeadmin
