// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/AlertNews.h"

#include <QJsonObject>

namespace quorate::service {

/// The fields of an alert: kind, cluster, severity, title, text, since, key and perhaps late. Its
/// end has the kind "resolved", and the fields resolved, resolves and resolvedAt.
[[nodiscard]] QJsonObject alertFacts(const Alert& alert);
/// The alert as passed to a command or a generic webhook: one line of JSON.
[[nodiscard]] QByteArray toJson(const Alert& alert);

/// Runs the user's command with its arguments, without a shell. The alert is passed as JSON on
/// stdin and in the environment variables QUORATE_ALERT_KIND, …_CLUSTER, …_SEVERITY, …_TITLE,
/// …_TEXT and …_SINCE. It contains node names, so it is never passed as an argument. Resolves when
/// the command succeeds, or fails with its output. Destroying `owner` ends the process.
[[nodiscard]] Async<bool> runAlertCommand(const QString& command, const Alert& alert,
                                          QObject* owner);

} // namespace quorate::service
