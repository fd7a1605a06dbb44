// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Backups.h"
#include "app/sandbox/node/Host.h"
#include "app/sandbox/node/Products.h"
#include "app/sandbox/node/Services.h"
#include "app/sandbox/node/Software.h"

namespace quorate::sandbox {

/// A mutating request, with the key and hash that identify a retry.
struct Request {
    QString idempotencyKey;
    QString requestHash;
    QJsonObject body;
};

/// A node's long-running operations, from request to completion. A retried request is not executed
/// twice.
class Operations {
public:
    Operations(Host& host, Products& products, Services& services, Software& software,
               Backups& backups)
        : m_host(host)
        , m_products(products)
        , m_services(services)
        , m_software(software)
        , m_backups(backups)
    {}

    [[nodiscard]] std::vector<QJsonObject>
    list(const QString& idempotencyKey) const; ///< newest first
    [[nodiscard]] Result<QJsonObject> operation(const QString& id) const;
    /// Starts an operation, or returns the one already started with this idempotency key.
    [[nodiscard]] Result<QJsonObject> begin(const QString& kind, const QString& subject,
                                            const Request& request);
    void progress(TimePoint now);
    void comeBack(TimePoint now);
    /// The earlier response for this key. Fails if the key was used for a different request.
    [[nodiscard]] Result<std::optional<Remembered>> recall(const Request& request) const;
    void remember(const Request& request, Remembered answer);

private:
    [[nodiscard]] Result<Millis> admit(const QString& kind, const QString& subject,
                                       const Request& request) const;
    void onBegin(const QString& kind);
    void complete(Operation& operation, TimePoint now);

    Host& m_host;
    Products& m_products;
    Services& m_services;
    Software& m_software;
    Backups& m_backups;
};

} // namespace quorate::sandbox
