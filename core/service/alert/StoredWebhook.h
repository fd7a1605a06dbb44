// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/secret/SecretStore.h"

#include <QObject>

namespace quorate::store {
class Store;
}

namespace quorate::service {

/// Whoever knows these can post alerts.
struct WebhookSecrets {
    QString address{};
    QString routingKey{};
    bool operator==(const WebhookSecrets&) const = default;
};

/// Keeps the webhook in the keychain. The store has only its host and the name of the entry.
class StoredWebhook final : public QObject {
public:
    /// Moves a webhook that an earlier release stored in plain text, if the keychain takes it.
    StoredWebhook(store::Store& store, secret::SecretStore& secrets);

    /// Whether this is the form in which the store has an address: "https://host/…".
    [[nodiscard]] static bool isAbridged(const QString& address);
    /// The address is abridged until `read` has succeeded.
    [[nodiscard]] const WebhookSecrets& known() const { return m_known; }
    [[nodiscard]] Async<WebhookSecrets> read();
    /// The ID of its channel. It is `provisionalId` until some process has read the address.
    [[nodiscard]] QString channelId() const;
    [[nodiscard]] QString provisionalId() const;
    /// Adopts the webhook that another process has saved.
    void followStore();
    /// If this fails, the webhook is still known until the program exits.
    [[nodiscard]] Async<bool> replace(const WebhookSecrets& webhook);

private:
    [[nodiscard]] Async<bool> writeEntry(const QString& entry);
    void noteChannelId();
    [[nodiscard]] Result<void> referTo(const QString& entry);

    store::Store& m_store;
    secret::SecretStore& m_secrets;
    WebhookSecrets m_known;
    QString m_entry;
    bool m_isSaved = true;
};

} // namespace quorate::service
