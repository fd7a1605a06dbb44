// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Retry.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

struct UploadOptions {
    QUrl resumeUrl{};          ///< of an earlier upload; empty: create one
    RetryPolicy retry{};       ///< counts consecutive attempts without progress
    Millis pieceLimit{30'000}; ///< for each piece but the last
    qint64 pieceBytes = 1024LL * 1024;
    std::function<void(qint64 offset)> onOffset{}; ///< how many bytes the node has
};

/// Sends the package to a node in pieces (tus 1.0), and returns the ID under which the node keeps
/// it. After an error it resumes at the offset that the node reports.
[[nodiscard]] Async<PackageId> uploadPackage(NodeClientPtr node, Package package,
                                             UploadOptions options, std::stop_token stop);

} // namespace quorate::platform::nodeadmin
