// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/history/RunUpkeep.h"

#include "core/base/Log.h"
#include "core/procedure/plan/Planner.h"
#include "core/run/Availability.h"
#include "core/store/RunArchive.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Empty for a damaged run, which says so when it is opened.
Text effectOnUsers(store::Runs& runs, const RunId& id, TimePoint now)
{
    const auto plan = runs.run(id).and_then([](const store::RunRow& row) {
        return procedure::planFromYaml(row.planYaml, row.id.value);
    });
    const auto records = runs.read(id);
    if (!plan || !records) {
        return {};
    }
    const auto state = run::replay(*plan, id, *records);
    return state ? run::briefAvailability(run::viewOf(*plan, *state, now), now) : Text();
}

Result<bool> compressRuns(store::Runs& runs, const std::vector<RunId>& ids, bool mayShrink,
                          TimePoint now)
{
    for (const RunId& id : ids) {
        auto done = runs.index().setUsers(id, effectOnUsers(runs, id, now)).and_then([&] {
            return runs.archive().compress(id);
        });
        if (!done) {
            return fail(std::move(done).error());
        }
    }
    return (mayShrink ? runs.archive().shrink() : Result<void>()).map([] { return true; });
}

} // namespace

void RunUpkeep::proceed()
{
    if (m_jobs == 0) {
        compress(1);
    }
}

void RunUpkeep::compress(int countMax)
{
    store::RunArchive archive = m_context.store.journal().archive();
    std::vector<RunId> ids =
        archive.pending(countMax + static_cast<int>(m_taken.size())).value_or(std::vector<RunId>());
    std::erase_if(ids, [this](const RunId& id) {
        return m_taken.contains(id) || m_book.isOurs(id) || m_book.isDrivenElsewhere(id);
    });
    ids.resize(std::min(ids.size(), static_cast<std::size_t>(countMax)));
    if (ids.empty()) {
        return;
    }
    const auto path = archive.path();
    if (!path) {
        return;
    }
    // Shrinking would hold up the journal of a run that is under way.
    const bool mayShrink = std::ranges::none_of(m_book.entries(), [this](const auto& entry) {
        return entry.drivenElsewhere || m_book.isOurs(entry.id());
    });
    auto work = [path = *path, clock = m_context.clock, now = m_context.clock->now(), ids,
                 mayShrink](const std::stop_token&) {
        return store::Store::open(path, *clock).and_then([&](const auto& own) {
            return compressRuns(own->journal(), ids, mayShrink, now);
        });
    };
    m_taken.insert(ids.begin(), ids.end());
    ++m_jobs;
    deliver(m_pool.run<bool>(std::move(work), {}), this, [this, ids](const Result<bool>& done) {
        --m_jobs;
        if (!done) {
            log::warning(done.error());
            return;
        }
        for (const RunId& id : ids) {
            m_taken.erase(id);
        }
    });
}

} // namespace quorate::service
