// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Judge.h"
#include "core/certificate/X509.h"

/// Internal: OpenSSL's verification result and its explanation for users.
namespace quorate::certificate::detail {

struct Objection {
    int error = 0; ///< X509_V_ERR_…
    int depth = 0; ///< 0: the server's certificate
    Certificate certificate{};
};

/// The chain from the leaf up to the last known issuer.
struct Path {
    bool isTrusted = false;
    std::vector<Objection> objections{};
    std::vector<Certificate> certificates{};
};

/// Returns the reasons why the path is not trusted, followed by any warnings.
[[nodiscard]] std::vector<Problem> explain(const Path& path, const Bundle& bundle,
                                           const Question& question);
[[nodiscard]] Problem onlyKeys();
/// Says that `leaf` was one of several. It is a gap if neither a name nor a key decided.
[[nodiscard]] std::optional<Problem> choiceOf(const Certificate& leaf, const Bundle& bundle,
                                              const Question& question);

} // namespace quorate::certificate::detail
