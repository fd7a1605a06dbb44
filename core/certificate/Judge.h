// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Certificate.h"

namespace quorate::certificate {

/// The time, host and authorities to verify a server certificate against.
struct Question {
    TimePoint at;
    QString host{};                         ///< a DNS name or an IP address; empty: any
    std::vector<Certificate> authorities{}; ///< trusted in addition to the system folder
    bool onlyThese = false;                 ///< ignore the system roots
};

struct Verdict {
    bool isTrusted = false;
    std::vector<Problem> problems{};  ///< errors first; may hold warnings even if trusted
    std::vector<Certificate> chain{}; ///< leaf first, then each issuer; no root
};

/// Parses "2027-01-31", "2027-01-31T12:00:00Z", or seconds since 1970 as used by openssl. Anything
/// else is a Validation error.
[[nodiscard]] Result<TimePoint> timeFrom(const QString& text);

/// Finds the server certificate: the one that matches a key, else the first that issued no other.
/// Returns null if there is none.
[[nodiscard]] const Certificate* findLeaf(const Bundle& bundle);

/// Would a TLS client trust a server with these certificates? The result matches `openssl verify
/// -purpose sslserver`, but the problems give more detail.
[[nodiscard]] Verdict judge(const Bundle& bundle, const Question& question);

} // namespace quorate::certificate
