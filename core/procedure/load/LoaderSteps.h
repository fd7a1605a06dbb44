// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include "core/procedure/load/Loader.h"
#include "core/procedure/yaml/YamlReader.h"

namespace quorate::procedure::detail {

/// Reads the field `kinds` of a procedure or of a block.
QStringList readKinds(yaml::MapReader& in, const Procedure& head);

/// Reads a procedure's `steps`, a list of blocks. Errors go to `report`.
std::vector<Block> readBlocks(yaml::Report& report, const yaml::Node& list, const Procedure& head,
                              const SystemActions* system);

} // namespace quorate::procedure::detail
