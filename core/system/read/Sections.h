// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/read/Fields.h"

/// Each function reads its fields of the top-level map, and may depend on those listed before it.
namespace quorate::systems::detail {

// What differs between clusters and hosts (HostSettings.cpp).
void readSettings(const Reading& file, yaml::MapReader& in);
void readKinds(const Reading& file, yaml::MapReader& in);
/// The kind in the field `host`, which must read "any KIND".
QString readHostKind(const Reading& file, yaml::MapReader& in);
// How nodes are reached (Access.cpp).
void readSsh(const Reading& file, yaml::MapReader& parent);
void readHttps(const Reading& file, yaml::MapReader& parent);
// What is installed on them (Actions.cpp).
void readPackage(const Reading& file, yaml::MapReader& parent);
// How their settings are found and their health is judged (Health.cpp).
void readHealth(const Reading& file, yaml::MapReader& in);
// What a run does to them (Actions.cpp).
void readActions(const Reading& file, yaml::MapReader& in);
// Which of their programs have versions of their own (Components.cpp).
void readComponents(const Reading& file, yaml::MapReader& parent);
// What is checked around a change, and what helps in an outage (Safeguards.cpp).
void readSafeguards(const Reading& file, yaml::MapReader& parent);
// What the other tabs show (Panes.cpp).
void readPanes(const Reading& file, yaml::MapReader& parent);
// What else operators do (TaskFields.cpp).
void readTasks(const Reading& file, yaml::MapReader& parent);

} // namespace quorate::systems::detail
