// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/ProbeRecord.h"

#include "core/base/Json.h"
#include "core/run/SnapshotJson.h"

#include <algorithm>

namespace quorate::run {
namespace {

QJsonObject spanJson(const ProbeSpan& span)
{
    QJsonObject one{{QStringLiteral("from"), toIso(span.from)},
                    {QStringLiteral("until"), toIso(span.until)},
                    {QStringLiteral("served"), span.isServed},
                    {QStringLiteral("source"), span.source.value}};
    if (!span.reason.isEmpty()) {
        one[u"reason"] = span.reason.english();
    }
    return one;
}

} // namespace

void ProbeRecord::add(const ProbeRecord& later)
{
    title = later.title;
    if (!later.noDataReason.isEmpty()) {
        noDataReason = later.noDataReason;
    }
    for (ProbeSpan span : later.spans) {
        // A slow host may report after its successor, and then fills the gaps.
        for (const TimePoint end = span.until; span.from < end; span.from = span.until) {
            const auto next = std::ranges::upper_bound(spans, span.from, {}, &ProbeSpan::until);
            if (next != spans.end() && next->from <= span.from) {
                span.until = next->until;
                continue;
            }
            span.until = next == spans.end() ? end : std::min(end, next->from);
            ProbeSpan* last = next == spans.begin() ? nullptr : &*std::prev(next);
            if (last != nullptr && last->until == span.from && last->isServed == span.isServed
                && last->source == span.source) {
                last->until = span.until;
                last->reason = span.reason.isEmpty() ? last->reason : span.reason;
            } else {
                spans.insert(next, span);
            }
        }
    }
}

Millis ProbeRecord::longestInterruption(TimePoint since) const
{
    Millis longest{0};
    Millis current{0};
    for (const ProbeSpan& span : spans) {
        current = span.isServed || span.until <= since
                      ? Millis(0)
                      : current + (span.until - std::max(span.from, since));
        longest = std::max(longest, current);
    }
    return longest;
}

QJsonObject toJson(const ProbeRecord& record)
{
    QJsonArray spans;
    for (const ProbeSpan& span : record.spans) {
        QJsonObject one = spanJson(span);
        if (!span.reason.isEmpty()) {
            putText(one, "reason", span.reason);
        }
        spans.append(one);
    }
    QJsonObject object{{QStringLiteral("spans"), spans}};
    putText(object, "title", record.title);
    if (!record.noDataReason.isEmpty()) {
        putText(object, "noDataReason", record.noDataReason);
    }
    return object;
}

QJsonArray publicSpans(const ProbeRecord& record)
{
    QJsonArray spans;
    for (const ProbeSpan& span : record.spans) {
        spans.append(spanJson(span));
    }
    return spans;
}

ProbeRecord probeRecordFrom(const QJsonObject& object)
{
    JsonReader in(object);
    ProbeRecord record{.title = textIn(in, "title"), .noDataReason = textIn(in, "noDataReason")};
    for (JsonReader& span : in.objects("spans")) {
        record.spans.push_back({span.time("from"), span.time("until"), span.boolean("served"),
                                NodeId{span.string("source")}, textIn(span, "reason")});
    }
    return record;
}

} // namespace quorate::run
