// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Services.h"
#include "core/service/rollout/RolloutService.h"
#include "ui/shell/MainWindow.h"

#include <functional>

namespace quorate::app {

/// The part of the demo that takes the practice clusters through a rollout, with the window's own
/// buttons.
class RolloutDemo {
public:
    struct Ports {
        std::function<void(const QString& name)> picture;
        std::function<bool(const QString& objectName)> press;
        std::function<void(const Text& sentence)> say;
    };
    RolloutDemo(ui::MainWindow& window, service::Services& services, Ports ports);

    /// Takes the next step. Returns the rollout once it has ended or halted, and null until then.
    [[nodiscard]] service::RolloutPtr advance();

private:
    void openPlan();
    void start();
    [[nodiscard]] bool follow(const rollout::Rollout& rollout);

    ui::MainWindow& m_window;
    service::Services& m_services;
    Ports m_ports;
    bool m_hasOpenedPlan = false;
    std::optional<rollout::RolloutId> m_rollout;
    Text m_verdict; ///< the last one that was said
    TimePoint m_verdictSince;
    bool m_isPictured = false;
};

} // namespace quorate::app
