// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Text.h"
#include "core/metering/report/Sheet.h"
#include "core/metering/report/UsageVerdict.h"

#include <array>
#include <cstddef>
#include <map>
#include <vector>

// The verdict on usage in words and as a table.

namespace quorate::report {

QString toString(PoolState state)
{
    constexpr std::array kWords{"enough", "unknown", "nearly-full", "full", "exceeded"};
    return QString::fromLatin1(kWords.at(std::size_t(state)));
}

Text stateText(PoolState state)
{
    switch (state) {
    case PoolState::Enough: return Text::tr("Within limit");
    case PoolState::Unknown: return Text::tr("Unknown");
    case PoolState::NearlyFull: return Text::tr("Nearly full");
    case PoolState::Full: return Text::tr("Full");
    case PoolState::Exceeded: break;
    }
    return Text::tr("Exceeded");
}

std::map<QString, Text> stateTexts()
{
    std::map<QString, Text> texts;
    for (int state = 0; state <= int(PoolState::Exceeded); ++state) {
        texts[toString(PoolState(state))] = stateText(PoolState(state));
    }
    return texts;
}

QString toString(UsageVerdict::Level level)
{
    constexpr std::array kWords{"good", "unknown", "warning", "critical"};
    return QString::fromLatin1(kWords.at(std::size_t(level)));
}

Text headlineFor(UsageVerdict::Level level)
{
    switch (level) {
    case UsageVerdict::Level::Good: return Text::tr("Usage stayed within the limits");
    case UsageVerdict::Level::Unknown:
        return Text::tr("The data does not show whether usage stayed within the limits");
    case UsageVerdict::Level::Warning: return Text::tr("Warning: usage came close to a limit");
    case UsageVerdict::Level::Critical: break;
    }
    return Text::tr("Critical: usage reached a limit");
}

Text PoolUse::title() const { return name.isEmpty() ? namelessPool() : Text(name); }

Text statusText(const PoolUse& use)
{
    if (use.state() == PoolState::Unknown) {
        if (use.isUnassigned) {
            return Text::tr("Not in a pool");
        }
        if (use.licences == 0) {
            return Text::tr("Size unknown");
        }
        return use.hasDenials ? Text::tr("Requests denied") : Text::tr("Data incomplete");
    }
    if (use.state() == PoolState::Enough || use.isFullestAtPeak()) {
        return stateText(use.state());
    }
    if (use.state() == PoolState::Full) {
        //: %1 is a date.
        return Text::tr("Full on %1").arg(use.fullestDay);
    }
    return (use.state() == PoolState::Exceeded ? Text::tr("Exceeded on %1")
                                               : Text::tr("Nearly full on %1"))
        .arg(use.fullestDay);
}

QString statusCell(const PoolUse& use, Sheet& sheet)
{
    const Text status = statusText(use);
    QString cell = toString(use.state()) + u' ' + status.english();
    sheet.states[cell] = status;
    return cell;
}

Text peakText(const PoolUse& use)
{
    return Text::tr("%1 peaked at %2 of %n on %3", "%1 peaked at %2 of %n on %3", use.peakLicences)
        .arg(use.title(), use.peak, use.peakDay);
}

Text shortageText(const PoolUse& use)
{
    const int size = use.fullestLicences;
    //: %1 is a date.
    const Text days = use.otherDays == 0
                          ? Text(use.fullestDay)
                          : Text::tr("%1 and %n other days", "%1 and %n other day", use.otherDays)
                                .arg(use.fullestDay);
    if (use.state() == PoolState::Full) {
        return Text::tr("%1 was full on %2, with all %n in use",
                        "%1 was full on %2, with %n in use", size)
            .arg(use.title(), days);
    }
    return (use.state() == PoolState::Exceeded
                ? Text::tr("%1 exceeded its limit of %n on %2, with up to %3 in use",
                           "%1 exceeded its limit of %n on %2, with up to %3 in use", size)
                : Text::tr("%1 was nearly full on %2, with up to %3 of %n in use",
                           "%1 was nearly full on %2, with up to %3 of %n in use", size))
        .arg(use.title(), days, use.fullestPeak);
}

Sheet verdictSheet(const UsageVerdict& verdict, bool isForPeople)
{
    Sheet sheet{.name = QStringLiteral("pools"),
                .title = Text::tr("Pools"),
                .keys = QStringLiteral("pool,peak,licences,state,peakDate").split(u','),
                .heads = {Text::tr("Pool"), Text::tr("Peak"), Text::tr("Limit"), Text::tr("Status"),
                          Text::tr("Date of peak")},
                .count = verdict.pools.size()};
    if (!isForPeople) {
        sheet.keys += QStringLiteral("fullestDate,fullestUsage,fullestLicences").split(u',');
    }
    const auto known = [](int licences) { return licences > 0 ? QVariant(licences) : QVariant(); };
    std::vector<QVariantList> rows;
    for (const PoolUse& use : verdict.pools) {
        rows.push_back({use.name, use.peak, known(use.peakLicences),
                        isForPeople ? statusCell(use, sheet) : toString(use.state()), use.peakDay});
        if (!isForPeople) {
            rows.back() << use.fullestDay << use.fullestPeak << known(use.fullestLicences);
        }
    }
    sheet.row = [rows](std::size_t at) { return rows[at]; };
    return sheet;
}

Sheet withWarnings(Sheet sheet, const Coverage& coverage)
{
    if (!coverage.isIncomplete) {
        return sheet;
    }
    sheet.row = [row = sheet.row, text = english(coverage.warnings).join(QStringLiteral(". "))](
                    std::size_t at) { return row(at) << QVariant(at == 0 ? text : QString()); };
    sheet.keys.append(QStringLiteral("warning"));
    sheet.heads.append(Text::tr("Warning"));
    return sheet;
}

} // namespace quorate::report
