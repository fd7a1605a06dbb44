// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/ReportText.h"

#include <algorithm>

namespace quorate::report::detail {
namespace {

constexpr double kWidth = 720;
constexpr double kHeight = 170;
constexpr double kLeft = 34;
constexpr double kRight = 12;
constexpr double kTop = 14;
constexpr double kBottom = 30;

/// Maps time and voter count to chart coordinates.
struct Scale {
    TimePoint from;
    Millis span{1};
    int votersMax = 1;

    [[nodiscard]] double x(TimePoint at) const
    {
        const double part = double((at - from).count()) / double(span.count());
        return kLeft + std::clamp(part, 0.0, 1.0) * (kWidth - kLeft - kRight);
    }
    [[nodiscard]] double y(int voters) const
    {
        return kHeight - kBottom - (kHeight - kTop - kBottom) * voters / votersMax;
    }
};

QString number(double value) { return QString::number(value, 'f', 1); }

Scale scaleOf(const run::RunView& view, TimePoint now)
{
    Scale scale{.from = view.startedAt.value_or(view.votersSeen.front().at)};
    scale.from = std::min(scale.from, view.votersSeen.front().at);
    const TimePoint until = std::max(view.endedAt.value_or(now), view.votersSeen.back().at);
    scale.span = std::max(Millis(1), until - scale.from);
    scale.votersMax = std::max(1, view.majority);
    for (const run::VotersPoint& point : view.votersSeen) {
        scale.votersMax = std::max({scale.votersMax, point.ready, point.voters});
    }
    return scale;
}

/// A step line: horizontal to the next point, then one V command per change. It is interrupted
/// where the count was unknown.
QString stepPath(const run::RunView& view, const Scale& scale)
{
    QString path;
    const run::VotersPoint* before = nullptr; // the previous point on the line
    for (const run::VotersPoint& point : view.votersSeen) {
        const QString x = number(scale.x(point.at));
        const QString y = number(scale.y(point.ready));
        if (before == nullptr && point.known) {
            path += QStringLiteral("%1M%2 %3").arg(QLatin1String(path.isEmpty() ? "" : " "), x, y);
        } else if (before != nullptr && !point.known) {
            path += QStringLiteral(" H%1").arg(x);
        } else if (before != nullptr && before->ready != point.ready) {
            path += QStringLiteral(" H%1 V%2").arg(x, y);
        }
        before = point.known ? &point : nullptr;
    }
    return before == nullptr ? path : path + QStringLiteral(" H%1").arg(number(kWidth - kRight));
}

QString wordsOf(const run::RunView& view)
{
    const run::VotersPoint* lowest = lowestKnown(view);
    QString seen = QStringLiteral("unknown");
    if (lowest != nullptr) {
        seen = QStringLiteral("at least %1 of %2").arg(lowest->ready).arg(lowest->voters);
        if (!std::ranges::all_of(view.votersSeen, &run::VotersPoint::known)) {
            seen += QStringLiteral(" (excluding periods without data)");
        }
        if (!view.lineage.previous.isEmpty()) {
            seen += QStringLiteral(" since the take-over");
        }
    }
    return (countsVoters(view.cluster.rules)
                ? QStringLiteral("Ready voters during the run: %1. Quorum needs %2")
                : QStringLiteral(
                    "Ready nodes during the run: %1. The availability rules need at least %2"))
        .arg(seen)
        .arg(view.majority);
}

QString label(double x, double y, const QString& anchor, const QString& text)
{
    return QStringLiteral("<text x=\"%1\" y=\"%2\" text-anchor=\"%3\">%4</text>")
        .arg(number(x), number(y), anchor, escaped(text));
}

} // namespace

const run::VotersPoint* lowestKnown(const run::RunView& view)
{
    const run::VotersPoint* lowest = nullptr;
    for (const run::VotersPoint& point : view.votersSeen) {
        if (point.known && (lowest == nullptr || point.ready < lowest->ready)) {
            lowest = &point;
        }
    }
    return lowest;
}

doc::Block votersChart(run::RunView view, TimePoint now)
{
    view.votersSeen = run::votersWithGaps(view);
    const bool hasVoters = countsVoters(view.cluster.rules);
    if (view.votersSeen.empty()) {
        return doc::Paragraph{hasVoters ? u"The voters were not observed."_s
                                        : u"The nodes were not observed."_s};
    }
    constexpr double kEnd = kWidth - kRight;
    constexpr int kGridLinesMax = 8;
    const Scale scale = scaleOf(view, now);
    const double needed = scale.y(view.majority);
    doc::Figure out{wordsOf(view) + u'.', kHeight};
    out.labels = {{{kEnd, needed + 12}, hasVoters ? u"quorum"_s : u"minimum"_s, true},
                  {{kLeft, kHeight - 10}, timeText(scale.from)},
                  {{kEnd, kHeight - 10}, timeText(scale.from + scale.span), true}};
    for (int voters = scale.votersMax; voters >= 0; voters -= 1 + scale.votersMax / kGridLinesMax) {
        const double y = scale.y(voters);
        out.strokes.push_back({{{kLeft, y}, {kEnd, y}}, doc::kGridPen});
        out.labels.push_back({{kLeft - 8, y + 4}, QString::number(voters), true});
    }
    out.strokes.push_back({{{kLeft, needed}, {kEnd, needed}}, {doc::kBad, 1, true}});
    const std::vector<run::VotersPoint>& seen = view.votersSeen;
    for (std::size_t at = 0; at < seen.size(); ++at) {
        if (!seen[at].known) {
            continue;
        }
        if (at == 0 || !seen[at - 1].known) {
            out.strokes.push_back({{}, {doc::kGood, 2}});
        }
        for (const double x :
             {scale.x(seen[at].at), at + 1 < seen.size() ? scale.x(seen[at + 1].at) : kEnd}) {
            out.strokes.back().points.emplace_back(x, scale.y(seen[at].ready));
        }
    }
    return out;
}

QString votersFigure(const run::RunView& view, TimePoint now, const QString& caption,
                     const QString& majorityLabel)
{
    const Scale scale = scaleOf(view, now);
    QString svg = QStringLiteral("<svg viewBox=\"0 0 %1 %2\" role=\"img\" aria-label=\"%3\">")
                      .arg(number(kWidth), number(kHeight), escaped(caption));
    for (int voters = 0; voters <= scale.votersMax; ++voters) {
        svg += QStringLiteral("<line class=\"grid\" x1=\"%1\" x2=\"%2\" y1=\"%3\" y2=\"%3\"/>")
                   .arg(number(kLeft), number(kWidth - kRight), number(scale.y(voters)));
        svg +=
            label(kLeft - 8, scale.y(voters) + 4, QStringLiteral("end"), QString::number(voters));
    }
    svg += QStringLiteral("<line class=\"majority\" x1=\"%1\" x2=\"%2\" y1=\"%3\" y2=\"%3\"/>")
               .arg(number(kLeft), number(kWidth - kRight), number(scale.y(view.majority)));
    svg += label(kWidth - kRight, scale.y(view.majority) - 4, QStringLiteral("end"), majorityLabel);
    svg += QStringLiteral("<path class=\"ready\" d=\"%1\"/>").arg(stepPath(view, scale));
    svg += label(kLeft, kHeight - 10, QStringLiteral("start"), timeText(scale.from));
    svg += label(kWidth - kRight, kHeight - 10, QStringLiteral("end"),
                 timeText(scale.from + scale.span));
    return svg + QStringLiteral("</svg><p>%1.</p>").arg(escaped(caption));
}

} // namespace quorate::report::detail
