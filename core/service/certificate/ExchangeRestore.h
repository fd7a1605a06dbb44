// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/certificate/ExchangeService.h"

/// Works out what a certificate rollback would install, and keeps the records that this needs.
namespace quorate::service {

struct Restore {
    platform::CertificatePair pair{};
    platform::CertificateExchange exchange{};
    RestorePreview preview{};
    QString name{};
};

/// Where the previous pair is kept in the keychain, and its public part in the store.
[[nodiscard]] QString formerKeyOf(const ClusterId& cluster, const QString& pair);
/// Certificate and key as they are sent: the chain in order, without the root.
[[nodiscard]] platform::CertificateExchange
exchangeOf(const platform::CertificatePair& pair, const certificate::Bundle& candidate,
           const std::vector<certificate::Certificate>& chain);

/// Reads the saved pair from `folder`, or from the keychain if that is empty.
[[nodiscard]] Async<std::shared_ptr<const Secret>>
readFormer(Context& context, const ClusterId& cluster, const QString& pair, const QString& folder);
/// `saved` is null if the cluster keeps the previous pair itself.
[[nodiscard]] Result<Restore> restoreOf(Context& context, const ClusterId& cluster,
                                        const platform::CertificatePair& pair,
                                        const std::shared_ptr<const Secret>& saved);
/// Records the outgoing certificate, so that a rollback can name it.
[[nodiscard]] Result<void> noteReplacement(Context& context, const ClusterId& cluster,
                                           const platform::CertificatePair& pair,
                                           const certificate::Certificate& next);
/// Call it before sending, so that a retry after a lost response cannot swap the two again.
[[nodiscard]] Result<void> noteRestore(Context& context, const ClusterId& cluster,
                                       const Restore& restore);

} // namespace quorate::service
