// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/X509.h"

#include <openssl/ocsp.h>

namespace quorate::certificate::detail {

/// Internal: the CRLs and OCSP responses that came with the certificates. Nothing is fetched.
class Revocations {
public:
    explicit Revocations(const QByteArrayList& encoded);
    /// What they say against `certificate` at the time `at`. Their signatures are verified with its
    /// issuer, if that is among `others`.
    [[nodiscard]] std::vector<Problem> check(const Certificate& certificate,
                                             const std::vector<Certificate>& others,
                                             TimePoint at) const;

private:
    std::vector<Owned<X509_CRL, X509_CRL_free>> m_lists;
    std::vector<Owned<OCSP_BASICRESP, OCSP_BASICRESP_free>> m_responses;
};

} // namespace quorate::certificate::detail
