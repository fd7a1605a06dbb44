// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Host.h"
#include "app/sandbox/Products.h"

namespace quorate::sandbox {

/// Who belongs to the cluster. The voters are in the shared document; they change one at a time,
/// each change decided by a majority.
class Members {
public:
    Members(Host& host, Products& products)
        : m_host(host)
        , m_products(products)
    {}

    [[nodiscard]] bool isMember(const QString& id) const;
    [[nodiscard]] bool isLearner(const QString& id) const;
    [[nodiscard]] std::vector<QJsonObject> candidates() const; ///< that could join
    [[nodiscard]] Result<void> admitJoin(const QString& id) const;
    [[nodiscard]] Result<void> admitRemoval(const QString& id) const;
    /// The shared document with it or without it; for `changeDocument`.
    [[nodiscard]] Result<QJsonObject> withMember(const QJsonObject& document, const QString& id,
                                                 bool joins) const;
    void promoteNewcomer(TimePoint now);

private:
    [[nodiscard]] QString stateOfMember(const QString& id) const;

    Host& m_host;
    Products& m_products;
};

} // namespace quorate::sandbox
