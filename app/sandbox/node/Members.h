// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"
#include "app/sandbox/node/Products.h"

namespace quorate::sandbox {

/// Cluster membership. The shared document lists the voters. They change one at a time, and each
/// change needs a majority.
class Members {
public:
    Members(Host& host, Products& products)
        : m_host(host)
        , m_products(products)
    {}

    [[nodiscard]] bool isMember(const QString& id) const;
    [[nodiscard]] bool isLearner(const QString& id) const;
    [[nodiscard]] std::vector<QJsonObject> candidates() const; ///< nodes that could join
    [[nodiscard]] Result<void> admitJoin(const QString& id) const;
    [[nodiscard]] Result<void> admitRemoval(const QString& id) const;
    /// Returns the shared document with `id` joining or removed; for `changeDocument`.
    [[nodiscard]] Result<QJsonObject> withMember(const QJsonObject& document, const QString& id,
                                                 bool joins) const;
    void promoteNewcomer(TimePoint now);
    /// A spare stands for a fresh installation, so it runs the version that all voters run.
    void updateSpare();

private:
    [[nodiscard]] QString stateOfMember(const QString& id) const;

    Host& m_host;
    Products& m_products;
};

} // namespace quorate::sandbox
