// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/StoredWebhook.h"

#include "core/base/Log.h"
#include "core/service/alert/Outbox.h"
#include "core/store/Store.h"

#include <QUrl>
#include <QUuid>

namespace quorate::service {
namespace {

constexpr QLatin1String kWebhookAddress("alerts/webhook");
constexpr QLatin1String kWebhookEntry("alerts/webhook-entry");
/// The name of the entry, and then the ID of the channel, for when the keychain is locked.
constexpr QLatin1String kWebhookChannel("alerts/webhook-channel");
constexpr QLatin1String kPlainRoutingKey("alerts/routing-key");
constexpr QStringView kAbridgedPath = u"/…";

/// Every data folder shares the keychain, and a failed write must not revive the former webhook.
QString newWebhookEntry()
{
    return QLatin1String("alerts/") + QUuid::createUuid().toString(QUuid::Id128);
}

} // namespace

StoredWebhook::StoredWebhook(store::Store& store, secret::SecretStore& secrets)
    : m_store(store)
    , m_secrets(secrets)
    , m_known{store.setting(kWebhookAddress, {}).value_or(QString()),
              store.setting(kPlainRoutingKey, {}).value_or(QString())}
    , m_entry(store.setting(kWebhookEntry, {}).value_or(QString()))
{
    if (isAbridged(m_known.address) || (m_known.address.isEmpty() && m_known.routingKey.isEmpty())
        || !secrets.isLasting()) {
        return;
    }
    m_entry = newWebhookEntry();
    deliver(writeEntry(m_entry), this, [this, entry = m_entry](const Result<bool>& written) {
        const auto moved = written.and_then(
            [&](bool) { return entry == m_entry ? referTo(entry) : Result<void>(); });
        if (!moved) {
            log::failure(moved.error());
        }
    });
}

bool StoredWebhook::isAbridged(const QString& address) { return address.endsWith(kAbridgedPath); }

QString StoredWebhook::channelId() const
{
    if (!isAbridged(m_known.address)) {
        return webhookChannelId(m_known.address, m_known.routingKey);
    }
    const QString noted = m_store.setting(kWebhookChannel, {}).value_or(QString());
    return noted.section(u' ', 0, 0) == m_entry ? noted.section(u' ', 1) : provisionalId();
}

QString StoredWebhook::provisionalId() const { return webhookChannelId(m_entry, {}); }

void StoredWebhook::noteChannelId()
{
    const QString noted = m_entry + u' ' + channelId();
    if (m_store.setting(kWebhookChannel, {}).value_or(QString()) != noted) {
        log::warnIfFailed(m_store.setSetting(kWebhookChannel, noted));
    }
}

void StoredWebhook::followStore()
{
    const auto entry = m_store.setting(kWebhookEntry, {});
    const auto address = m_store.setting(kWebhookAddress, {});
    if (m_isSaved && entry && address && *entry != m_entry
        && (address->isEmpty() || isAbridged(*address))) {
        m_entry = *entry;
        m_known = {*address};
    }
}

Async<WebhookSecrets> StoredWebhook::read()
{
    if (!isAbridged(m_known.address)) {
        return ready<WebhookSecrets>(m_known);
    }
    const Resolver<WebhookSecrets> out;
    deliver(m_secrets.read(m_entry), this, [this, out](const Result<secret::SecretPtr>& found) {
        if (found && isAbridged(m_known.address)) {
            const QString both = QString::fromUtf8((*found)->reveal());
            m_known = {both.section(u'\n', 0, 0), both.section(u'\n', 1)};
            noteChannelId();
        }
        if (found || !isAbridged(m_known.address)) {
            out.resolve(m_known);
            return;
        }
        Error error = found.error();
        error.message = Text::tr("The webhook cannot be read from the keychain. Unlock the "
                                 "keychain, or enter the webhook again");
        out.resolve(fail(error));
    });
    return out.future();
}

Async<bool> StoredWebhook::replace(const WebhookSecrets& webhook)
{
    if (m_isSaved && webhook == m_known) {
        return ready<bool>(true);
    }
    m_isSaved = false;
    m_known = webhook;
    const QString former =
        std::exchange(m_entry, webhook.address.isEmpty() ? QString() : newWebhookEntry());
    if (const auto referred = referTo(m_entry); !referred) {
        return ready<bool>(fail(referred.error()));
    }
    if (!former.isEmpty()) {
        static_cast<void>(m_secrets.remove(former));
    }
    Async<bool> written = m_entry.isEmpty() ? ready<bool>(true) : writeEntry(m_entry);
    const Resolver<bool> out;
    deliver(std::move(written), this, [this, out](const Result<bool>& saved) {
        m_isSaved = saved.has_value();
        out.resolve(saved);
    });
    return out.future();
}

Async<bool> StoredWebhook::writeEntry(const QString& entry)
{
    return m_secrets.write(entry,
                           Secret(m_known.address.toUtf8() + '\n' + m_known.routingKey.toUtf8()));
}

Result<void> StoredWebhook::referTo(const QString& entry)
{
    QString abridged =
        QUrl(m_known.address).toString(QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveFragment);
    if (!abridged.isEmpty()) {
        abridged.append(kAbridgedPath);
        noteChannelId();
    }
    return m_store.setSetting(kWebhookEntry, entry)
        .and_then([&] { return m_store.overwriteSetting(kWebhookAddress, abridged); })
        .and_then([&] { return m_store.overwriteSetting(kPlainRoutingKey, {}); });
}

} // namespace quorate::service
