// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Peaks.h"

#include <algorithm>
#include <mutex>
#include <span>

namespace quorate::metering {
namespace {

constexpr std::size_t kGroupsMax = 65'535;
constexpr std::size_t kPartPeriods = 1000;    ///< per thread
constexpr std::size_t kPartChanges = 100'000; ///< minimum per thread
constexpr qint64 kPeakMax = std::numeric_limits<int>::max();

/// The selected name ids of one field.
struct Chosen {
    int field = 0;
    std::vector<quint16> ids; ///< 1 or 0
};

std::vector<Chosen> chosenOf(const Usage& usage, const Selection& selection)
{
    std::vector<Chosen> all;
    for (const auto& [field, texts] : selection.only) {
        const NameTable& table = usage.names().tables[std::size_t(field)];
        Chosen chosen{field, std::vector<quint16>(table.size())};
        for (const QString& text : texts) {
            const std::string wanted = text.toStdString();
            for (quint32 id = 0; id < table.size(); ++id) {
                chosen.ids[id] = chosen.ids[id] || table.utf8(id) == wanted;
            }
        }
        all.push_back(std::move(chosen));
    }
    return all;
}

/// Assigns a group number to each distinct combination of names.
class GroupNumbers {
public:
    explicit GroupNumbers(Groups& groups)
        : m_groups(groups)
    {}
    /// Returns 0 if there are too many groups.
    quint16 of(const std::vector<quint32>& names)
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_known.find(names);
        if (found != m_known.end()) {
            return found->second;
        }
        if (m_groups.size() > kGroupsMax) {
            m_isFull = true;
            return 0;
        }
        const auto number = quint16(m_groups.size());
        m_groups.names.push_back(names);
        m_known.emplace(names, number);
        return number;
    }
    [[nodiscard]] bool isFull() const { return m_isFull; }

private:
    Groups& m_groups;
    std::mutex m_mutex;
    std::map<std::vector<quint32>, quint16> m_known;
    bool m_isFull = false;
};

constexpr std::size_t kTableMax = 1 << 20; ///< name combinations in the group lookup table

/// The kind of sum that can answer a query with this selection and these fields; nullopt if none.
std::optional<HourSum::Of> sumsFor(const Selection& selection, std::vector<int> fields)
{
    for (const auto& [field, texts] : selection.only) {
        fields.push_back(field);
    }
    HourSum::Of of = HourSum::Of::All;
    for (const int field : fields) {
        if (field != field::Pool && field != field::Product) {
            return std::nullopt;
        }
        of = std::max(of, field == field::Pool ? HourSum::Of::Pool : HourSum::Of::Product);
    }
    return of;
}

void groupSums(Groups& groups, GroupNumbers& numbers, const Usage& usage,
               const std::vector<Chosen>& chosen, const std::vector<int>& by, HourSum::Of of)
{
    std::vector<quint32> names(by.size());
    for (const HourSum& sum : usage.sums()) {
        const auto nameOf = [&sum](int field) {
            return field == field::Pool ? sum.pool : sum.product;
        };
        const bool isIn = sum.of == of && std::ranges::all_of(chosen, [&](const Chosen& each) {
                              return each.ids[nameOf(each.field)];
                          });
        std::ranges::transform(by, names.begin(), nameOf);
        groups.ofSum.push_back(isIn ? numbers.of(names) : quint16(0));
    }
}

using Changes = std::span<const Usage::Change>;
/// Applies the changes to each group's `level` and updates its `peak`.
using Follow = std::function<void(Changes changes, qint64* level, qint64* peak)>;

/// Fast path for a single group, as in a chart: the counters stay in registers. `step(change)`
/// returns the change in the level.
template <typename Step>
Follow followOne(Step step)
{
    return [step](Changes changes, qint64* level, qint64* peak) {
        qint64 now = level[1];
        qint64 most = peak[1];

#pragma GCC unroll 4
        for (const Usage::Change change : changes) {
            now += step(change);
            most = std::max(most, now);
        }
        level[1] = now;
        peak[1] = most;
    };
}

/// Before `sumsUntil`, uses the sums instead of the few remaining sessions.
void addSums(PeakTable& table, const Usage& usage, const Groups& groups)
{
    const std::size_t width = table.groups;
    for (std::size_t period = 0;
         period < table.periods() && table.bounds[period + 1] <= usage.sumsUntil(); ++period) {
        std::fill_n(table.peaks.begin() + qint64(period * width), width, 0U);
    }
    std::vector<quint32> together(width);
    std::size_t period = 0;
    for (std::size_t at = 0; at < groups.ofSum.size();) {
        const qint64 hour = usage.sums()[at].hour;
        std::ranges::fill(together, 0U);
        for (; at < groups.ofSum.size() && usage.sums()[at].hour == hour; ++at) {
            together[groups.ofSum[at]] += quint32(usage.sums()[at].peak);
        }
        while (period < table.periods() && table.bounds[period + 1] <= hour) {
            ++period;
        }
        // The exact time of the peak is unknown, so it counts for every period that overlaps the
        // hour.
        for (std::size_t each = period;
             each < table.periods() && table.bounds[each] < hour + kHourMs; ++each) {
            for (std::size_t group = 1; group < width; ++group) {
                quint32& peak = table.peaks[each * width + group];
                peak = std::max(peak, together[group]);
            }
        }
    }
}

PeakTable peaksBy(const Follow& follow, const Usage& usage, const Groups& groups,
                  std::vector<qint64> bounds)
{
    PeakTable table{std::move(bounds), groups.size(), {}};
    const std::size_t periods = table.periods();
    const std::size_t width = groups.size();
    table.peaks.resize(periods * width);
    if (periods == 0) {
        return table;
    }
    const qint64 first = usage.sums().empty() ? table.bounds.front() : usage.sumsUntil();
    std::vector<std::size_t> from(periods + 1); // each period's first change, plus the end
    eachInParallel(periods / kPartPeriods + 1, [&](std::size_t part) {
        for (auto at = part * kPartPeriods; at < (part + 1) * kPartPeriods && at <= periods; ++at) {
            from[at] = usage.changeAt(std::max(table.bounds[at], first));
        }
    });
    const auto changes = [&usage](std::size_t begin, std::size_t end) {
        return std::span(usage.changes()).subspan(begin, end - begin);
    };
    // Each thread processes some periods starting from level 0; the real starting level is added
    // afterwards. Part 0 covers the time before the first period.
    const std::size_t parts =
        std::clamp<std::size_t>((from.back() - from.front()) / kPartChanges, 1, periods);
    std::vector<std::vector<qint64>> level(parts + 1, std::vector<qint64>(width));
    std::vector<qint64> most(periods * width);
    const auto followPart = [&](std::size_t part) {
        if (part == 0) {
            std::vector<qint64> unused(width);
            follow(changes(0, from.front()), level[0].data(), unused.data());
            return;
        }
        for (std::size_t period = periods * (part - 1) / parts; period < periods * part / parts;
             ++period) {
            qint64* peak = most.data() + period * width;
            std::ranges::copy(level[part], peak);
            follow(changes(from[period], from[period + 1]), level[part].data(), peak);
        }
    };
    eachInParallel(parts + 1, followPart);
    std::vector<qint64> before = level[0];
    for (std::size_t part = 1; part <= parts; ++part) {
        for (std::size_t period = periods * (part - 1) / parts; period < periods * part / parts;
             ++period) {
            for (std::size_t group = 1; group < width; ++group) {
                table.peaks[period * width + group] =
                    quint32(std::min(before[group] + most[period * width + group], kPeakMax));
            }
        }
        std::ranges::transform(before, level[part], before.begin(), std::plus());
    }
    addSums(table, usage, groups);
    return table;
}

} // namespace

