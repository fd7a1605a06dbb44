// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/certificate/Judge.h"

#include <optional>

/// Checks whether servers trust each other's certificates, as replication requires. Pure.
namespace quorate::certificate {

struct TrustMember {
    QString name{}; ///< display name
    QString host{}; ///< the name or address by which the others reach it; empty: any
    std::vector<Certificate> shown{}; ///< the chain it serves, leaf first
    std::optional<Error> error{};     ///< why the chain is unknown
    /// The member's trusted certificates; nullopt: unknown.
    std::optional<std::vector<Certificate>> trusted{};
    bool isPartial = false;            ///< part of that list could not be read
    QByteArrayList revocations{};      ///< its stapled OCSP response
    std::vector<Certificate> second{}; ///< its other chain, if it has both EC and RSA
    bool operator==(const TrustMember&) const = default;
};

struct TrustCell {
    /// Misnamed: the certificate does not cover the host name, so every client rejects it.
    enum class State { Trusted, Missing, Misnamed, Unknown };
    QString who{};
    QString whom{};
    State state = State::Unknown;
    QString through{};                ///< the authority or certificate that establishes trust
    QStringList names{};              ///< for Misnamed: the names that the certificate covers
    std::optional<TimePoint> until{}; ///< earliest expiry of `through` and the chain
    bool operator==(const TrustCell&) const = default;
};

/// Returns whether each member trusts each of the others, in list order.
[[nodiscard]] std::vector<TrustCell> trustAmong(const std::vector<TrustMember>& members,
                                                TimePoint now);

} // namespace quorate::certificate
