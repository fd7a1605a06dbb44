// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"
#include "app/sandbox/node/Members.h"
#include "app/sandbox/node/Products.h"
#include "app/sandbox/node/Services.h"

namespace quorate::sandbox {

/// What a node reports about itself and its cluster.
class Views {
public:
    Views(Host& host, Products& products, Members& members, Services& services)
        : m_host(host)
        , m_products(products)
        , m_members(members)
        , m_services(services)
    {}

    [[nodiscard]] QJsonObject self() const;
    [[nodiscard]] QJsonObject cluster() const;

private:
    [[nodiscard]] QJsonArray conditions() const;
    [[nodiscard]] QJsonObject memberView(const NodeEntry& entry, TimePoint now) const;

    Host& m_host;
    Products& m_products;
    Members& m_members;
    Services& m_services;
};

} // namespace quorate::sandbox
