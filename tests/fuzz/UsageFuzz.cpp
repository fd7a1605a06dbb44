// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Merge.h"
#include "core/metering/Settle.h"
#include "tests/fuzz/Require.h"

#include <QBuffer>

#include <cstdint>

/// Any bytes as a file of usage: sessions and troubles, or an error with its cure. Each row is one
/// or the other; no session ends before it begins.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace quorate;
    using namespace quorate::metering;
    using fuzz::require;
    QByteArray bytes(reinterpret_cast<const char*>(data), qsizetype(size));
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::ReadOnly);
    const auto reading = readUsage(buffer, {.zone = Zone(), .dates = DayFirst, .firstDay = 19'000});
    if (!reading) {
        require(reading.error().kind == ErrorKind::Validation && !reading.error().cure.isEmpty());
        return 0;
    }
    qint64 found = 0;
    for (const auto& [day, sessions] : reading->sessions) {
        const auto again = Sessions::fromBytes(day * kDayMs, sessions.toBytes());
        require(again.has_value() && again->size() == sessions.size());
        for (std::size_t at = 0; at < sessions.size(); ++at, ++found) {
            require(sessions.end(at) >= sessions.start(at));
            require(sessions.at(at) == again->at(at));
        }
    }
    for (const auto& [day, denials] : reading->denials) {
        found += qint64(denials.size());
    }
    Days marks;
    for (const auto& [day, own] : reading->marks) {
        marks.emplace(day, mergedMarks(Sessions(own.base()), own));
    }
    for (const auto& [day, sessions] : settled(reading->sessions, marks, reading->names, 0)) {
        for (std::size_t at = 0; at < sessions.size(); ++at) {
            require(sessions.end(at) >= sessions.start(at) && sessions.count(at) > 0);
        }
    }
    require(reading->kind != QLatin1String("table")
            || found + reading->unreadable == reading->rows);
    return 0;
}
