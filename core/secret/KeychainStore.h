// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "core/secret/SecretStore.h"

#include <QObject>
#include <QPointer>

#include <functional>

namespace QKeychain {
class Job;
}

namespace quorate::secret {

/// The OS keychain. Results arrive on the thread that created this object. The timeout is long
/// because the keychain may prompt the user to unlock it. After that the call fails with
/// "keychain-timeout", and a late reply is dropped.
class KeychainStore final : public SecretStore {
public:
    static constexpr Millis kLimit{60'000};
    static constexpr Millis kNamedAfter{2000}; ///< delay before `onWaiting`
    /// Tests pass their own service name and timeout.
    explicit KeychainStore(QObject* parent, QString service = QStringLiteral("Quorate"),
                           Millis limit = kLimit, std::function<void()> onWaiting = {});
    ~KeychainStore() override;

    [[nodiscard]] Async<SecretPtr> read(QString key) override;
    [[nodiscard]] Async<bool> write(QString key, Secret secret) override;
    [[nodiscard]] Async<bool> remove(QString key) override;

private:
    template <typename T, typename Take>
    [[nodiscard]] Async<T> run(QKeychain::Job* job, const QString& key, Take take);

    QPointer<QObject> m_jobs; ///< parent object for pending work
    QString m_service;
    Millis m_limit;
    std::function<void()> m_onWaiting;
    bool m_isSilent = false; ///< no reply since the last timeout
};

} // namespace quorate::secret
