// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/history/RunBook.h"

#include <set>

namespace quorate::service {

/// Compresses ended runs on another thread, and notes for the lists how each has affected users.
class RunUpkeep final : public QObject {
public:
    RunUpkeep(Context& context, Pool& pool, const RunBook& book)
        : m_context(context)
        , m_pool(pool)
        , m_book(book)
    {}

    /// Takes the newest runs that need it. The program does not exit before they are done.
    void compress(int countMax);
    /// Takes one run, unless others are under way. Called by a timer, it works off what earlier
    /// releases have left, without slowing anything down.
    void proceed();

private:
    Context& m_context;
    Pool& m_pool;
    const RunBook& m_book;
    std::set<RunId> m_taken; ///< under way, or failed; the next start tries those again
    int m_jobs = 0;
};

} // namespace quorate::service
