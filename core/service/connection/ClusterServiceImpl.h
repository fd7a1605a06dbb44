// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"
#include "core/service/connection/ClusterActs.h"
#include "core/service/connection/HistoryKeeper.h"
#include "core/service/team/OtherRunWatch.h"

#include <QTimer>

namespace quorate::service {

/// One connected cluster; see ClusterService. Looks up its password on construction, then polls.
class ClusterServiceImpl final : public ClusterService {
    Q_OBJECT
public:
    ClusterServiceImpl(Context& context, store::ClusterProfile profile, QObject* parent = nullptr);

    [[nodiscard]] StatusPtr status() const override { return m_status; }
    [[nodiscard]] platform::Platform& platform() override { return m_link.platform(); }
    [[nodiscard]] ClusterFile clusterFile() const override { return m_link.profile().file; }
    void setForeground(bool foreground) override;
    [[nodiscard]] Async<StatusPtr> refresh() override;
    [[nodiscard]] ActPreview preview(const NodeId& node, const Act& act) const override
    {
        return m_acts.preview(node, act);
    }
    [[nodiscard]] Async<OperationStatus> perform(NodeId node, Act act) override
    {
        return m_acts.perform(node, act);
    }
    [[nodiscard]] Async<OperationStatus> performDespite(const NodeId& node, const Act& act,
                                                        const QStringList& overrides) override
    {
        return m_acts.perform(node, act, overrides);
    }
    [[nodiscard]] Async<std::vector<procedure::CheckResult>> checkAct(const NodeId& node,
                                                                      const Act& act) override
    {
        return m_acts.checkAct(node, act);
    }
    [[nodiscard]] Async<procedure::Inspection>
    inspectHost(const procedure::InspectionRequest& request) override
    {
        return inspect(m_context, *this, request);
    }
    [[nodiscard]] std::vector<ActProgress> activeActs() const override
    {
        return m_acts.activeActs();
    }
    [[nodiscard]] bool stopWaiting(const NodeId& node) override { return m_acts.stopWaiting(node); }
    [[nodiscard]] std::vector<store::OpenAct> cutShort() const override
    {
        return m_acts.cutShort();
    }
    [[nodiscard]] ChangePreview previewChange(const Change& change) const override
    {
        return m_acts.previewChange(change);
    }
    [[nodiscard]] Async<int> carryOut(Change change) override
    {
        return m_acts.carryOut(std::move(change));
    }
    [[nodiscard]] bool stopChange() override { return m_acts.stopChange(); }
    [[nodiscard]] Result<void> setReadOnly(bool readOnly) override;
    [[nodiscard]] Result<void> setEnvironment(Environment environment) override
    {
        return m_link.setEnvironment(environment);
    }
    [[nodiscard]] Result<void>
    changeExclusions(const std::function<QStringList(QStringList)>& change) override
    {
        return m_link.changeExclusions(change);
    }
    [[nodiscard]] Result<void> rename(const QString& name) override { return m_link.rename(name); }
    [[nodiscard]] Result<void> saveHosts(const std::vector<ClusterFileNode>& hosts) override
    {
        return m_link.changeProfile([&hosts](auto& stored) { stored.file.nodes = hosts; });
    }
    [[nodiscard]] Result<void> confirmVoters(const QStringList& names) override
    {
        return recordVoters(m_context, *m_status->snapshot, names);
    }
    [[nodiscard]] Async<StatusPtr> discardRun(const OtherRun& other) override;
    [[nodiscard]] Async<bool> setLeaseNamespace(QString nameSpace) override;
    [[nodiscard]] Async<bool> signIn(QString user, Secret password, bool remember) override;

    [[nodiscard]] const store::ClusterProfile& profile() const { return m_link.profile(); }
    /// The account in use; has no password until one is found.
    [[nodiscard]] const Account& account() const { return m_link.account(); }
    /// Call after reconnecting has changed the profile, a pin or the password. If `account` has no
    /// etcd certificate, the current one stays.
    void reconnect(store::ClusterProfile profile, const Account& account)
    {
        m_link.reconnect(std::move(profile), account);
    }
    [[nodiscard]] bool isAtWork() const { return m_acts.isAtWork(); }
    void etcdIsKept() { m_link.etcdIsKept(); } ///< the etcd secret is now in the keychain

private:
    [[nodiscard]] Async<bool> moveLease(const QString& nameSpace);
    [[nodiscard]] Async<StatusPtr> refreshReady();
    void publishSoon();
    void publish();
    [[nodiscard]] bool holdsBack(const ClusterStatus& status);
    void readLease();
    [[nodiscard]] SnapshotPtr makeSnapshot(TimePoint now) const;
    [[nodiscard]] ConnectionState connectionOf(const ClusterStatus& status) const;
    [[nodiscard]] bool isSignInStuck(const ClusterStatus& status) const;
    [[nodiscard]] std::optional<Error> worstError(const ClusterSnapshot& snapshot) const;
    void keepHistory(const ClusterStatus& status);

    Context& m_context;
    StatusPtr m_status;
    std::optional<platform::Lease> m_lease;
    HistoryKeeper m_history;
    std::optional<TimePoint> m_doubtSince; ///< set while a new problem awaits a second poll
    QTimer m_tick;
    QTimer m_publishSoon;
    QTimer m_leaseTimer;
    // Declared last so they are destroyed first: the callbacks this triggers may read the status.
    ClusterLink m_link;
    OtherRunWatch m_others{m_context, m_link.platform()};
    ClusterActs m_acts;
};

} // namespace quorate::service
