// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>

namespace quorate {

template <auto Free>
struct CallFree {
    template <typename T>
    void operator()(T* value) const
    {
        Free(value);
    }
};

/// Owns and frees an object from a C library: `using KeyPtr = Owned<EVP_PKEY, EVP_PKEY_free>;`
template <typename T, auto Free>
using Owned = std::unique_ptr<T, CallFree<Free>>;

} // namespace quorate
