// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::service {

enum class WebhookFormat { Generic, Slack, Teams, PagerDuty };

/// How the user wants to be alerted outside the window.
struct AlertSettings {
    bool notification = true;
    bool sound = false;
    QString command{}; ///< a program with its arguments: see runAlertCommand
    QString webhook{}; ///< https address that the alert is posted to
    WebhookFormat format = WebhookFormat::Generic;
    QString routingKey{}; ///< PagerDuty's integration key
    /// The command and a generic webhook also learn that an alert is resolved. The other formats
    /// always do.
    bool reportsResolved = false;
    bool reportsUpdates = false; ///< new versions, security updates and needed reboots are alerts
    bool operator==(const AlertSettings&) const = default;
};

} // namespace quorate::service
