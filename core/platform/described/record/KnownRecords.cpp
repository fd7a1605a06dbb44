// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/record/KnownRecords.h"

#include "core/base/ShellQuote.h"

namespace quorate::platform::described {
namespace {

constexpr int kEndedRunsKept = 3;

} // namespace

bool KnownRecords::lacks(const RunId& origin, const Stamp& stamp) const
{
    const auto copy = m_copies.find(origin);
    return copy == m_copies.end() || copy->second.stamp.rank() < stamp.rank()
           || (copy->second.stamp.rank() == stamp.rank() && !copy->second.record);
}

Async<bool> KnownRecords::fetch(const NodeId& node, const RunId& origin)
{
    const QByteArray script =
        "q_read_run " + shellQuote(origin.value) + " record " + QByteArray::number(kRecordBytesMax);
    return andThen(m_hosts.run(node, script), [this, origin](const ssh::Output& output) {
        const qsizetype end = output.text.indexOf('\n') + 1;
        const Stamp stamp = Stamp::from(QString::fromUtf8(output.text.left(end)).trimmed());
        if (lacks(origin, stamp)) {
            auto record = runRecordFrom(output.text.mid(end));
            if (record
                && (record->epoch != Epoch{origin, stamp.epoch, stamp.run, record->epoch.by}
                    || record->endedAt.has_value() != stamp.isEnded)) {
                record = fail(ErrorKind::Protocol, QStringLiteral("bad-record"),
                              Text::tr("Its first line does not match its content"));
            }
            m_copies[origin] = {stamp, record};
        }
        return Result<bool>(true);
    });
}

Async<bool> KnownRecords::note(const NodeId& node, const QByteArray& output)
{
    Async<bool> fetched = ready<bool>(true);
    if (output.isEmpty()) { // the shell did not answer, but need not
        lose(node);
        return fetched;
    }
    const Heard heard{HostStamps::from(output), m_leases.leaseIn(output), true};
    for (const auto& [origin, stamp] : heard.runs.stamps) {
        const auto before = stampOn(node, origin);
        if (lacks(origin, stamp) && (!before || before->rank() != stamp.rank())) {
            fetched = andThen(fetched, [this, node, id = origin](bool) { return fetch(node, id); });
        }
    }
    return andThen(fetched, [this, node, heard](bool) {
        m_heard[node] = heard;
        return Result<bool>(true);
    });
}

void KnownRecords::wrote(const NodeId& node, const Stamp& stamp, const RunRecord& record)
{
    m_heard[node].runs.stamps[record.epoch.origin] = stamp;
    if (lacks(record.epoch.origin, stamp)) {
        m_copies[record.epoch.origin] = {stamp, record};
    }
}

std::optional<Stamp> KnownRecords::stampOn(const NodeId& node, const RunId& origin) const
{
    const auto heard = m_heard.find(node);
    return heard != m_heard.end() && heard->second.runs.stamps.contains(origin)
               ? std::optional(heard->second.runs.stamps.at(origin))
               : std::nullopt;
}

bool KnownRecords::hasRebooted(const NodeId& node, const RunId& origin) const
{
    const auto stamp = stampOn(node, origin);
    return stamp && !stamp->boot.isEmpty() && stamp->boot != m_heard.at(node).runs.boot;
}

Stamp KnownRecords::newest(const RunId& origin) const
{
    return m_copies.contains(origin) ? m_copies.at(origin).stamp : Stamp{};
}

StoredRun KnownRecords::run(const RunId& origin) const
{
    const Stamp stamp = newest(origin);
    StoredRun found;
    if (const auto copy = m_copies.find(origin); copy != m_copies.end() && copy->second.record) {
        found.record = *copy->second.record;
    } else {
        found.record.epoch =
            stamp.epoch > 0 ? Epoch{origin, stamp.epoch, stamp.run} : Epoch{origin, 1, origin};
        found.record.endedAt =
            stamp.isEnded ? std::optional(TimePoint(Millis(stamp.sequence))) : std::nullopt;
        found.problem = copy != m_copies.end() ? copy->second.record.error().message
                                               : Text::tr("No host has a record of this run");
    }
    found.highest = found.record.epoch;
    for (const auto& [node, heard] : m_heard) {
        if (const auto epoch = heard.runs.epochs.find(origin);
            epoch != heard.runs.epochs.end() && epoch->second.number > found.highest.number) {
            found.highest = epoch->second;
        }
        if (const auto own = stampOn(node, origin);
            own && own->epoch > 0 && own->epoch == stamp.epoch) {
            found.names[own->host] = node;
        }
    }
    return found;
}

std::vector<StoredRun> KnownRecords::runs() const
{
    std::vector<StoredRun> found;
    for (const auto& copy : m_copies) {
        if (std::ranges::any_of(m_heard, [&copy](const auto& host) {
                return host.second.runs.stamps.contains(copy.first);
            })) {
            found.push_back(run(copy.first));
        }
    }
    std::ranges::sort(found, std::ranges::greater(), [this](const StoredRun& each) {
        return newest(each.record.epoch.origin).sequence;
    });
    return found;
}

std::optional<Lease> KnownRecords::lease() const
{
    std::optional<Lease> last;
    for (const auto& [node, heard] : m_heard) {
        if (heard.lease && heard.isResponding
            && heard.lease->expiresAt > (last ? last->expiresAt : m_hosts.now())) {
            last = heard.lease;
        }
    }
    return last;
}

std::vector<RunId> KnownRecords::expired() const
{
    std::vector<RunId> old;
    if (std::ranges::all_of(m_hosts.file().nodes, [this](const ClusterFileNode& node) {
            return m_heard.contains(node.id) && m_heard.at(node.id).isResponding;
        })) {
        int ended = 0;
        for (const StoredRun& each : runs()) {
            if ((each.record.endedAt || each.highest.run.isEmpty()) && ++ended >= kEndedRunsKept) {
                old.push_back(each.record.epoch.origin);
            }
        }
    }
    return old;
}

} // namespace quorate::platform::described
