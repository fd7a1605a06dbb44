// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/action/Jobs.h"
#include "core/system/Jq.h"

#include <cstdint>

/// Any bytes, as a system definition and as everything that a host can print.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace quorate;
    using namespace platform::described;
    const QByteArray text(reinterpret_cast<const char*>(data), qsizetype(size));
    const auto definition = systems::parseDefinition(text, QStringLiteral("system.yaml"));
    const auto observation =
        observationFrom(systems::losslessJson(text).toObject(), parsePoll(text, "M").facts, {}, {});
    const auto status = jobStatusFrom(text, {});
    if ((definition && definition->rules.empty())
        || (observation && observation->self.state == NodeState::Unrecognised)
        || (status && status->output.size() > kOutputKeptBytes)) {
        __builtin_trap();
    }
    return 0;
}
