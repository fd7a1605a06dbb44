// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that reach a run through the store: those of other processes, and read-only mode.
#include "core/base/Log.h"
#include "core/service/run/RunForwarding.h"
#include "core/service/run/RunServiceImpl.h"
#include "core/service/run/Runner.h"

#include <algorithm>

namespace quorate::service {

Result<void> RunServiceImpl::askElsewhere(const RunId& id, run::RunCommand command,
                                          const std::optional<QString>& value)
{
    const Entry* entry = m_book.entryOf(id);
    const StepId step =
        entry != nullptr && entry->view ? run::currentStepId(*entry->view) : StepId{};
    const auto text = forwardedText(entry != nullptr ? entry->view.get() : nullptr, command, value);
    if (!text) {
        return fail(text.error());
    }
    const auto number = m_context.store.journal().addRunCommand(id, *text, step, m_context.actor());
    if (!number) {
        return fail(number.error());
    }
    m_asked[id].push_back(*number);
    return {};
}

Result<bool> RunServiceImpl::withdraw(const RunId& id)
{
    bool waited = false;
    for (const qint64 number : std::exchange(m_asked[id], {})) {
        auto removed = m_context.store.journal().removeRunCommand(number);
        if (!removed) {
            return removed; // the command still expires after kTakenUpLimit
        }
        waited = waited || *removed;
    }
    return waited;
}

void RunServiceImpl::takeCommands()
{
    std::vector<RunId> ids; // a copy: a command may change the list of runs
    for (const auto& [id, driven] : m_driven) {
        if (!driven.leaving) {
            ids.push_back(id);
        }
    }
    for (const RunId& id : ids) {
        const auto wishes = m_context.store.journal().takeRunCommands(id);
        if (!wishes) {
            log::warning(wishes.error());
            return;
        }
        for (const store::RunCommandRow& wish : *wishes) {
            takeWish(id, wish);
        }
        pauseIfReadOnly(id);
    }
}

/// Read-only mode must stop all changes to the cluster, including those made by a run.
void RunServiceImpl::pauseIfReadOnly(const RunId& id)
{
    const Entry* entry = m_book.entryOf(id);
    const auto driven = m_driven.find(id);
    if (entry == nullptr || driven == m_driven.end()) {
        return;
    }
    const ClusterService* cluster = m_registry.service(entry->row.cluster);
    const std::vector<run::CommandOffer> offers = driven->second.runner->view().offers;
    if (cluster == nullptr || !cluster->status()->readOnly
        || std::ranges::find(offers, run::RunCommand::Pause, &run::CommandOffer::command)
               == offers.end()) {
        return;
    }
    const ClusterId where = entry->row.cluster;
    auto done = driven->second.runner->command(run::RunCommand::Pause, m_context.actor());
    if (done) {
        done = m_context.store.log().addActivity(
            m_context.actor(), where, QStringLiteral("run"),
            Text::tr("Run %1 is pausing because its cluster is now read-only").arg(id.value));
    }
    log::warnIfFailed(done);
}

/// The sender may have exited, so a refused command is logged to the activity.
void RunServiceImpl::takeWish(const RunId& id, const store::RunCommandRow& wish)
{
    const auto driven = m_driven.find(id);
    const Text refusal =
        driven != m_driven.end() && !driven->second.leaving
            ? obeyForwarded(*driven->second.runner, wish, driven->second.wishesBefore)
            : Text::tr("the run was being released");
    const Entry* entry = m_book.entryOf(id);
    if (refusal.isEmpty() || entry == nullptr) {
        return;
    }
    log::warnIfFailed(m_context.store.log().addActivity(
        wish.actor, entry->row.cluster, QStringLiteral("run"),
        Text::tr("Run %1: the command \"%2\" from %3 was ignored: %4")
            .arg(id.value, wish.command.section(u'=', 0, 0), wish.actor, refusal)));
}

} // namespace quorate::service
