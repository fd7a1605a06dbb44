// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Store.h"

#include "core/store/Sql.h"

namespace quorate::store {

Result<std::unique_ptr<Store>> Store::open(const QString& path, const Clock& clock)
{
    std::unique_ptr<Store> store(new Store(clock));
    if (auto opened = store->m_file.open(path); !opened) {
        return fail(std::move(opened).error());
    }
    return store;
}

} // namespace quorate::store
