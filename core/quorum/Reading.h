// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Back.h"

#include <memory>

namespace quorate::quorum {

/// A snapshot evaluated at one moment, for callers with several queries: answers are merged and
/// voters judged only once. Points into the snapshot.
struct Reading;
std::shared_ptr<const Reading> read(const ClusterSnapshot& snapshot, TimePoint now,
                                    const Policy& policy = {});

VoterCount countVoters(const Reading& reading);
/// Whether a handover can explain all that is wrong: every node responds, at most one leads, and no
/// majority is lost.
[[nodiscard]] bool fitsHandover(const Reading& reading);
/// Like `assess`, but for checks and waits, with texts only for problems. Ready voters have no
/// text, mixed versions and an even count are not listed, and there is no summary.
Assessment findFaults(const Reading& reading);
GateVerdict decideLeave(const Reading& reading, const GateRequest& request);
BackReading readBack(const Reading& reading, const BackCriteria& criteria);

} // namespace quorate::quorum
