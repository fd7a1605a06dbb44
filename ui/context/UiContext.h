// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/service/alert/ActivityFeed.h"
#include "core/service/alert/Alerts.h"
#include "core/service/alert/Attention.h"
#include "core/service/alert/Timeline.h"
#include "core/service/certificate/CertificateService.h"
#include "core/service/certificate/ExchangeService.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/run/ReportGlue.h"
#include "core/service/run/RunService.h"
#include "core/service/run/UpgradeService.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Theme.h"

#include <functional>

class QSettings;

namespace quorate::service {
class SigningRequests;
class Systems;
} // namespace quorate::service

namespace quorate::ui {

/// What windows and panes are given instead of globals. Everything in it outlives them; `settings`
/// may be null (then layouts are not remembered).
struct UiContext {
    Theme& theme;
    Dialogs& dialogs;
    const Clock& clock;
    service::ClusterRegistry& clusters;
    service::UpgradeService& upgrades;
    service::RunService& runs;
    service::ActivityFeed& activity;
    service::Attention& attention; ///< what needs a person, on every cluster
    service::Timeline& timeline;   ///< what happened to nodes and clusters
    /// Looks up whose key signs evidence here. Called on demand.
    std::function<Async<service::EvidenceIdentity>()> evidence;
    QSettings* settings = nullptr;
    QString userName;
    QString home{};                    ///< where reports and backups go by default
    service::Alerts* alerts = nullptr; ///< null: no alerts outside the window
    /// Null: there is no certificates pane.
    service::CertificateService* certificates = nullptr;
    service::ExchangeService* exchanges = nullptr;
    service::SigningRequests* requests = nullptr;
    service::Systems* systems = nullptr; ///< null: hosts cannot be connected over SSH
};

} // namespace quorate::ui