Result<Groups> group(const Usage& usage, const Selection& selection, const std::vector<int>& by)
{
    const Sessions& sessions = usage.sessions();
    const std::vector<Chosen> chosen = chosenOf(usage, selection);
    Groups groups{std::vector<quint16>(sessions.size(), 1), {std::vector<quint32>(by.size())}};
    GroupNumbers numbers(groups);
    std::size_t combinations = 1;
    for (const int field : by) {
        combinations =
            std::min(kTableMax + 1, combinations * usage.names().tables[std::size_t(field)].size());
    }
    inParallel(sessions.size(), [&](std::size_t first, std::size_t last) {
        quint16* const marks = groups.ofSession.data();
        for (const Chosen& each : chosen) { // branchless: a branch would be unpredictable
            for (std::size_t at = first; at < last; ++at) {
                marks[at] &= each.ids[sessions.name(each.field, at)];
            }
        }
        if (by.empty()) { // the mark is the number of the only group
            if (std::find(marks + first, marks + last, 1) != marks + last) {
                numbers.of({});
            }
            return;
        }
        std::vector<quint16> quick(combinations <= kTableMax ? combinations : 0);
        std::vector<quint32> names(by.size());
        const bool isByOne = by.size() == 1 && !quick.empty(); // the common case
        for (std::size_t at = first; at < last; ++at) {
            if (const quint16 known = isByOne ? quick[sessions.name(by.front(), at)] : 0) {
                marks[at] *= known;
                continue;
            }
            if (marks[at] == 0) {
                continue;
            }
            std::size_t key = 0;
            for (const int field : by) {
                key = key * usage.names().tables[std::size_t(field)].size()
                      + sessions.name(field, at);
            }
            if (!quick.empty() && quick[key] != 0) {
                groups.ofSession[at] = quick[key];
                continue;
            }
            std::ranges::transform(by, names.begin(),
                                   [&](int field) { return sessions.name(field, at); });
            groups.ofSession[at] = numbers.of(names);
            if (!quick.empty()) {
                quick[key] = groups.ofSession[at];
            }
        }
    });
    if (const auto of = sumsFor(selection, by)) {
        groupSums(groups, numbers, usage, chosen, by, *of);
    }
    if (numbers.isFull()) {
        return fail(ErrorKind::Validation, QStringLiteral("too-many-groups"),
                    Text::tr("The data has more than %1 groups").arg(kGroupsMax),
                    Text::tr("Group by a field with fewer distinct values, or select less data"));
    }
    return groups;
}

