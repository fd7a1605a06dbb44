// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"

#include <QStringList>

#include <vector>

namespace quorate::ui {

/// Which updates one patch takes, like `patch --security-only` and `--exclude`.
struct PackageChoice {
    bool securityOnly = false;
    QStringList leftOut{}; ///< names without an architecture
    bool operator==(const PackageChoice&) const = default;
};

/// A link to the plan of some work on the cluster that is shown (see Pane::linkChosen).
struct WorkLink {
    static constexpr QLatin1String kPrefix{"work:"};

    ProcedureId procedure{};
    std::vector<NodeId> nodes{}; ///< empty: all
    QString version{};           ///< to install; may be empty
    PackageChoice packages{};
    bool stopsAtOptions = false; ///< instead of going on to the plan

    [[nodiscard]] QString target() const;
    [[nodiscard]] static WorkLink of(const QString& target);
};

} // namespace quorate::ui
