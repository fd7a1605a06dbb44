// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/MissingSecrets.h"

namespace quorate::service {
namespace {

constexpr Millis kKeychainRetry = Seconds(30); ///< docs/limits.md

} // namespace

Async<secret::SecretPtr> MissingSecrets::tryRead(const QString& name, const Read& read)
{
    const Resolver<secret::SecretPtr> out;
    deliver(read(), this, [this, name, read, out](const Result<secret::SecretPtr>& found) {
        if (!found) {
            add(name, read);
        }
        out.resolve(found);
    });
    return out.future();
}

void MissingSecrets::retry(TimePoint now, const std::function<void()>& onFound)
{
    if (std::chrono::abs(now - m_retriedAt) < kKeychainRetry) {
        return;
    }
    m_retriedAt = now;
    for (const auto& [name, read] : m_reads) {
        deliver(read(), this, [this, key = name, onFound](const Result<secret::SecretPtr>& found) {
            if (found && *found && m_reads.contains(key)) {
                onFound();
            }
        });
    }
}

} // namespace quorate::service