PeakTable peaks(const Usage& usage, const Groups& groups, std::vector<qint64> bounds)
{
    const Follow several = [&groups](Changes changes, qint64* level, qint64* peak) {
        for (const Usage::Change change : changes) {
            const std::size_t group = groups.ofSession[change.session()];
            level[group] += change.isStart() ? 1 : -1;
            peak[group] = std::max(peak[group], level[group]);
        }
    };
    const Follow one = followOne([&groups](Usage::Change change) {
        return groups.ofSession[change.session()] * (2 * int(change.isStart()) - 1);
    });
    const Follow counted = [&](Changes changes, qint64* level, qint64* peak) {
        for (const Usage::Change change : changes) {
            const std::size_t group = groups.ofSession[change.session()];
            const qint64 count = usage.sessions().count(change.session());
            level[group] += change.isStart() ? count : -count;
            peak[group] = std::max(peak[group], level[group]);
        }
    };
    if (usage.sessions().hasCounts()) {
        return peaksBy(counted, usage, groups, std::move(bounds));
    }
    return peaksBy(groups.size() == 2 ? one : several, usage, groups, std::move(bounds));
}

PeakTable totalPeaks(const Usage& usage, const Selection& selection, std::vector<qint64> bounds)
{
    const std::vector<Chosen> chosen = chosenOf(usage, selection);
    Groups groups{.names = {{}}};
    GroupNumbers numbers(groups);
    numbers.of({});
    if (const auto of = sumsFor(selection, {})) {
        groupSums(groups, numbers, usage, chosen, {}, *of);
    }
    const Sessions& sessions = usage.sessions();
    // The delta of each change as a signed 2-bit value, indexed by Change::bits: -1 and +1 for each
    // selected session.
    constexpr std::size_t kPerWord = 8;
    constexpr quint32 kAllChosen = 0xDDDD'DDDD;
    std::vector<quint32> steps((sessions.size() + kPerWord - 1) / kPerWord, kAllChosen);
    for (const Chosen& each : chosen) {
        inParallel(steps.size(), [&, last = sessions.size() - 1](std::size_t first,
                                                                 std::size_t end) {
            for (std::size_t word = first; word < end; ++word) {
                quint32 isIn = 0;
                for (std::size_t at = 0; at < kPerWord; ++at) {
                    isIn =
                        isIn << 4
                        | each.ids[sessions.name(each.field, std::min(word * kPerWord + at, last))];
                }
                steps[word] &= isIn * 0xF;
            }
        });
    }
    const auto step = [words = steps.data()](Usage::Change change) {
        return qint32(words[change.bits / 16] << (change.bits * 2 % 32)) >> 30;
    };
    const auto counted = [step, &sessions](Usage::Change change) {
        return step(change) * qint64(sessions.count(change.session()));
    };
    return peaksBy(sessions.hasCounts() ? followOne(counted) : followOne(step), usage, groups,
                   std::move(bounds));
}

std::vector<qint64> boundsOf(const Usage& usage, const Selection& selection, Period period,
                             const Zone& zone)
{
    const qint64 known =
        sumsFor(selection, {}) ? usage.from() : std::max(usage.from(), usage.sumsUntil());
    const qint64 from = std::max(known, selection.from.value_or(known));
    const qint64 until = std::min(usage.until(), selection.until.value_or(kNever) - 1);
    if (usage.isEmpty() || until < from) {
        return {};
    }
    std::vector<qint64> bounds = zone.bounds(period, from, until);
    bounds.front() = std::max(bounds.front(), selection.from.value_or(bounds.front()));
    bounds.back() = std::min(bounds.back(), selection.until.value_or(kNever));
    return bounds;
}

std::vector<qint64> wholeOf(const Usage& usage, const Selection& selection)
{
    const qint64 until = std::min(selection.until.value_or(kNever), usage.until() + 1);
    const qint64 from = selection.from.value_or(usage.from());
    return from < until ? std::vector{from, until} : std::vector{usage.from(), usage.from()};
}

} // namespace quorate::metering
