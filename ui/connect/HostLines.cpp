// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/HostLines.h"

namespace quorate::ui {
namespace {

std::pair<Tone, Glyph> markOfHost(const service::HostReport& report)
{
    if (!report.result) {
        return {Tone::Muted, Glyph::Turning};
    }
    if (!*report.result && report.result->error().code != kCannotAsk) {
        return {Tone::Bad, Glyph::Cross};
    }
    if (report.isReady() && (*report.result)->self.conditions.empty()) {
        return {Tone::Ok, Glyph::Check};
    }
    return {Tone::Warn, Glyph::Triangle};
}

} // namespace

std::vector<KeyValueItem> hostLines(const systems::Definition& definition,
                                    const std::vector<service::HostReport>& reports)
{
    std::vector<KeyValueItem> items;
    for (const service::HostReport& report : reports) {
        const auto [tone, glyph] = markOfHost(report);
        items.push_back({report.host.value, service::hostSummary(definition, report).translated(),
                         TextStyle::Body, tone, glyph});
        for (const Text& problem : service::hostProblems(report.findings)) {
            items.push_back({report.host.value, problem.translated(), TextStyle::Body, Tone::Warn,
                             Glyph::Triangle});
        }
    }
    return items;
}

bool hasHostProblems(const service::HostReport& report)
{
    return report.result && (!*report.result || !service::hostProblems(report.findings).isEmpty());
}

} // namespace quorate::ui
