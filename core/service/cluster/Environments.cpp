// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Environments.h"

namespace quorate::service {

const std::vector<Environment>& environmentChoices()
{
    static const std::vector<Environment> choices{Environment::Production, Environment::Staging,
                                                  Environment::Test, Environment::Practice};
    return choices;
}

QString displayName(Environment environment)
{
    switch (environment) {
    case Environment::Production: return QStringLiteral("Production");
    case Environment::Staging: return QStringLiteral("Staging");
    case Environment::Test: return QStringLiteral("Test");
    case Environment::Practice: return QStringLiteral("Practice");
    case Environment::Untagged: break;
    }
    return Text::tr("Not said yet");
}

bool countsAsProduction(Environment environment)
{
    return environment == Environment::Production || environment == Environment::Untagged;
}

} // namespace quorate::service
