// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/StatusStrip.h"

#include "core/service/alert/Attention.h"
#include "ui/common/Format.h"

namespace quorate::ui {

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
    connect(&m_context.clusters, &service::ClusterRegistry::waiting, m_messageLabel,
            &QLabel::setText);
    addWidget(m_connectionLabel);
    addWidget(m_workLabel);
    addWidget(m_messageLabel, 1);
    addPermanentWidget(m_userLabel);
}

/// Totals for all clusters.
QString StatusStrip::connectedText() const
{
    int reachable = 0;
    qsizetype nodes = 0;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            reachable += service->status()->nodesReachable;
            nodes += static_cast<qsizetype>(service->status()->snapshot->nodes.size());
        }
    }
    return nodes == 0 ? tr("Not connected")
                      : tr("Connected to %1 of %2 nodes").arg(reachable).arg(nodes);
}

void StatusStrip::refresh(const service::ClusterService* service)
{
    if (service == nullptr) {
        m_connectionLabel->setText(connectedText());
        m_workLabel->clear();
        m_userLabel->clear();
        return;
    }
    const auto status = service->status();
    m_connectionLabel->setText(tr("Connected to %1 of %2 nodes")
                                   .arg(status->nodesReachable)
                                   .arg(status->snapshot->nodes.size()));
    QString work;
    if (const auto active = m_context.runs.activeRun(status->identity.id)) {
        const auto view = m_context.runs.view(*active);
        work = tr("%1, step %2 of %3")
                   .arg(service::shortTitle(view->title))
                   .arg(view->stepNumber)
                   .arg(view->steps.size());
    }
    m_workLabel->setText(work);
    m_userLabel->setText(
        dotted({status->user, status->readOnly ? tr("read only") : tr("read and write")}));
}

void StatusStrip::tellWithTime(const QString& text)
{
    tell(QStringLiteral("%1  %2").arg(clockText(m_context.clock.now()), text));
}

} // namespace quorate::ui
