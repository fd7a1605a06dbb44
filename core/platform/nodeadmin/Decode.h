// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Json.h"
#include "core/base/Secret.h"
#include "core/domain/Act.h"
#include "core/domain/Observation.h"
#include "core/platform/Platform.h"

#include <memory>

/// Decoders for Node Admin API responses. Any input yields either a value or a Protocol error that
/// names the field. Unknown enum values stay visible (NodeState::Unrecognised); invalid numbers and
/// times are rejected.
namespace quorate::platform::nodeadmin {

/// Our own bounds on lists; far above what an appliance has (etcd: 7 voters).
inline constexpr int kMembersMax = 1000;
inline constexpr int kItemsMax = 10'000;
inline constexpr int kIdMax = 200; ///< the API's limit (parameter Id)

struct SessionAnswer {
    std::shared_ptr<const Secret> token;
    TimePoint expiresAt;
    QString user;
    bool canWrite = false;
};

struct NodeAnswer {
    NodeId id;
    NodeSelf self;
    bool drained = false;       ///< by an operator; persists across restarts
    PackageId installedPackage; ///< what the last upgrade installed; empty before the first
};

/// OperationStatus, plus fields for our own bookkeeping.
struct OperationAnswer {
    OperationStatus status;
    QString kind;
    QString subject;
    QString result; ///< id of what it created, such as a backup
    QString idempotencyKey;
    TimePoint startedAt{};
};

struct UploadAnswer {
    QString id;
    QByteArray sha256;
    qint64 length = 0;
    qint64 offset = 0;
};

struct BackupAnswer {
    QString id;
    qint64 sizeBytes = 0;
    QByteArray sha256;
};

template <typename T>
struct Page {
    std::vector<T> items;
    QString nextCursor; ///< empty: the last page
};

[[nodiscard]] Result<SessionAnswer> decodeSession(const QJsonObject& object);
[[nodiscard]] Result<NodeAnswer> decodeNode(const QJsonObject& object);
[[nodiscard]] Result<ClusterView> decodeCluster(const QJsonObject& object);
[[nodiscard]] Result<OperationAnswer> decodeOperation(const QJsonObject& object);
/// The body of a 202.
[[nodiscard]] Result<OperationAnswer> decodeAccepted(const QJsonObject& object);
[[nodiscard]] Result<Page<OperationAnswer>> decodeOperations(const QJsonObject& object);
[[nodiscard]] Result<StagedPackage> decodePackage(const QJsonObject& object);
[[nodiscard]] Result<Page<UploadAnswer>> decodeUploads(const QJsonObject& object);
[[nodiscard]] Result<Page<BackupAnswer>> decodeBackups(const QJsonObject& object);
/// Returns nullopt if nobody holds the lease. Leaves `ours` false for the platform to set.
[[nodiscard]] Result<std::optional<Lease>> decodeLease(const QJsonObject& object);

} // namespace quorate::platform::nodeadmin
