// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ChangeRow.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/Outcome.h"

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr qint64 kUnitsPerStep = 100;

} // namespace

ChangeRow::ChangeRow(const Theme& theme, QWidget* pane)
    : QWidget(pane)
    , m_progress(new ProgressRow(theme, this))
{
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(m_progress);
    m_progress->setObjectName(QStringLiteral("changeProgress"));
    connect(m_progress, &ProgressRow::cancelRequested, this, [this] {
        if (m_cluster != nullptr && m_cluster->stopChange()) {
            m_progress->setCancellable(false);
        }
    });
    hide();
}

void ChangeRow::setCluster(service::ClusterService* cluster)
{
    if (m_cluster != nullptr) {
        disconnect(m_cluster, nullptr, this, nullptr);
    }
    m_cluster = cluster;
    hide();
    if (cluster != nullptr) {
        connect(cluster, &service::ClusterService::changeProgressed, this,
                &ChangeRow::showProgress);
        if (const auto& change = cluster->activeChange()) {
            showProgress(*change);
        }
    }
}

void ChangeRow::showProgress(const service::ChangeProgress& progress)
{
    if (!progress.ended) {
        clearOutcomes(*parentWidget());
    }
    setVisible(!progress.ended);
    m_progress->setTitle(progress.title.translated());
    ProgressRow::Progress shown;
    shown.isBytes = false;
    shown.total = kUnitsPerStep * progress.steps;
    shown.done = qint64(double(kUnitsPerStep) * (progress.done + progress.progress));
    // The step comes last, because its list of files may be elided.
    shown.state = dotted(
        {tr("Step %1 of %2").arg(std::min(progress.done + 1, progress.steps)).arg(progress.steps),
         progress.message.translated(), progress.step.translated()});
    m_progress->setProgress(shown);
    m_progress->setCancellable(progress.steps > 1);
}

} // namespace quorate::ui
