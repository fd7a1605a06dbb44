// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Figures.h"

#include "core/domain/ClusterSize.h"

#include <algorithm>
#include <cmath>

namespace quorate {
namespace {

QString amountText(double value, Figure::Unit unit)
{
    constexpr int kDigits = 15;
    constexpr double kThousandths = 1000;
    QString number = QString::number(std::round(value * kThousandths) / kThousandths, 'g', kDigits);
    switch (unit) {
    case Figure::Unit::Bytes: return toBytesText(qint64(value));
    case Figure::Unit::Duration:
        return value < 1 ? QStringLiteral("%1 s").arg(number)
                         : toDurationText(Seconds(qint64(value)));
    case Figure::Unit::Count: break;
    }
    return number;
}

/// Like a map's operator[], but keeps the order of insertion.
template <typename Key, typename Value>
Value& entryFor(std::vector<std::pair<Key, Value>>& entries, const Key& key)
{
    const auto found = std::ranges::find(entries, key, &std::pair<Key, Value>::first);
    return (found != entries.end() ? *found : entries.emplace_back(key, Value())).second;
}

} // namespace

Text figureText(const Figure& figure)
{
    const QString value = amountText(figure.value, figure.unit);
    return figure.total ? Text::tr("%1 of %2").arg(value, amountText(*figure.total, figure.unit))
                        : Text(value);
}

std::vector<FigureLine> figureLines(const ClusterSnapshot& snapshot)
{
    using NodesByValue = std::vector<std::pair<Text, QStringList>>;
    std::vector<std::pair<QString, NodesByValue>> byTitle;
    for (const NodeRecord& record : snapshot.nodes) {
        if (!record.isReachable()) {
            continue;
        }
        for (const Figure& figure : record.last->self.figures) {
            entryFor(entryFor(byTitle, figure.title), figureText(figure))
                .append(record.name.isEmpty() ? record.id.value : record.name);
        }
    }
    std::vector<FigureLine> lines;
    for (const auto& [title, values] : byTitle) {
        TextList parts;
        for (const auto& [value, nodes] : values) {
            parts.append(nodes.size() > 1 && nodes.size() == std::ssize(snapshot.nodes)
                             ? Text::tr("%1 on each node").arg(value)
                             : Text::tr("%1 on %2").arg(value, nodeSequence(nodes)));
        }
        lines.push_back({Text::fromData(title), Text::join(parts, " · ")});
    }
    return lines;
}

QString toString(Figure::Unit unit)
{
    switch (unit) {
    case Figure::Unit::Bytes: return QStringLiteral("bytes");
    case Figure::Unit::Duration: return QStringLiteral("seconds");
    case Figure::Unit::Count: break;
    }
    return QStringLiteral("count");
}

} // namespace quorate
