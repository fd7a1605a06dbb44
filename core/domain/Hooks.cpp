// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Hooks.h"

namespace quorate {

bool isHook(const std::optional<Act>& act, QLatin1String moment)
{
    const act::Command* command = commandIn(act);
    return command != nullptr && command->action == moment
           && command->variables.contains(kHookFile);
}

bool isHook(const std::optional<Act>& act)
{
    return isHook(act, kBeforeNode) || isHook(act, kAfterNode);
}

QString hookId(const act::Command& hook)
{
    const QString& file = hook.variables.at(kHookFile);
    return file.isEmpty() ? kAllHooks : file;
}

bool isHookSkipped(const act::Command& hook, const QStringList& overrides)
{
    return overrides.contains(kAllHooks) || overrides.contains(hookId(hook));
}

Text hookTitle(const act::Command& hook)
{
    return hookId(hook) == kAllHooks ? Text::tr("Check the hooks")
                                     : Text::tr("Run the hook %1").arg(hookId(hook));
}

} // namespace quorate
