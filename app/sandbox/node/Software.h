// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"

namespace quorate::sandbox {

/// Staged packages, upgrades and online updates.
class Software {
public:
    explicit Software(Host& host)
        : m_host(host)
    {}

    [[nodiscard]] std::vector<QJsonObject> packages() const;
    [[nodiscard]] QJsonObject updates() const;
    /// Verifies and registers a complete upload, taking over the file. Returns the package id.
    [[nodiscard]] Result<QString> stage(const QString& file, const QString& uploadId,
                                        const QByteArray& sha256, const QByteArray& signature);
    [[nodiscard]] Result<void> admitUpgrade(const QString& packageId,
                                            const QJsonObject& body) const;
    void completeUpgrade(Operation& operation, TimePoint now);
    void completeCheck(TimePoint now);
    void completeUpdates(TimePoint now);

private:
    [[nodiscard]] QJsonObject describePackage(const QString& file, const QString& uploadId,
                                              const QByteArray& sha256,
                                              const QByteArray& signature) const;

    Host& m_host;
};

} // namespace quorate::sandbox
