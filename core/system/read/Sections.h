// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/read/Fields.h"

/// Each function reads its fields of the top-level map, and may depend on those listed before it.
namespace quorate::systems::detail {

// How nodes are reached (Access.cpp).
void readSsh(const Reading& file, yaml::MapReader& parent);
void readSettings(const Reading& file, yaml::MapReader& in);
void readHttps(const Reading& file, yaml::MapReader& parent);
// How their health is judged (Health.cpp).
void readHealth(const Reading& file, yaml::MapReader& in);
// What a run does to them (Actions.cpp).
void readPackage(const Reading& file, yaml::MapReader& parent);
void readActions(const Reading& file, yaml::MapReader& in);
// What the other tabs show (Panes.cpp).
void readPanes(const Reading& file, yaml::MapReader& parent);

} // namespace quorate::systems::detail
