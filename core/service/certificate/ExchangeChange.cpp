// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/ExchangeChange.h"

#include "core/certificate/Read.h"
#include "core/service/change/ChangeErrors.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Whether the cluster reports that the pair has this certificate.
Async<bool> hasCertificate(platform::Platform& cluster, const QString& pair,
                           const QByteArray& sha256)
{
    return andThen(
        platform::askOffered<platform::Certificates>(
            cluster, [](platform::Certificates& of) { return of.certificatePairs({}); }),
        [pair, sha256](const std::vector<platform::CertificatePair>& all) -> Result<bool> {
            const auto found = std::ranges::find(all, pair, &platform::CertificatePair::id);
            const auto chain =
                certificate::readBundle(found == all.end() ? QByteArray() : found->chainPem)
                    .certificates;
            return !chain.empty() && chain.front().sha256 == sha256;
        });
}

void failUnless(const Async<bool>& applied, const Resolver<OperationStatus>& out,
                const Error& error)
{
    quorate::detail::onAnswer<bool>(applied, [out, error](const Result<bool>& isApplied) {
        out.resolve(isApplied.value_or(false) ? Result<OperationStatus>(succeeded(std::nullopt, {}))
                                              : fail(error));
    });
}

} // namespace

Change exchangeChange(const platform::CertificateExchange& exchange, const QByteArray& sha256,
                      const Text& title)
{
    ChangeStep step;
    step.title = title;
    step.logsTitleOnly = true;
    // A request that got no response may have been applied. Its repetition then finds a changed
    // pair, which must not be blamed on somebody else: the cluster may show that it is ours.
    const auto unanswered = std::make_shared<std::optional<Error>>();
    step.send = [exchange, sha256, unanswered](platform::Platform& to,
                                               const platform::IdempotencyKey& key,
                                               const std::stop_token& stop) {
        const Resolver<OperationStatus> out;
        const Async<bool> applied =
            *unanswered ? hasCertificate(to, exchange.id, sha256) : ready<bool>(false);
        const auto send = [&](platform::Certificates& of) {
            return of.exchange(exchange, key, stop);
        };
        quorate::detail::onAnswer<bool>(
            platform::askOffered<platform::Certificates>(to, send),
            [out, unanswered, applied](const Result<bool>& sent) {
                if (sent) {
                    out.resolve(succeeded(std::nullopt, {}));
                    return;
                }
                const Error& error = sent.error();
                if (leavesOutcomeOpen(error)) {
                    *unanswered = error;
                }
                const bool isChanged = error.code == QLatin1String("pair-changed");
                failUnless(applied, out, isChanged ? unanswered->value_or(error) : error);
            });
        return out.future();
    };
    return {.title = step.title, .steps = {step}, .despiteTlsErrors = true};
}

} // namespace quorate::service
