// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"

#include <QObject>

#include <map>
#include <stop_token>

namespace quorate::ui {

/// Reads the wizard's package files and stages them on the nodes, with progress.
class WizardPackage final : public QObject {
    Q_OBJECT

public:
    explicit WizardPackage(service::UpgradeService& upgrades)
        : m_upgrades(upgrades)
    {}
    ~WizardPackage() override;

    /// Reads and verifies the files. After `stop`, nothing more is reported.
    void read(const service::PackageRequest& files, const ClusterId& cluster,
              const std::stop_token& stop);
    [[nodiscard]] QString path() const { return m_paths.value(0); } ///< even if refused
    [[nodiscard]] const QStringList& paths() const { return m_paths; }
    [[nodiscard]] std::pair<qint64, qint64> readProgress() const { return m_read; }

    void stage(const Package& package, const procedure::Plan& plan);
    void stopStaging() { m_stagingStop.request_stop(); } ///< staging again resumes from there
    void markStaged() { m_isStaged = true; }
    void forgetStaging();
    [[nodiscard]] bool isStaging() const { return m_isStaging; }
    [[nodiscard]] bool isStaged() const { return m_isStaged; }
    [[nodiscard]] const std::map<NodeId, platform::StagingProgress>& progress() const
    {
        return m_progress;
    }

Q_SIGNALS:
    void progressed();
    void verified(const quorate::Package& package);
    void failed(const quorate::Error& error);
    void stagingEnded();

private:
    service::UpgradeService& m_upgrades;
    QStringList m_paths;
    std::pair<qint64, qint64> m_read;
    bool m_isStaging = false;
    bool m_isStaged = false;
    std::map<NodeId, platform::StagingProgress> m_progress;
    std::stop_source m_stagingStop;
};

} // namespace quorate::ui
