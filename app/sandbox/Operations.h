// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Backups.h"
#include "app/sandbox/Host.h"
#include "app/sandbox/Products.h"
#include "app/sandbox/Services.h"
#include "app/sandbox/Software.h"
#include "app/sandbox/Views.h"

namespace quorate::sandbox {

/// An unsafe request: what is wanted and how it is recognised when it comes again.
struct Request {
    QString idempotencyKey;
    QString requestHash;
    QJsonObject body;
};

/// Long work of a node, from the request to its end. A request that comes again is not carried out
/// again.
class Operations {
public:
    Operations(Host& host, Products& products, Services& services, Software& software,
               Backups& backups, Views& views)
        : m_host(host)
        , m_products(products)
        , m_services(services)
        , m_software(software)
        , m_backups(backups)
        , m_views(views)
    {}

    [[nodiscard]] std::vector<QJsonObject>
    list(const QString& idempotencyKey) const; ///< newest first
    [[nodiscard]] Result<QJsonObject> operation(const QString& id) const;
    /// Begins an operation, or finds the one that this key began.
    [[nodiscard]] Result<QJsonObject> begin(const QString& kind, const QString& subject,
                                            const Request& request);
    void progress(TimePoint now);
    void comeBack(TimePoint now);
    /// What this key was answered before; an error when it came with another request.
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
    Views& m_views;
};

} // namespace quorate::sandbox
