// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for a run that another process drives: queued in the store, and taken from there.
#include "core/service/run/RunServiceImpl.h"

#include "core/run/detail/Commands.h"
#include "core/service/run/Runner.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Why a queued command is stale; empty if it is not. Uses the absolute age, in case the clock was
/// set back.
QString staleness(const store::RunCommandRow& wish, qint64 wishesBefore)
{
    if (wish.number <= wishesBefore) {
        return QStringLiteral("it was sent to the run's previous coordinator");
    }
    if (std::chrono::abs(wish.age) >= kTakenUpLimit) {
        return QStringLiteral("it was requested %1 ago")
            .arg(toDurationText(std::chrono::abs(wish.age)));
    }
    return {};
}

} // namespace

Result<void> RunServiceImpl::askElsewhere(const RunId& id, run::RunCommand command,
                                          const std::optional<QString>& value)
{
    const Entry* entry = m_book.entryOf(id);
    const StepId step = entry && entry->view ? run::currentStepId(*entry->view) : StepId{};
    for (const run::CommandOffer& offer :
         entry && entry->view ? entry->view->offers : std::vector<run::CommandOffer>()) {
        if (auto checked = run::detail::checkValue(offer, value);
            offer.command == command && !checked) {
            return checked;
        }
    }
    const QString text = value ? run::toString(command) + u'=' + *value : run::toString(command);
    const auto number = m_context.store.journal().addRunCommand(id, text, step, m_context.actor());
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
        const auto removed = m_context.store.journal().removeRunCommand(number);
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
            qWarning("%s", qUtf8Printable(describe(wishes.error())));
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
    if (!entry || driven == m_driven.end()) {
        return;
    }
    const ClusterService* cluster = m_registry.service(entry->row.cluster);
    const std::vector<run::CommandOffer> offers = driven->second.runner->view().offers;
    if (!cluster || !cluster->status()->readOnly
        || std::ranges::find(offers, run::RunCommand::Pause, &run::CommandOffer::command)
               == offers.end()) {
        return;
    }
    const ClusterId where = entry->row.cluster;
    auto done = driven->second.runner->command(run::RunCommand::Pause, m_context.actor());
    if (done) {
        done = m_context.store.log().addActivity(
            m_context.actor(), where, QStringLiteral("run"),
            QStringLiteral("Run %1 pauses: its cluster is read-only now").arg(id.value));
    }
    if (!done) {
        qWarning("%s", qUtf8Printable(describe(done.error())));
    }
}

/// The sender may have exited, so a refused command is logged to the activity.
void RunServiceImpl::takeWish(const RunId& id, const store::RunCommandRow& wish)
{
    const auto driven = m_driven.find(id);
    const QString name = wish.command.section(u'=', 0, 0);
    const auto value =
        name == wish.command ? std::nullopt : std::optional(wish.command.mid(name.size() + 1));
    QString refusal = QStringLiteral("the run was being released");
    if (driven != m_driven.end() && !driven->second.leaving) {
        const run::RunView view = driven->second.runner->view();
        const auto offer = std::ranges::find(view.offers, name, [](const run::CommandOffer& each) {
            return run::toString(each.command);
        });
        refusal = staleness(wish, driven->second.wishesBefore);
        if (refusal.isEmpty() && offer == view.offers.end()) {
            refusal = QStringLiteral("it was not possible then");
        }
        if (refusal.isEmpty() && run::answersStep(offer->command)
            && run::currentStepId(view) != wish.step) {
            refusal = QStringLiteral("the run was at another step by then");
        }
        if (refusal.isEmpty()) {
            const auto done = driven->second.runner->command(offer->command, wish.actor, value);
            refusal = done ? QString() : describe(done.error());
        }
    }
    const Entry* entry = m_book.entryOf(id);
    if (refusal.isEmpty() || !entry) {
        return;
    }
    const auto noted = m_context.store.log().addActivity(
        wish.actor, entry->row.cluster, QStringLiteral("run"),
        QStringLiteral("Run %1: \"%2\", asked by %3, was not carried out: %4")
            .arg(id.value, name, wish.actor, refusal));
    if (!noted) {
        qWarning("%s", qUtf8Printable(describe(noted.error())));
    }
}

} // namespace quorate::service
