// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/query/CheckRound.h"

#include "core/base/ShellQuote.h"
#include "core/system/Library.h"

namespace quorate::platform::described {
namespace {

/// Even a busy host takes another script from the queue this often.
constexpr Seconds kQueueTurn{10};

/// Asks again for as long as the host says "pending FOLDER".
Async<ssh::Output> whenRoundEnds(Hosts& hosts, const NodeId& node, const Async<ssh::Output>& asked,
                                 qsizetype count, TimePoint deadline, const std::stop_token& stop)
{
    return andThen(asked, [&hosts, node, count, deadline, stop](const ssh::Output& output) {
        const QByteArray pending("pending ");
        if (!output.text.startsWith(pending) || hosts.now() > deadline) {
            return ready<ssh::Output>(output);
        }
        const QByteArray call =
            "q_inspected "
            + shellQuote(QString::fromUtf8(output.text.mid(pending.size()).trimmed())) + ' '
            + QByteArray::number(count);
        return whenRoundEnds(
            hosts, node, hosts.run(node, call, kRequestTimeout, stop, {QString::fromUtf8(call)}),
            count, deadline, stop);
    });
}

} // namespace

Async<PollOutput> askInRound(Hosts& hosts, const NodeId& node, const CheckRound& round,
                             const Variables& variables, const std::stop_token& stop)
{
    const QByteArray marker = ssh::newMarker();
    const qsizetype count = round.scripts.size();
    QByteArray script = nodeScript("../standard/unknown.sh") + nodeScript("inspect.sh")
                        + QStringLiteral("q_seconds=%1 q_count=%2 q_queue_seconds=%3")
                              .arg(round.timeout.count())
                              .arg(count)
                              .arg(round.isInOrder ? 0 : kQueueTurn.count())
                              .toLatin1()
                        + "\nq_checks() {\n";
    QStringList shown;
    for (const QString& one : round.scripts) {
        script += "q_check " + marker + ' ' + QByteArray::number(shown.size()) + ' '
                  + shellQuote(one) + '\n';
        shown.append(systems::unlinked(one).first);
    }
    const auto started = hosts.runWith(node, QString::fromUtf8(script + "}\nq_inspect"), variables,
                                       kRequestTimeout, stop, {shown.join(QLatin1String("; "))});
    const Seconds queued = (round.isInOrder ? round.timeout : kQueueTurn) * (count - 1);
    const TimePoint deadline = hosts.now() + queued + round.timeout + kRequestTimeout;
    return andThen(whenRoundEnds(hosts, node, started, count, deadline, stop),
                   [marker](const ssh::Output& output) {
                       return Result<PollOutput>(parsePoll(output.text, marker));
                   });
}

} // namespace quorate::platform::described
