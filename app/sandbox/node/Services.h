// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"

namespace quorate::sandbox {

/// The services of a node: whether they run and since when, their logs, and whether they have read
/// the current properties.
class Services {
public:
    explicit Services(Host& host)
        : m_host(host)
    {}

    [[nodiscard]] QJsonArray serviceList() const;
    [[nodiscard]] std::vector<QJsonObject> list() const;
    void rememberStartTags();
    void completeService(const Operation& operation);
    [[nodiscard]] std::vector<QJsonObject> logLines(const QString& service, TimePoint since) const;

private:
    void describeService(QJsonObject& service) const;
    void note(const QString& service, const QString& text); ///< adds a line to the service's log

    Host& m_host;
    QJsonObject m_startTags; ///< per service: the tag of the properties read at node startup
};

} // namespace quorate::sandbox
