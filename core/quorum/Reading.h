// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Back.h"

#include <memory>

namespace quorate::quorum {

/// A snapshot as of one moment, for whoever asks several questions about it: its answers are put
/// together and its voters judged once. Points into the snapshot.
struct Reading;
std::shared_ptr<const Reading> read(const ClusterSnapshot& snapshot, TimePoint now,
                                    const Policy& policy = {});

VoterCount countVoters(const Reading& reading);
/// As `assess`, for checks and waits, with words only for what is wrong: ready voters have no text,
/// mixed versions and an even count are not listed, and there is no summary.
Assessment findFaults(const Reading& reading);
GateVerdict decideLeave(const Reading& reading, const GateRequest& request);
BackReading readBack(const Reading& reading, const BackCriteria& criteria);

} // namespace quorate::quorum
