// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "core/secret/SecretStore.h"

#include <QObject>

#include <map>

namespace quorate::service {

/// The secrets of a connection that the keychain did not give. Those that it called absent count
/// too, because a locked keychain may answer in that way.
class MissingSecrets final : public QObject {
public:
    using Read = std::function<Async<secret::SecretPtr>()>;

    void add(const QString& name, Read read) { m_reads[name] = std::move(read); }
    /// Calls `read`, and adds it if it fails.
    [[nodiscard]] Async<secret::SecretPtr> tryRead(const QString& name, const Read& read);
    /// Reads them again, unless that has just been done. Calls `onFound` for each that is there
    /// now.
    void retry(TimePoint now, const std::function<void()>& onFound);
    /// Also drops the answers to a retry that is under way.
    void clear() { m_reads.clear(); }

private:
    std::map<QString, Read> m_reads;
    TimePoint m_retriedAt{};
};

} // namespace quorate::service
