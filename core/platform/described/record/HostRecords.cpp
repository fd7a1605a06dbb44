// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/record/HostRecords.h"

#include "core/base/ShellQuote.h"
#include "core/domain/ClusterSize.h"
#include "core/ssh/Diagnosis.h"

#include <QJsonDocument>

namespace quorate::platform::described {
namespace {

constexpr qint64 kStoredPlanBytesMax = 16LL * 1024 * 1024;

} // namespace

std::set<NodeId> HostRecords::keepers() const
{
    const HostKinds& kinds = m_hosts.definition()->kinds;
    std::set<NodeId> all;
    std::set<NodeId> voters;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        all.insert(node.id);
        if (const auto kind = kinds.find(m_hosts.kindOf(node));
            kind == kinds.end() || kind->second.isVoter) {
            voters.insert(node.id);
        }
    }
    return isLargeCluster(all.size()) && !voters.empty() ? voters : all;
}

Async<HostRecords::Round> HostRecords::askAll(const QByteArray& command)
{
    std::vector<Async<bool>> answers;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        const auto take = [this, id = node.id](const ssh::Output& output) {
            const Text said = ssh::lastLines(QString::fromUtf8(output.text));
            return output.status == 0
                       ? m_known.note(id, output.text)
                       : ready<bool>(
                           fail(fenceIn(output.text)
                                    .value_or(makeError(ErrorKind::Storage,
                                                        QStringLiteral("epoch-unwritable"),
                                                        Text::join({id.value, said}, ": ")))));
        };
        answers.push_back(andThen(
            m_hosts.run(node.id, command + " && q_runs", kRequestTimeout, {}, {.readsOnly = false}),
            take));
    }
    return m_hosts.thenAll<Round>(
        std::move(answers), [this](const std::vector<Result<bool>>& results) {
            Round round;
            for (std::size_t at = 0; at < results.size(); ++at) {
                const NodeId& node = m_hosts.file().nodes[at].id;
                if (results[at]) {
                    round.done.push_back(node);
                    continue;
                }
                const Error& error = results[at].error();
                round.failures.append(error.message);
                if (error.code == kTakenOver) {
                    round.fence = error;
                } else if (error.kind == ErrorKind::Transport || error.kind == ErrorKind::Timeout) {
                    round.silent.push_back(node);
                    m_known.lose(node);
                }
            }
            return Result<Round>(round);
        });
}

Async<bool> HostRecords::confirm(const Epoch& epoch, bool anyHost)
{
    // Where SSH is normally off, or is turned off by the run, most hosts never answer.
    const systems::Definition& definition = *m_hosts.definition();
    const bool needsHalf = !anyHost && !definition.isSshOptional && !definition.hold;
    return andThen(
        askAll("q_fence " + epochArguments(epoch)),
        [this, epoch, needsHalf](const Round& round) -> Result<bool> {
            if (round.fence) {
                return fail(*round.fence);
            }
            // Half of the hosts overlap every majority. In a pair, a take-over may also have left
            // out a host that was off.
            const std::size_t count = m_hosts.file().nodes.size();
            const bool isInDoubt = round.done.size() * 2 < count
                                   || (count == 2 && round.done.size() == 1
                                       && m_known.hasRebooted(round.done.front(), epoch.origin));
            if (round.done.empty() || (needsHalf && isInDoubt)) {
                return fail(
                    ErrorKind::Transport, QStringLiteral("epoch-unconfirmed"),
                    Text::tr(
                        "Too few hosts respond to verify that nobody has taken over this run: %1")
                        .arg(Text::join(round.failures, "; ")),
                    Text::tr(
                        "Restore the connection to those hosts, or end the run without cleanup"));
            }
            return true;
        });
}

Async<bool> HostRecords::publish(const RunRecord& record, const QByteArray& plan, bool awaitsAll)
{
    struct Tally {
        std::size_t unanswered = 0;
        std::size_t stored = 0;
    };
    const Epoch& epoch = record.epoch;
    // The clock keeps it rising in a process that has not yet heard from the hosts.
    m_sequence = std::max<qint64>({m_sequence + 1, m_known.newest(epoch.origin).sequence + 1,
                                   m_hosts.now().time_since_epoch() / Millis(1)});
    const QByteArray json =
        shellQuote(QJsonDocument(toJson(record)).toJson(QJsonDocument::Compact));
    QByteArray forget;
    for (const RunId& old : record.endedAt ? m_known.expired() : std::vector<RunId>()) {
        forget += " && q_forget_run " + shellQuote(old.value);
    }
    const std::set<NodeId> keeping = keepers();
    const bool keepsEverywhere = keeping.size() == m_hosts.file().nodes.size();
    // A take-over hears from a majority of all hosts, but only from half of the keepers.
    const std::size_t needed = (keeping.size() + (keepsEverywhere ? 1 : 2)) / 2;
    const auto written = std::make_shared<const RunRecord>(record);
    const auto tally = std::make_shared<Tally>();
    const Resolver<bool> out;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        const bool keeps = keeping.contains(node.id);
        const bool knowsRun =
            m_known.stampOn(node.id, epoch.origin).value_or(Stamp{}).run == epoch.run;
        // Every host needs the first record, whose stamp names it, and the last.
        if (!keeps && knowsRun && !awaitsAll) {
            continue;
        }
        const Stamp stamp{epoch.number, record.endedAt.has_value(), m_sequence, epoch.run, node.id};
        const bool needsPlan = keeps && !knowsRun;
        const QByteArray script =
            "q_fence " + epochArguments(epoch) + forget + " && q_write_record "
            + shellQuote(epoch.origin.value) + ' ' + stamp.argument() + ' ' + json + ' '
            + shellQuote(needsPlan ? plan.chopped(plan.endsWith('\n') ? 1 : 0) : QByteArray());
        ++tally->unanswered;
        deliver(m_hosts.run(node.id, script, kRequestTimeout, {},
                            {QLatin1String("q_write_record ") + epoch.run.value}),
                &m_hosts, [=, this](const Result<ssh::Output>& output) {
                    if (output && output->status == 0) {
                        tally->stored += keeps ? 1 : 0;
                        m_known.wrote(stamp.host, stamp, *written);
                    } else if (const auto fence = output ? fenceIn(output->text) : std::nullopt) {
                        out.resolve(fail(*fence));
                    }
                    const bool isEnough = tally->stored >= needed;
                    if (--tally->unanswered == 0 || (isEnough && !awaitsAll)) {
                        out.resolve(isEnough);
                    }
                });
    }
    return out.future();
}

