// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/net/HttpRoute.h"
#include "core/net/TrustStore.h"

#include <QUrl>

#include <memory>

using CURL = void;

namespace quorate::net {

/// A trust policy and client certificate in OpenSSL form. Built once and shared by many
/// connections. If the policy has no authorities, the system's are used.
class TlsPolicy {
public:
    [[nodiscard]] static std::shared_ptr<const TlsPolicy> make(TrustPolicy trust,
                                                               const ClientIdentity& identity = {});
    ~TlsPolicy();
    TlsPolicy(const TlsPolicy&) = delete;
    TlsPolicy& operator=(const TlsPolicy&) = delete;

    [[nodiscard]] const TrustPolicy& trust() const { return m_trust; }
    [[nodiscard]] os::RootFinder rootFinder() const; ///< null: no other root is trusted
    /// Asks the root finder about the chain that `hostPort` was last refused for. True if it knew
    /// the root, which is trusted from then on. Finishes on another thread, so use `deliver`.
    [[nodiscard]] Async<bool> learnRoot(const QString& hostPort) const;

private:
    struct Material;
    friend class CurlTrust;
    explicit TlsPolicy(TrustPolicy trust);

    TrustPolicy m_trust;
    std::unique_ptr<Material> m_material;
};

/// Applies the trust policy, through `judge`, to the connections of one libcurl handle. The
/// certificate is verified during the handshake, before any request data is sent. The state that a
/// connection needs lives as long as the connection, which libcurl may reuse for other handles. TLS
/// 1.2 renegotiation and session resumption are disabled, so the server presents its certificate
/// exactly once per connection, at the start.
class CurlTrust {
public:
    CurlTrust(std::shared_ptr<const TlsPolicy> policy, const QUrl& url, TimePoint now);
    ~CurlTrust();
    CurlTrust(const CurlTrust&) = delete;
    CurlTrust& operator=(const CurlTrust&) = delete;

    /// Call once after each curl_easy_reset. This object must outlive the handle's transfer.
    void apply(CURL* handle) const;
    /// Whether our trust policy rejected the last handshake.
    [[nodiscard]] bool hasRefused() const;
    /// Why the last handshake was refused; for CURLE_PEER_FAILED_VERIFICATION.
    [[nodiscard]] Error refusal(const QString& endpoint) const;
    /// The version that the server chose, such as "TLS 1.0", if it is older than TLS 1.2.
    [[nodiscard]] QString obsoleteVersion() const;

private:
    struct State;
    struct Hooks;

    std::shared_ptr<State> m_state;
};

} // namespace quorate::net
