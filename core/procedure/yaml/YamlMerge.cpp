// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/YamlMerge.h"

#include <algorithm>
#include <map>

namespace quorate::procedure::yaml {
namespace {

QString idOfItem(const Node& item)
{
    const Node* id = item.find(QStringLiteral("id"));
    return id != nullptr ? id->text : QString();
}

} // namespace

Node overlaid(Node base, const Node& over)
{
    const bool hasIds = !base.items.empty() && !idOfItem(base.items.front()).isEmpty();
    if (base.kind != over.kind || (base.kind != Kind::Map && !hasIds)) {
        return over;
    }
    for (const Entry& entry : over.entries) {
        const auto known = std::ranges::find(base.entries, entry.key, &Entry::key);
        if (known == base.entries.end()) {
            base.entries.push_back(entry);
        } else if (entry.value.kind == Kind::Null) {
            base.entries.erase(known);
        } else {
            *known = {entry.key, entry.line, entry.column, overlaid(known->value, entry.value)};
        }
    }
    const auto baseCount = std::ssize(base.items); // duplicates within `over` stay, to be reported
    for (const Node& item : over.items) {
        const auto end = base.items.begin() + baseCount;
        const auto known = std::ranges::find(base.items.begin(), end, idOfItem(item), idOfItem);
        if (known == end) {
            base.items.push_back(item);
        } else {
            *known = overlaid(*known, item);
        }
    }
    base.line = over.line;
    base.column = over.column;
    return base;
}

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
