// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/ExchangeService.h"

#include "core/base/Ids.h"

#include <QObject>

namespace quorate::service {

ExchangeService::ExchangeService(QObject* parent)
    : QObject(parent)
{
    connect(this, &ExchangeService::progressed, this, [this](const ExchangeProgress& now) {
        if (now.isEnded) {
            m_active.erase(now.cluster);
        } else {
            m_active[now.cluster] = now;
        }
    });
}

const ExchangeProgress* ExchangeService::active(const ClusterId& cluster) const
{
    const auto found = m_active.find(cluster);
    return found == m_active.end() ? nullptr : &found->second;
}

} // namespace quorate::service
