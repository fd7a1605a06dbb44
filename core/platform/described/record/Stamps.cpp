// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/record/Stamps.h"

#include "core/base/ShellQuote.h"
#include "core/base/VisibleText.h"
#include "core/platform/feature/RunRecords.h"

namespace quorate::platform::described {
namespace {

constexpr qsizetype kLeaseLines = 3;

/// 0 if it is not a number that can safely be raised.
qint64 stampNumber(const QString& word)
{
    constexpr qsizetype kDigitsMax = 15;
    return word.size() > kDigitsMax ? 0 : std::max(0LL, word.toLongLong());
}

Epoch epochFrom(const RunId& origin, const QString& line)
{
    const QString run = line.section(u' ', 1, 1);
    return {origin, stampNumber(line.section(u' ', 0, 0)),
            run == u"-"         ? RunId{}
            : isPlainRunId(run) ? RunId{run}
                                : origin,
            visibleText(line.section(u' ', 2).left(kRecordTextMax))};
}

} // namespace

QByteArray Stamp::argument() const
{
    return shellQuote(QByteArray::number(epoch) + (isEnded ? " ended " : " open ")
                      + QByteArray::number(sequence) + ' ' + run.value.toUtf8() + ' '
                      + host.value.toUtf8().toPercentEncoding() + ' ')
           + "\"$q_boot\"";
}

Stamp Stamp::from(const QString& line)
{
    const QStringList words = line.split(u' ');
    if (!isPlainRunId(words.value(3)) || stampNumber(words.value(0)) == 0) {
        return {};
    }
    const QByteArray name = QByteArray::fromPercentEncoding(words.value(4).toUtf8());
    return {stampNumber(words.value(0)),
            words.value(1) == u"ended",
            stampNumber(words.value(2)),
            RunId{words.value(3)},
            NodeId{visibleText(QString::fromUtf8(name))},
            words.value(5)};
}

HostStamps HostStamps::from(const QByteArray& output)
{
    HostStamps found;
    for (const QString& line :
         QString::fromUtf8(output).split(u'\n').mid(kLeaseLines, kStampLinesMax)) {
        const RunId origin{line.section(u' ', 1, 1)};
        if (!isPlainRunId(origin.value)) {
            continue;
        }
        if (line.startsWith(u"run ")) {
            found.boot = line.section(u' ', 2, 2);
            found.stamps[origin] = Stamp::from(line.section(u' ', 3));
        } else if (line.startsWith(u"epoch ")) {
            found.epochs[origin] = epochFrom(origin, line.section(u' ', 2));
        }
    }
    return found;
}

QByteArray epochArguments(const Epoch& epoch)
{
    return shellQuote(epoch.origin.value) + ' ' + QByteArray::number(epoch.number) + ' '
           + (epoch.run.isEmpty() ? QByteArray("-") : shellQuote(epoch.run.value)) + ' '
           + shellQuote(epoch.by.simplified());
}

std::optional<Error> fenceIn(const QByteArray& output)
{
    if (!output.startsWith("fenced ")) {
        return std::nullopt;
    }
    return takenOverError(
        epochFrom({}, QString::fromUtf8(output).section(u'\n', 0, 0).section(u' ', 1)));
}

} // namespace quorate::platform::described
