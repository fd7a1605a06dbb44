// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/ProbeRecord.h"

#include "core/base/Json.h"
#include "core/run/SnapshotJson.h"

#include <QJsonArray>

namespace quorate::run {

void ProbeRecord::add(const ProbeRecord& later)
{
    title = later.title;
    for (ProbeSpan span : later.spans) {
        ProbeSpan* last = spans.empty() ? nullptr : &spans.back();
        span.from = last == nullptr ? span.from : std::max(span.from, last->until);
        if (span.until <= span.from) {
            continue;
        }
        if (last != nullptr && last->until == span.from && last->isServed == span.isServed
            && last->source == span.source) {
            last->until = span.until;
        } else {
            spans.push_back(span);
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
        spans.append(QJsonObject{{QStringLiteral("from"), toIso(span.from)},
                                 {QStringLiteral("until"), toIso(span.until)},
                                 {QStringLiteral("served"), span.isServed},
                                 {QStringLiteral("source"), span.source.value}});
    }
    QJsonObject object{{QStringLiteral("spans"), spans}};
    putText(object, "title", record.title);
    return object;
}

ProbeRecord probeRecordFrom(const QJsonObject& object)
{
    JsonReader in(object);
    ProbeRecord record{.title = textIn(in, "title")};
    for (JsonReader& span : in.objects("spans")) {
        record.spans.push_back({span.time("from"), span.time("until"), span.boolean("served"),
                                NodeId{span.string("source")}});
    }
    return record;
}

} // namespace quorate::run
