// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/AddedAuthorities.h"

#include "core/base/Clock.h"
#include "core/certificate/Read.h"

#include <QFile>

namespace quorate::service {

std::vector<certificate::Certificate> addedAuthorities(store::Store& store)
{
    const QString pem = store.setting(kAuthoritiesSetting.toString(), {}).value_or(QString());
    return certificate::readBundle(pem.toLatin1()).certificates;
}

std::vector<certificate::Certificate> addedAuthorities(const QString& home)
{
    const QString path = home + u'/' + QLatin1String(store::kStoreName);
    if (!QFile::exists(path)) {
        return {};
    }
    const SystemClock clock;
    const auto store = store::Store::open(path, clock);
    return store ? addedAuthorities(**store) : std::vector<certificate::Certificate>();
}

} // namespace quorate::service
