// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Folders.h"
#include "tests/support/Test.h"

#include <QRegularExpression>

#include <set>

namespace quorate::systems {
namespace {

using StepNames = std::set<std::string>;

/// Adds the manual steps that tell the operator to switch something, and have no cleanup task.
void addUntrackedSteps(const procedure::Block& block, const QString& owner, StepNames& names)
{
    static const QRegularExpression switches(
        uR"((^|[.,] |and |then )(disable|enable|block|pause|suspend|stop|start SSH|(shut|power) (down|off))"
        uR"(|(turn|switch) (\S+ )?(on|off)|take \S+ out of|set .* to 0)\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    for (const procedure::StepTemplate& step : block.steps) {
        const auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr;
        if (manual != nullptr && !step.opensObligation && !step.closesObligation
            && Text::sentences({step.title, manual->instructions}).english().contains(switches)) {
            names.insert((owner + u": "_s + step.title.english()).toStdString());
        }
    }
    for (const procedure::Block& inner : block.blocks) {
        addUntrackedSteps(inner, owner, names);
    }
}

TEST(TemporaryChanges, EveryManualStepThatMakesOneOpensACleanupTask)
{
    StepNames untracked;
    for (const auto& [id, folder] : definitionFolders(u":/none"_s)) {
        for (const auto& read : readProcedures(*readDefinition(folder).value())) {
            addUntrackedSteps({.steps = {}, .blocks = read.value().blocks}, read.value().id.value,
                              untracked);
        }
    }
    const StepNames excused{
        // These changes are meant to last.
        "key-manager-restore: Check the backup",
        "mss-legacy-promote: Switch off {master}",
        "mss-linux-remove: Delete {old-node}",
        "mss-vm-remove: Delete {old-node}",
        "mss-vm-update: Register every appliance for updates",
        // The same step starts the nodes again.
        "mss-linux-restore: Restore all nodes",
        "mss-linux-revert: Shut down, revert and start all nodes",
        "mss-vm-restore: Restore all nodes",
    };
    EXPECT_EQ(untracked, excused);
}

} // namespace
} // namespace quorate::systems
