// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/ManualText.h"

namespace quorate::procedure::detail {
namespace {

/// CipherTrust Manager has no web page for upgrades: docs/domain.md.
constexpr char kUpgradeScript[] =
    "On {node}, signed in as the administrator over SSH, run the upgrade script on the staged "
    "package {package} and wait until it ends.";

} // namespace

act::Manual manualFor(const Act& act, const QString& where, SystemKind system)
{
    const ActInfo& info = infoOf(act);
    const bool byScript =
        system == SystemKind::Cm && std::holds_alternative<act::InstallPackage>(act);
    const QString at = where.isEmpty() ? Text::tr("one ready node") : where;
    return {actText(byScript ? kUpgradeScript : info.instructions, act, at),
            actText(info.question, act, at)};
}

} // namespace quorate::procedure::detail
