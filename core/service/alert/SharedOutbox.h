// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Outbox.h"

namespace quorate::service {

/// Where the outbox is kept as a text; see store::SharedSetting.
struct OutboxPlace {
    std::function<Result<QString>()> read{};
    std::function<Result<bool>(const QString& former, const QString& text)> replace{};
};

/// One process's copy of the stored outbox. While the store cannot be written, the copy goes on in
/// memory, and it is merged with the stored one later.
class SharedOutbox {
public:
    /// `first` applies until an outbox has been stored.
    SharedOutbox(OutboxPlace place, Outbox first);

    [[nodiscard]] const Outbox& current() const { return m_current; }
    /// Applies `change` to the latest outbox, and again if another process has written meanwhile.
    /// The change holds even if this returns an error, which it does when saving begins to fail.
    [[nodiscard]] Result<void> update(TimePoint now, const std::function<void(Outbox&)>& change);
    /// The next update tries the store, however recently that has failed.
    void stopPausing() { m_pausedUntil = {}; }

private:
    void load();

    OutboxPlace m_place;
    QString m_text;
    Outbox m_stored; ///< what `m_text` says
    Outbox m_current;
    TimePoint m_pausedUntil{};
    bool m_isFailing = false;
};

} // namespace quorate::service
