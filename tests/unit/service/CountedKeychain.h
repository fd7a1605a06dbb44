// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/secret/SecretStore.h"

#include <map>

namespace quorate::service {

/// A keychain: what is written outlives the process.
class CountedKeychain final : public secret::SecretStore {
public:
    Async<secret::SecretPtr> read(QString key) override
    {
        ++reads[key];
        return isLocked ? ready<secret::SecretPtr>(fail(cancelledError()))
                        : m_inner->read(std::move(key));
    }
    Async<bool> write(QString key, Secret secret) override
    {
        return isLocked ? ready<bool>(fail(cancelledError()))
                        : m_inner->write(std::move(key), std::move(secret));
    }
    Async<bool> remove(QString key) override { return m_inner->remove(std::move(key)); }
    bool isLasting() const override { return lasting; }

    std::map<QString, int> reads;
    bool lasting = true;
    bool isLocked = false;

private:
    std::unique_ptr<SecretStore> m_inner = secret::makeMemoryStore();
};

} // namespace quorate::service
