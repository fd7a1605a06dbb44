// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/connection/ClusterLink.h"

namespace quorate::service {

class ChangeRun;

/// Starts or refuses the single acts and changes of one cluster, and finds those that were cut
/// short. Reports progress through the signals of `service`.
class ClusterActs final : public QObject {
    Q_OBJECT
public:
    ClusterActs(Context& context, ClusterLink& link, ClusterService& service)
        : m_context(context)
        , m_link(link)
        , m_service(service)
    {}
    ~ClusterActs() override;

    // As in ClusterService.
    [[nodiscard]] ActPreview preview(const NodeId& node, const Act& act) const;
    [[nodiscard]] Async<OperationStatus> perform(NodeId node, Act act,
                                                 const QStringList& overrides = {});
    [[nodiscard]] Async<std::vector<procedure::CheckResult>> checkAct(const NodeId& node,
                                                                      const Act& act);
    [[nodiscard]] std::vector<ActProgress> activeActs() const;
    [[nodiscard]] bool stopWaiting(const NodeId& node);
    [[nodiscard]] ChangePreview previewChange(const Change& change) const;
    [[nodiscard]] Async<int> carryOut(Change change);
    [[nodiscard]] bool stopChange();
    [[nodiscard]] const std::vector<store::OpenAct>& cutShort() const { return m_cutShort; }

    [[nodiscard]] bool isAtWork() const { return !m_acts.empty() || m_change != nullptr; }
    void lookForCutShort(const std::optional<platform::Lease>& lease);

Q_SIGNALS:
    void settled(); ///< an act that was cut short turned out to be done

private:
    [[nodiscard]] StatusPtr status() const { return m_service.status(); }
    [[nodiscard]] std::optional<Error> refusalBeforehand(const NodeId& node, const Act& act) const;
    [[nodiscard]] Text cureOfRun(const NodeId& node, const Act& act) const;
    [[nodiscard]] std::optional<Error> changeRefusal(const Change& change) const;
    [[nodiscard]] Async<std::optional<Error>> askGate(const ChangeStep& step,
                                                      const QStringList& overrides);
    [[nodiscard]] ChangeRun* newRun(const QString& kind, Change change,
                                    const QStringList& overrides = {});
    [[nodiscard]] Async<int> startChange(Change change);
    [[nodiscard]] Async<OperationStatus> performPrepared(const NodeId& node, const Act& act,
                                                         const QStringList& overrides);
    [[nodiscard]] QString nameOf(const NodeId& node) const;
    [[nodiscard]] bool isCordoned(const NodeId& node) const; ///< as last reported
    void onActEnded(ChangeRun* act);
    [[nodiscard]] std::optional<store::OpenAct> findOpen(const NodeId& node, const Act& act) const;
    void settle(const store::OpenAct& open);

    Context& m_context;
    ClusterLink& m_link;
    ClusterService& m_service;
    std::vector<ChangeRun*> m_acts; ///< children
    ChangeRun* m_change = nullptr;  ///< child
    std::vector<store::OpenAct> m_cutShort;
    /// The last results of checkAct for each node. An override covers no others.
    std::map<NodeId, std::vector<procedure::CheckResult>> m_shownChecks;
};

} // namespace quorate::service
