// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/StatusStrip.h"

#include "core/quorum/Standing.h"
#include "core/service/alert/Attention.h"
#include "ui/cluster/ScheduleText.h"
#include "ui/common/Format.h"
#include "ui/common/theme/Theme.h"

namespace quorate::ui {
namespace {

constexpr Millis kMessageShown = Seconds(20); ///< our own choice

/// Counts nodes, except those that were removed from their cluster.
struct NodeTally {
    int reachable = 0;
    qsizetype nodes = 0;

    void add(const service::ClusterStatus& status)
    {
        for (const NodeRecord& node : status.snapshot->nodes) {
            if (quorum::standingOf(*status.snapshot, status.assessment, node)
                != quorum::Standing::NotMember) {
                reachable += node.isReachable() ? 1 : 0;
                ++nodes;
            }
        }
    }
};

Text connectionText(const NodeTally& tally)
{
    return Text::tr("Connected to %1 of %n nodes", "Connected to %1 of %n node", tally.nodes)
        .arg(tally.reachable);
}

} // namespace

StatusStrip::StatusStrip(const UiContext& context, QWidget* parent)
    : QStatusBar(parent)
    , m_context(context)
{
    const auto label = [this](const QString& name) {
        auto* made = new PlainLabel({}, this);
        made->setObjectName(name);
        made->setTextFormat(Qt::PlainText); // shows external names and commands
        return made;
    };
    m_connectionLabel = label(QStringLiteral("connectionLabel"));
    m_workLabel = label(QStringLiteral("workLabel"));
    m_messageLabel = label(QStringLiteral("messageLabel"));
    m_userLabel = label(QStringLiteral("userLabel"));
    setSizeGripEnabled(false);
    setContentsMargins(m_context.theme.px(12), 0, m_context.theme.px(12), 0);
    connect(&m_context.clusters, &service::ClusterRegistry::waiting, this,
            [this](const Text& what) { showWaiting(what.translated()); });
    addWidget(m_connectionLabel);
    addWidget(m_workLabel);
    addWidget(m_messageLabel, 1);
    addPermanentWidget(m_userLabel);
}

/// Totals for all clusters.
QString StatusStrip::connectedText() const
{
    NodeTally tally;
    bool isConnecting = false;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            tally.add(*service->status());
            isConnecting = isConnecting
                           || service->status()->connection == service::ConnectionState::Connecting;
        }
    }
    if (isConnecting && tally.reachable == 0) {
        return tr("Connecting…");
    }
    return tally.nodes == 0 ? tr("Not connected") : connectionText(tally).translated();
}

/// A message stays while an act is under way, because it may say what to do.
void StatusStrip::dropStaleMessage(const service::ClusterService* service)
{
    const ClusterId shown = service != nullptr ? service->status()->identity.id : ClusterId{};
    const bool isOther = std::exchange(m_cluster, shown) != shown;
    const bool isAtWork = service != nullptr && !service->activeActs().empty();
    if (m_toldAt && (isOther || (!isAtWork && m_context.clock.now() - *m_toldAt > kMessageShown))) {
        showWaiting({});
    }
}
void StatusStrip::refresh(const service::ClusterService* service)
{
    dropStaleMessage(service);
    if (service == nullptr) {
        m_connectionLabel->setText(connectedText());
        m_workLabel->clear();
        m_userLabel->clear();
        return;
    }
    const auto status = service->status();
    NodeTally tally;
    tally.add(*status);
    m_connectionLabel->setText(status->connection == service::ConnectionState::Connecting
                                   ? tr("Connecting…")
                                   : connectionText(tally).translated());
    QString work = scheduledWork(m_context.runs, status->identity.id, m_context.clock.now());
    if (const auto active = m_context.runs.activeRun(status->identity.id)) {
        const auto view = m_context.runs.view(*active);
        work = tr("%1, step %2 of %3")
                   .arg(run::shortTitle(view->title).translated())
                   .arg(view->stepNumber)
                   .arg(view->steps.size());
    }
    m_workLabel->setText(work);
    m_userLabel->setText(
        dotted({status->user, status->readOnly ? tr("read-only") : tr("read-write")}));
}

void StatusStrip::tell(const QString& text)
{
    m_messageLabel->setText(text);
    m_toldAt = m_context.clock.now();
}

void StatusStrip::showWaiting(const QString& text)
{
    m_messageLabel->setText(text);
    m_toldAt.reset();
}
void StatusStrip::tellWithTime(const QString& text)
{
    tell(QStringLiteral("%1  %2").arg(clockText(m_context.clock.now()), text));
}

} // namespace quorate::ui
