// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/RolloutDemo.h"

#include "core/base/Clock.h"
#include "ui/cluster/RolloutLinks.h"
#include "ui/common/widget/Lists.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPushButton>

namespace quorate::app {
namespace {

/// By then a wave's first run is under way.
constexpr Millis kWavePictureDelay = Seconds(20);

} // namespace

RolloutDemo::RolloutDemo(ui::MainWindow& window, service::Services& services, Ports ports)
    : m_window(window)
    , m_services(services)
    , m_ports(std::move(ports))
{}

service::RolloutPtr RolloutDemo::advance()
{
    if (!m_hasOpenedPlan) {
        openPlan();
        return nullptr;
    }
    if (!m_rollout) {
        start();
        return nullptr;
    }
    const service::RolloutPtr rollout = m_services.rollouts().find(*m_rollout).value_or(nullptr);
    return rollout && follow(*rollout) ? rollout : nullptr;
}

/// Overview suggests it once the clusters have answered.
void RolloutDemo::openPlan()
{
    m_window.showPane(u"overviewPane"_s);
    for (ui::AttentionList* list : m_window.findChildren<ui::AttentionList*>(u"attentionList"_s)) {
        const auto suggestion =
            std::ranges::find_if(list->items(), [](const ui::AttentionItem& item) {
                return item.id.startsWith(ui::kRolloutPlanLink);
            });
        if (suggestion != list->items().end()) {
            m_hasOpenedPlan = true;
            const QString link = suggestion->id; // the list may change while it is followed
            Q_EMIT list->actionChosen(link);
            return;
        }
    }
}

void RolloutDemo::start()
{
    if (const auto started = m_services.rollouts().unfinished(); !started.empty()) {
        m_rollout = started.front()->id;
        return;
    }
    auto* word = m_window.findChild<QLineEdit*>(u"rolloutConsentEdit"_s);
    const auto* button = m_window.findChild<QPushButton*>(u"startRolloutButton"_s);
    if (word == nullptr || button == nullptr || !word->isEnabled()) {
        return;
    }
    if (button->isEnabled()) {
        m_ports.picture(u"rollout-plan"_s);
        m_ports.press(button->objectName());
        return;
    }
    for (QCheckBox* box : m_window.findChildren<QCheckBox*>(QRegularExpression(u"^accept-"_s))) {
        box->setChecked(true);
    }
    word->setText(u"production"_s);
}

bool RolloutDemo::follow(const rollout::Rollout& rollout)
{
    using enum rollout::Rollout::Phase;
    const TimePoint now = m_services.clock().now();
    if (const Text verdict = rollout::verdictOf(rollout, {}, now).head; verdict != m_verdict) {
        m_verdict = verdict;
        m_verdictSince = now;
        m_isPictured = false;
        m_ports.say(verdict);
        return false; // the page shows it a moment later
    }
    const bool goesOnByItself = !ui::waitsForPerson(rollout) && !rollout::hasEnded(rollout);
    if (goesOnByItself && now - m_verdictSince < kWavePictureDelay) {
        return false;
    }
    if (!std::exchange(m_isPictured, true)) {
        m_ports.picture(u"rollout-"_s
                        + rollout::phaseText(rollout).english().toLower().replace(u' ', u'-'));
    }
    if (rollout.phase == AwaitingApproval) {
        m_ports.press(u"approveRolloutButton"_s);
        return false;
    }
    return !goesOnByItself;
}

} // namespace quorate::app
