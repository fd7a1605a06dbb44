// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/ExchangeChange.h"

#include "core/service/change/ChangeErrors.h"

namespace quorate::service {

Change exchangeChange(const platform::CertificateExchange& exchange, const Text& title)
{
    ChangeStep step;
    step.title = title;
    step.logsTitleOnly = true;
    // A request that got no response may have been applied. Its repetition then finds a changed
    // pair, which must not be blamed on somebody else: the outcome is still unknown.
    const auto unanswered = std::make_shared<std::optional<Error>>();
    step.send = [exchange, unanswered](platform::Platform& to, const platform::IdempotencyKey& key,
                                       const std::stop_token& stop) {
        const Resolver<OperationStatus> out;
        const auto send = [&](platform::Certificates& of) {
            return of.exchange(exchange, key, stop);
        };
        quorate::detail::onAnswer<bool>(
            platform::askOffered<platform::Certificates>(to, send),
            [out, unanswered](const Result<bool>& sent) {
                if (sent) {
                    out.resolve(succeeded(std::nullopt, {}));
                    return;
                }
                const Error& error = sent.error();
                if (isNoAnswer(error) || isByGap(error)) {
                    *unanswered = error;
                }
                const bool isChanged = error.code == QLatin1String("pair-changed");
                out.resolve(fail(isChanged ? unanswered->value_or(error) : error));
            });
        return out.future();
    };
    return {.title = step.title, .steps = {step}, .despiteTlsErrors = true};
}

} // namespace quorate::service
