// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/YamlMerge.h"

#include <map>

namespace quorate::procedure::yaml {

Text mergeMaps(Node& node, std::size_t at)
{
    Node merged = std::move(node.entries[at].value);
    node.entries.erase(node.entries.begin() + std::ptrdiff_t(at));
    std::map<QString, std::size_t> known;
    for (const Entry& entry : node.entries) {
        known.emplace(entry.key, known.size());
    }
    std::vector<Node> maps = std::move(merged.items);
    if (merged.kind != Kind::Sequence) {
        maps.push_back(std::move(merged));
    }
    for (Node& map : maps) {
        if (map.kind != Kind::Map) {
            return Text::tr("<< requires a map or a list of maps");
        }
        for (Entry& entry : map.entries) {
            const auto [own, isNew] = known.emplace(entry.key, known.size());
            if (isNew) {
                node.entries.push_back(std::move(entry));
            } else if (own->second < at) { // YAML says this field wins, but kubectl disagrees
                return Text::tr("\"%1\" appears before << and also in the merged map; put << first")
                    .arg(entry.key.left(60));
            }
        }
    }
    return {};
}

} // namespace quorate::procedure::yaml
