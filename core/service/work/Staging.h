// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"

#include <map>
#include <stop_token>

namespace quorate::service {

/// Copies a plan's package to its nodes, and keeps the progress of each.
class Staging final : public QObject {
    Q_OBJECT
public:
    explicit Staging(UpgradeService& upgrades)
        : m_upgrades(upgrades)
    {}
    ~Staging() override;

    void begin(const Package& package, const procedure::Plan& plan);
    void stop() { m_stop.request_stop(); } ///< beginning again resumes from there
    void markStaged() { m_isStaged = true; }
    void forget();
    [[nodiscard]] bool isStaging() const { return m_isStaging; }
    [[nodiscard]] bool isStaged() const { return m_isStaged; }
    [[nodiscard]] const std::map<NodeId, platform::StagingProgress>& progress() const
    {
        return m_progress;
    }

Q_SIGNALS:
    void progressed();
    void ended(const std::optional<quorate::Error>& error);

private:
    UpgradeService& m_upgrades;
    bool m_isStaging = false;
    bool m_isStaged = false;
    std::map<NodeId, platform::StagingProgress> m_progress;
    std::stop_source m_stop;
};

} // namespace quorate::service
