// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::ui {

/// Cluster: a cluster file or kubeconfig.
enum class FileKind { Package, Cluster, Certificate, Plan };
/// Classifies a file by its content. An unreadable file counts as Cluster, so the connect dialog
/// reports the error.
[[nodiscard]] FileKind fileKindOf(const QString& path);

} // namespace quorate::ui
