// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"

#include <QJsonObject>

namespace quorate {

/// The reverse of ClusterFile::parse.
[[nodiscard]] QJsonObject clusterJson(const ClusterFile& file);

} // namespace quorate