Async<QByteArray> HostRecords::readPlan(const RunId& origin)
{
    std::vector<Async<ssh::Output>> copies;
    for (const auto& [theirs, node] : m_known.run(origin).names) {
        copies.push_back(m_hosts.run(node, "q_read_run " + shellQuote(origin.value) + " plan.yaml "
                                               + QByteArray::number(kStoredPlanBytesMax)));
    }
    return m_hosts.thenAll<QByteArray>(
        std::move(copies),
        [origin](const std::vector<Result<ssh::Output>>& results) -> Result<QByteArray> {
            QByteArrayList plans;
            for (const Result<ssh::Output>& result : results) {
                if (result && result->status == 0 && !result->text.isEmpty()) {
                    plans.append(result->text);
                }
            }
            if (plans.isEmpty()) {
                return fail(
                    ErrorKind::NotFound, QStringLiteral("plan-missing"),
                    Text::tr("No responding host has the plan of run %1").arg(origin.value),
                    Text::tr(
                        "Check the connection to the hosts, or discard the run and plan again"));
            }
            // A power cut may have truncated one copy.
            return std::ranges::max(plans, {}, [&plans](const QByteArray& each) {
                return std::pair(plans.count(each), each.size());
            });
        });
}

/// The other hosts have only the first record, from which a run would repeat its work.
Result<void> HostRecords::checkKeepers(const Round& round) const
{
    const std::set<NodeId> keeping = keepers();
    const auto heard = std::size_t(std::ranges::count_if(
        round.done, [&keeping](const NodeId& node) { return keeping.contains(node); }));
    if (heard * 2 >= keeping.size()) {
        return {};
    }
    if (round.fence) {
        return fail(*round.fence);
    }
    return fail(ErrorKind::Precondition, QStringLiteral("no-majority"),
                Text::tr("Only %1 of the %2 hosts that keep the run's progress respond: %3")
                    .arg(heard, keeping.size(), Text::join(round.failures, "; ")),
                Text::tr("Repair those hosts, then try again"));
}

Result<void> HostRecords::checkMajority(const Round& round, const Epoch& epoch,
                                        const std::vector<NodeId>& confirmedOff) const
{
    const std::size_t count = m_hosts.file().nodes.size();
    if (round.done.size() * 2 > count) {
        return epoch.run.isEmpty() ? Result<void>() : checkKeepers(round);
    }
    if (round.fence) {
        return fail(*round.fence);
    }
    if (epoch.run.isEmpty() && !round.done.empty()) {
        return {};
    }
    if (count == 2 && round.done.size() == 1 && round.silent.size() == 1) {
        if (std::ranges::count(confirmedOff, round.silent.front()) > 0) {
            return {};
        }
        return fail(
            ErrorKind::Precondition, QStringLiteral("peer-not-confirmed"),
            Text::tr(
                "%1 does not respond, so the previous coordinator may still be able to change it")
                .arg(round.silent.front().value),
            Text::tr("Restore the connection to it, or turn it off and confirm that it is off"));
    }
    return fail(ErrorKind::Precondition, QStringLiteral("no-majority"),
                Text::tr("Only %1 of %2 hosts can lock out the previous coordinator: %3")
                    .arg(round.done.size(), count, Text::join(round.failures, "; ")),
                Text::tr("Repair those hosts, then try again"));
}

Async<StoredRun> HostRecords::raiseEpoch(const Epoch& epoch,
                                         const std::vector<NodeId>& confirmedOff)
{
    // Even one host with a higher epoch stops the coordinator, so nothing is stored in vain.
    const auto raised =
        andThen(askAll("q_can_store_epoch " + shellQuote(epoch.origin.value)),
                [=, this](const Round& before) {
                    const auto lease = m_known.lease();
                    if (lease
                        && (!epoch.run.isEmpty()
                            || isLeaseOf(lease->owner, m_known.run(epoch.origin).highest.run))) {
                        return ready<Round>(fail(heldBy(*lease, m_hosts.now())));
                    }
                    const auto enough = checkMajority(before, epoch, confirmedOff);
                    return enough ? askAll("q_raise_epoch " + epochArguments(epoch))
                                  : ready<Round>(fail(enough.error()));
                });
    return andThen(raised, [=, this](const Round& round) {
        return checkMajority(round, epoch, confirmedOff).map([&] {
            return m_known.run(epoch.origin);
        });
    });
}

} // namespace quorate::platform::described
