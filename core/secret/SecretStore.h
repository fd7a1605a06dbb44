// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Secret.h"

#include <functional>

namespace quorate::secret {

/// Passwords by key ("cluster/<id>/password"). Storage errors: "keychain-absent" (prompt each time,
/// never write), "keychain-locked", "keychain-timeout" (the secret may still exist, so nothing is
/// overwritten). NotFound: "secret-absent". Secrets are shared pointers because futures copy their
/// values.
using SecretPtr = std::shared_ptr<const Secret>;

class SecretStore {
public:
    SecretStore() = default;
    SecretStore(const SecretStore&) = delete;
    SecretStore& operator=(const SecretStore&) = delete;
    virtual ~SecretStore() = default;
    [[nodiscard]] virtual Async<SecretPtr> read(QString key) = 0;
    [[nodiscard]] virtual Async<bool> write(QString key, Secret secret) = 0;
    [[nodiscard]] virtual Async<bool> remove(QString key) = 0;
    /// False if secrets are lost when the process exits.
    [[nodiscard]] virtual bool isLasting() const { return true; }
};

/// The OS keychain through QtKeychain. Never falls back to plain text. `onWaiting` is called when a
/// read has taken 2 s: the keychain may be prompting the user to unlock it.
[[nodiscard]] std::unique_ptr<SecretStore> makeKeychainStore(std::function<void()> onWaiting = {});
/// Lives as long as the process; for `ask each time` and for tests.
[[nodiscard]] std::unique_ptr<SecretStore> makeMemoryStore();

} // namespace quorate::secret
