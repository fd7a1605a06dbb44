// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Certificate.h"

#include <optional>

namespace quorate::certificate {

/// The time, host and authorities to verify a server certificate against.
struct Question {
    TimePoint at{};
    QString host{};                         ///< a DNS name or an IP address; empty: any
    std::vector<Certificate> authorities{}; ///< trusted in addition to the system folder
    bool onlyThese = false;                 ///< ignore the system roots
    bool keepsSystemFile = false; ///< `authorities` add to the system's CA file, not replace it
    QStringList names{};          ///< like `host`, but only for choosing among server certificates
    QByteArrayList revocations{}; ///< in addition to those of the bundle
};

struct Verdict {
    bool isTrusted = false;
    std::vector<Problem> problems{};   ///< errors first; may hold warnings even if trusted
    std::vector<Certificate> chain{};  ///< leaf first, then each issuer; no root
    std::optional<Certificate> root{}; ///< where `chain` ends, if known; may be untrusted
};

/// Parses "2027-01-31", "2027-01-31T12:00:00Z", or seconds since 1970 as used by openssl. Anything
/// else is a Validation error.
[[nodiscard]] Result<TimePoint> timeFrom(const QString& text);

/// Extracts the host from a name, an address, HOST:PORT or a URL, spelled as in a certificate:
/// ASCII, without brackets or a trailing dot. Validation error "bad-host".
[[nodiscard]] Result<QString> hostFrom(const QString& text);
/// Whether the certificate is valid for `name`, a DNS name or an IP address.
[[nodiscard]] bool covers(const Certificate& certificate, const QString& name);

/// Finds the server certificate. Among those that issued no other, it chooses by name, then by
/// private key, then by date. Returns null if there is none.
[[nodiscard]] const Certificate* findLeaf(const Bundle& bundle, const Question& question = {});

/// Would a TLS client trust a server with these certificates? The result matches `openssl verify
/// -purpose sslserver`, but the problems give more detail, and CRLs and OCSP responses count.
[[nodiscard]] Verdict judge(const Bundle& bundle, const Question& question);

} // namespace quorate::certificate
