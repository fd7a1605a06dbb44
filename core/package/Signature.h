// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "core/package/Digest.h"
#include "core/package/PackageFile.h"

#include <memory>

namespace quorate::package::detail {

/// A detached CMS SignedData (DER), to be verified against trusted publishers.
class Signature {
public:
    Signature();
    Signature(Signature&& other) noexcept;
    Signature& operator=(Signature&& other) noexcept;
    Signature(const Signature&) = delete;
    Signature& operator=(const Signature&) = delete;
    ~Signature();

    /// Fails with "package-signature-broken" unless there is exactly one signature, over signed
    /// attributes and with a supported digest.
    [[nodiscard]] static Result<Signature> parse(const QByteArray& der);
    /// The algorithm to hash the content with.
    [[nodiscard]] DigestKind digest() const;
    /// Checks that the signer's key signed the attributes, which include the content digest. Does
    /// not need the content. Error: "package-signature-broken".
    [[nodiscard]] Result<void> verifyAttributes() const;
    /// Checks that `digest` is the one that was signed. Only meaningful after verifyAttributes.
    /// Error: "package-signature-broken".
    [[nodiscard]] Result<void> verifyContent(const QByteArray& digest) const;
    /// Does the signer's certificate equal a publisher's, or chain up to one, at this time?
    /// "package-signed-by-stranger", "package-signer-expired", "publisher-unreadable".
    [[nodiscard]] Result<void> verifySigner(const PublisherTrust& trust, TimePoint now) const;
    /// The subject of the signer's certificate, on one line; empty when the certificate is not in
    /// the signature.
    [[nodiscard]] QString signer() const;

private:
    struct State;
    std::unique_ptr<State> m_state;
};

} // namespace quorate::package::detail
