// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Progress.h"

#include "app/quoratectl/Output.h"
#include "core/base/Clock.h"

namespace quorate::ctl {
namespace {

constexpr Millis kProgressTick{200};
constexpr Millis kQuietMax{1200}; ///< leaves room below the promised two seconds
/// After this, a log would fill with lines that say the same.
constexpr Millis kShortWait = Seconds(6);
constexpr Millis kLongWaitQuietMax = Seconds(20);

} // namespace

Progress::Progress(bool isSilent)
    : m_isSilent(isSilent)
{
    m_timer.callOnTimeout([this] { tick(); });
}

void Progress::announce(const Text& work)
{
    show(work);
    m_fillsSilence = true;
    if (!m_isSilent && !showTransient(work)) {
        printError(Text::layout("%1…").arg(work));
    }
}

void Progress::show(const Text& work)
{
    m_fillsSilence = false;
    if (m_isSilent || work == std::exchange(m_work, work)) {
        return;
    }
    m_since = SystemClock().now();
    showTransient(work);
    work.isEmpty() ? m_timer.stop() : m_timer.start(kProgressTick);
}

void Progress::tick()
{
    const auto waited = std::chrono::ceil<Seconds>(SystemClock().now() - m_since);
    const Text line = Text::layout("%1 (%2)").arg(m_work, toDurationText(waited));
    const Millis quietMax = waited <= kShortWait ? kQuietMax : kLongWaitQuietMax;
    if (!showTransient(line) && m_fillsSilence && timeSinceOutput() >= quietMax) {
        printError(line);
    }
}

} // namespace quorate::ctl
