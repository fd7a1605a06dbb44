// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"

#include <QObject>

#include <stop_token>

namespace quorate::ui {

/// Reads the wizard's package files, with progress.
class WizardPackage final : public QObject {
    Q_OBJECT

public:
    explicit WizardPackage(service::UpgradeService& upgrades)
        : m_upgrades(upgrades)
    {}

    /// Reads and verifies the files. After `stop`, nothing more is reported.
    void read(const service::PackageRequest& files, const ClusterId& cluster,
              const std::stop_token& stop);
    [[nodiscard]] QString path() const { return m_paths.value(0); } ///< even if refused
    [[nodiscard]] const QStringList& paths() const { return m_paths; }
    [[nodiscard]] std::pair<qint64, qint64> readProgress() const { return m_read; }

Q_SIGNALS:
    void progressed();
    void verified(const quorate::Package& package);
    void failed(const quorate::Error& error);

private:
    service::UpgradeService& m_upgrades;
    QStringList m_paths;
    std::pair<qint64, qint64> m_read;
};

} // namespace quorate::ui
