// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/AlertNews.h"
#include "core/service/alert/AlertSettings.h"

/// What each kind of receiver expects from a webhook. Pure.
#include <QUrl>

namespace quorate::service {

[[nodiscard]] QString toString(WebhookFormat format); ///< "generic", "slack", "teams", "pagerduty"
[[nodiscard]] WebhookFormat webhookFormatFrom(const QString& text); ///< Generic if it is unknown
/// The format that a well-known receiver at this address needs.
[[nodiscard]] std::optional<WebhookFormat> webhookFormatAt(const QString& address);

/// The request body. Text from nodes is never interpreted as markup, a link or a mention.
[[nodiscard]] QByteArray webhookBody(const Alert& alert, const AlertSettings& settings);
[[nodiscard]] QUrl webhookUrl(const Need& need, const AlertSettings& settings);

} // namespace quorate::service
