// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/record/HostLeases.h"

#include "core/base/ShellQuote.h"
#include "core/base/VisibleText.h"
#include "core/platform/described/record/Stamps.h"
#include "core/platform/feature/RunRecords.h"
#include "core/ssh/Diagnosis.h"

namespace quorate::platform::described {

Error heldBy(const Lease& lease, TimePoint now)
{
    return makeError(ErrorKind::Conflict, QStringLiteral("lease-held"),
                     Text::tr("%1 has held the maintenance lease for %2 (%3)")
                         .arg(lease.owner, toDurationText(now - lease.acquiredAt), lease.note),
                     Text::tr("Wait until it is released. It expires in %1 unless it is renewed")
                         .arg(toDurationText(lease.expiresAt - now)));
}

QByteArray HostLeases::fenceCommand(const QString& key) const
{
    const auto epoch = m_epochs.find(RunId{key.section(u'/', 0, 0)});
    return epoch == m_epochs.end() ? QByteArray(":") : "q_fence " + epochArguments(epoch->second);
}

QByteArray HostLeases::command(const char* verb, const QString& owner) const
{
    return "q_lease " + QByteArray(verb) + ' ' + shellQuote(owner.simplified()) + ' '
           + shellQuote(m_note.simplified()) + ' '
           + QByteArray::number(qint64(kLeaseLife / Seconds(1)));
}

std::optional<Lease> HostLeases::leaseIn(const QByteArray& output) const
{
    const QStringList lines = QString::fromUtf8(output).split(u'\n');
    const QStringList head = lines.first().split(u' ');
    if (head.first() != QLatin1String("held")) {
        return std::nullopt;
    }
    const TimePoint now = m_hosts.now();
    return Lease{visibleText(lines.value(1)), now - Seconds(head.value(1).toInt()),
                 now + Seconds(head.value(2).toInt()), visibleText(lines.value(2)),
                 lines.value(1) == m_owner.simplified()};
}

std::optional<Error> HostLeases::refusalIn(const QByteArray& output) const
{
    if (output.startsWith("expired")) {
        return makeError(
            ErrorKind::Conflict, QStringLiteral("lease-expired"),
            Text::tr("The maintenance lease expired on the node, so nothing was started"),
            Text::tr("Repeat the action"));
    }
    const auto lease = leaseIn(output);
    return lease ? std::optional(heldBy(*lease, m_hosts.now())) : fenceIn(output);
}

Async<std::optional<Lease>> HostLeases::onEveryNode(const QByteArray& script)
{
    std::vector<Async<ssh::Output>> outputs;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        outputs.push_back(m_hosts.run(node.id, script, kRequestTimeout, {},
                                      {.readsOnly = script.startsWith("q_lease read")}));
    }
    return m_hosts.thenAll<std::optional<Lease>>(
        std::move(outputs),
        [this](const std::vector<Result<ssh::Output>>& results) -> Result<std::optional<Lease>> {
            for (const Result<ssh::Output>& result : results) {
                if (const auto fence = result ? fenceIn(result->text) : std::nullopt) {
                    return fail(*fence);
                }
            }
            bool anyDone = false;
            for (const Result<ssh::Output>& result : results) {
                if (auto lease = result ? leaseIn(result->text) : std::nullopt) {
                    return lease;
                }
                anyDone = anyDone || (result && result->status == 0);
            }
            if (anyDone) {
                return std::nullopt;
            }
            return fail(
                !results.front()
                    ? results.front().error()
                    : makeError(
                        ErrorKind::Storage, QStringLiteral("lease-unwritable"),
                        Text::tr("The maintenance lease cannot be saved on any node: %1")
                            .arg(ssh::lastLines(QString::fromUtf8(results.front()->text))),
                        Text::tr("Check the free disk space and the permissions on the nodes")));
        });
}

Async<Lease> HostLeases::renew(const QString& owner)
{
    QByteArray script = command("take", owner);
    for (const auto& [origin, epoch] : m_epochs) {
        if (isLeaseOf(owner, epoch.run)) {
            script.prepend(fenceCommand(origin.value) + " && ");
        }
    }
    return andThen(
        onEveryNode(script),
        [this, owner, at = m_hosts.now()](const std::optional<Lease>& other) -> Result<Lease> {
            if (other) {
                return fail(heldBy(*other, m_hosts.now()));
            }
            m_owner = owner;
            m_validUntil = at + kLeaseLife;
            return Lease{owner, at, at + kLeaseLife, m_note, true};
        });
}

Async<bool> HostLeases::catchUp(const QByteArray& output)
{
    if (!output.startsWith("expired") || m_hosts.now() >= m_validUntil) {
        return ready<bool>(false);
    }
    return andThen(renew(m_owner), [](const Lease&) { return Result<bool>(true); });
}

Async<Lease> HostLeases::acquire(const QString& owner, const QString& note)
{
    m_note = note;
    const Resolver<Lease> out;
    deliver(renew(owner), &m_hosts, [this, owner, out](const Result<Lease>& lease) {
        if (lease || lease.error().kind != ErrorKind::Conflict) {
            out.resolve(lease);
            return;
        }
        deliver(release(owner), &m_hosts,
                [out, lease](const Result<bool>&) { out.resolve(lease); });
    });
    return out.future();
}

Async<bool> HostLeases::release(const QString& owner)
{
    if (m_owner == owner) {
        m_owner.clear();
    }
    return andThen(onEveryNode(command("release", owner)),
                   [](const std::optional<Lease>&) { return Result<bool>(true); });
}

Async<std::optional<Lease>> HostLeases::read() { return onEveryNode(command("read", {})); }

} // namespace quorate::platform::described
