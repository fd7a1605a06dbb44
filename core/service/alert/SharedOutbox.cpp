// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/SharedOutbox.h"

#include "core/base/Log.h"
#include "core/service/alert/OutboxJson.h"

namespace quorate::service {
namespace {

constexpr int kOutboxWritesMax = 20;
/// A locked store blocks the process at each write, so it is left alone for a while.
constexpr Millis kOutboxPause = Seconds(20);

} // namespace

SharedOutbox::SharedOutbox(OutboxPlace place, Outbox first)
    : m_place(std::move(place))
    , m_stored(first)
    , m_current(std::move(first))
{
    load();
}

void SharedOutbox::load()
{
    const Result<QString> text = m_place.read();
    if (!text || *text == m_text) {
        return;
    }
    m_text = *text;
    std::optional<Outbox> stored = outboxFrom(m_text);
    if (!stored || stored->isDamaged) {
        log::warning(
            makeError(ErrorKind::Storage, QStringLiteral("outbox-damaged"),
                      Text::tr("The stored outbox of alerts is damaged, and is replaced")));
    }
    if (!stored) {
        m_stored = {};
        m_current.isDamaged = true;
        return;
    }
    Outbox merged = *stored;
    if (m_current != m_stored) {
        merged.merge(m_stored, m_current);
    }
    m_stored = *std::move(stored);
    m_current = std::move(merged);
}

Result<void> SharedOutbox::update(TimePoint now, const std::function<void(Outbox&)>& change)
{
    for (int attempt = 1;; ++attempt) {
        load();
        Outbox next = m_current;
        change(next);
        if (next == m_stored || now < m_pausedUntil) {
            m_current = std::move(next);
            return {};
        }
        const QString text = outboxText(next);
        const Result<bool> written = m_place.replace(m_text, text);
        if (written && !*written && attempt < kOutboxWritesMax) {
            continue;
        }
        m_current = std::move(next);
        const bool wasFailing = std::exchange(m_isFailing, !written);
        if (!written) {
            m_pausedUntil = now + kOutboxPause;
            return wasFailing ? Result<void>() : fail(written.error());
        }
        if (*written) {
            m_text = text;
            m_stored = m_current;
        }
        return {};
    }
}

} // namespace quorate::service
