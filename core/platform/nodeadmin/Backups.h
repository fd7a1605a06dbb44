// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/NodeClient.h"

#include <QHash>

namespace quorate::platform::nodeadmin {

/// Taking a backup is an operation on the node followed by a download; the caller sees one act.
/// This class tracks each operation's target folder and makes `follow` report Running until both
/// files are downloaded. After a program restart, the probe registers the folder again.
class Backups final : public std::enable_shared_from_this<Backups> {
public:
    void expect(const NodeId& node, const OperationId& operation, const QString& folder);
    /// Returns the status that the caller should see. Starts the download when the backup is ready.
    OperationStatus adjusted(const std::shared_ptr<NodeClient>& node,
                             const OperationAnswer& answer);

private:
    struct Job {
        QString folder;
        enum class State { Waiting, Downloading, Done, Failed } state = State::Waiting;
        QString savedAs;
        Error error;
        int attempts = 0;
    };
    void begin(const std::shared_ptr<NodeClient>& node, const QString& backupId,
               const QString& key);
    void ended(const QString& key, Result<QString> savedAs);

    QHash<QString, Job> m_jobs; ///< by node and operation
};

} // namespace quorate::platform::nodeadmin
