// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/ManualText.h"

namespace quorate::procedure::detail {
namespace {

/// CipherTrust Manager has no web page for upgrades: docs/domain.md.
constexpr const char* kUpgradeScript =
    QT_TRANSLATE_NOOP("Text", "Sign in to {node} over SSH as the administrator. Run the upgrade "
                              "script on the staged package {package}, and wait for it to finish.");

} // namespace

act::Manual manualFor(const Act& act, const QString& where, SystemKind system)
{
    const ActInfo& info = infoOf(act);
    const bool byScript =
        system == SystemKind::Cm && std::holds_alternative<act::InstallPackage>(act);
    //: Replaces {node} after a preposition: "Create a backup on any ready node".
    const Text at = where.isEmpty() ? Text::tr("any ready node") : where;
    return {actText(byScript ? kUpgradeScript : info.instructions, act, at),
            actText(info.question, act, at)};
}

} // namespace quorate::procedure::detail
