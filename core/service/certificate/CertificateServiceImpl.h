// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/certificate/CertificateService.h"
#include "core/service/cluster/ClusterRegistry.h"

#include <QTimer>

#include <map>
#include <set>

namespace quorate::service {

class BoardLook;

class CertificateServiceImpl final : public CertificateService {
    Q_OBJECT
public:
    CertificateServiceImpl(Context& context, ClusterRegistry& clusters, QObject* parent = nullptr);
    ~CertificateServiceImpl() override;

    [[nodiscard]] BoardPtr board() const override { return m_board; }
    [[nodiscard]] Async<BoardPtr> look() override;
    [[nodiscard]] Async<BoardPtr> lookAt(BoardRequest request) override;
    [[nodiscard]] Async<TrustMembers> lookAtServers(QStringList servers) override
    {
        return service::lookAtServers(servers);
    }
    [[nodiscard]] QStringList endpoints() const override;
    [[nodiscard]] Result<void> setEndpoints(const QStringList& endpoints) override;
    [[nodiscard]] std::vector<certificate::Certificate> authorities() const override;
    [[nodiscard]] Result<void>
    setAuthorities(const std::vector<certificate::Certificate>& authorities) override;
    void watch() override;
    void rescan() override;

private:
    /// Of these clusters only, or else of everything.
    void scan(std::set<ClusterId> only = {});
    void endScan(const Result<BoardPtr>& board);
    void showAsWaiting();
    void rescanIfNodesChanged(const ClusterId& id);
    void publish(BoardPtr board);
    /// Adds what the last scan knew about the endpoints that `board` could not check, and about
    /// the clusters that this scan leaves out.
    [[nodiscard]] BoardPtr withLastKnown(const Board& board) const;
    void remind();

    Context& m_context;
    ClusterRegistry& m_clusters;
    BoardPtr m_board = std::make_shared<const Board>();
    BoardPtr m_lastScan = m_board;                 ///< never partial
    std::vector<Resolver<BoardPtr>> m_waiting;     ///< callers waiting for the current scan
    bool m_isOutdated = false;                     ///< the current scan must be repeated
    std::optional<std::set<ClusterId>> m_scanning; ///< the argument of the current scan
    std::set<ClusterId> m_changed;                 ///< since their last scan began
    /// With the number of nodes that responded.
    std::map<ClusterId, std::pair<std::vector<ClusterFileNode>, int>> m_scannedNodes;
    QTimer m_watch;
};

} // namespace quorate::service
