// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace quorate {

/// Combines lambdas into one visitor for std::visit. A missing alternative is a compile error.
template <typename... Cases>
struct Overloaded : Cases... {
    using Cases::operator()...;
};
template <typename... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

} // namespace quorate
