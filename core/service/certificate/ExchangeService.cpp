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

Async<RunId> ExchangeService::startRun(const ExchangeWish&, const TextList&, const Answers&)
{
    return ready<RunId>(fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                             Text::tr("Quorate cannot replace certificates on this system")));
}

const ExchangeProgress* ExchangeService::active(const ClusterId& cluster) const
{
    const auto found = m_active.find(cluster);
    return found == m_active.end() ? nullptr : &found->second;
}

} // namespace quorate::service
