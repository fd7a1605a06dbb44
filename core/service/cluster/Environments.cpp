// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Environments.h"

namespace quorate::service {

const std::vector<Environment>& environmentChoices()
{
    static const std::vector<Environment> choices{Environment::Production, Environment::Staging,
                                                  Environment::Test, Environment::Practice};
    return choices;
}

Text displayName(Environment environment)
{
    switch (environment) {
    case Environment::Production: return Text::tr("Production");
    case Environment::Staging: return Text::tr("Staging");
    case Environment::Test: return Text::tr("Test");
    case Environment::Practice: return Text::tr("Practice");
    case Environment::Untagged: break;
    }
    return Text::tr("Not set");
}

bool countsAsProduction(Environment environment)
{
    return environment == Environment::Production || environment == Environment::Untagged;
}

} // namespace quorate::service
