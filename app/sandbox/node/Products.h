// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"

namespace quorate::sandbox {

/// The activation files of a node, and the certificates that it trusts.
class Products {
public:
    explicit Products(Host& host)
        : m_host(host)
    {}

    [[nodiscard]] QString productsTag() const;
    [[nodiscard]] std::vector<QJsonObject> activations() const;
    [[nodiscard]] std::optional<QByteArray> activationContent(const QString& file) const;
    [[nodiscard]] Result<void> admitProduct(const QString& kind, const QString& subject,
                                            const QJsonObject& body) const;
    void beginProduct(Operation& operation, const QJsonObject& body);
    void completeProduct(const Operation& operation);
    void addProductConditions(QJsonArray& list) const;
    /// The cluster's authority and the certificates added by trust(). Excludes system roots.
    [[nodiscard]] std::vector<QJsonObject> trustedCertificates() const;
    [[nodiscard]] Result<void> trust(const QJsonArray& certificates);

private:
    [[nodiscard]] QJsonObject activationMap() const;

    Host& m_host;
};

} // namespace quorate::sandbox
