// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/ByHand.h"

namespace quorate::platform::kubernetes {
namespace {

using Own = NodeGlimpse::Own;

bool isMissed(const NodeObject& node) { return node.kubelet() == Kubelet::Silent; }

bool isReady(const NodeObject& node) { return node.kubelet() == Kubelet::Ready; }

} // namespace

ByHandWatch::ByHandWatch(QString node, bool isReboot, QString bootId, ByHandTimes times,
                         TimePoint now)
    : m_node(std::move(node))
    , m_isReboot(isReboot)
    , m_bootId(std::move(bootId))
    , m_times(times)
    , m_since(now)
    , m_heardAt(now)
    , m_text(request())
{}

Text ByHandWatch::request() const
{
    return m_isReboot ? Text::tr("Reboot %1 manually now (console, IPMI or SSH). Quorate is "
                                 "waiting for it to go down")
                            .arg(m_node)
                      : Text::tr("Shut down %1 manually now (console, IPMI or SSH). Quorate is "
                                 "waiting for it to go down")
                            .arg(m_node);
}

double ByHandWatch::progress() const
{
    if (m_state == OperationStatus::State::Succeeded) {
        return 1;
    }
    return m_gone ? 0.5 : 0; // halfway: gone but not back yet
}

void ByHandWatch::look(const NodeGlimpse& seen, TimePoint now)
{
    if (m_state != OperationStatus::State::Running) {
        return;
    }
    m_needsBootIds = false;
    if (!seen.told) {
        m_heardAt = now;
        m_text = Text::tr("Waiting for an API server that can report the state of %1").arg(m_node);
    } else {
        if (seen.renewedAt && seen.renewedAt != m_renewedAt) {
            m_renewedAt = seen.renewedAt;
            m_heardAt = now;
        }
        if (isGone(seen, now)) {
            noteGone(seen, now);
        } else if (m_gone) {
            m_text = m_goneText;
        } else {
            m_text = seen.own == Own::Silent
                         ? Text::tr("The API server on %1 is not responding, but its kubelet "
                                    "heartbeat is not overdue yet")
                               .arg(m_node)
                         : request();
        }
        if (m_isReboot) {
            lookBack(seen);
        }
    }
    checkLimit(now);
}

bool ByHandWatch::isGone(const NodeGlimpse& seen, TimePoint now) const
{
    const bool isWorker = seen.own == Own::None;
    if (!isWorker && seen.own != Own::Silent) {
        return false;
    }
    if (!seen.node) {
        return true;
    }
    const Millis silence = seen.renewedAt ? now - m_heardAt : Millis(0);
    return isMissed(*seen.node) || silence >= (isWorker ? m_times.graceAfter : m_times.lateAfter);
}

Text ByHandWatch::whyGone(const NodeGlimpse& seen) const
{
    if (!seen.node) {
        return Text::tr("the cluster no longer lists it");
    }
    return seen.own == Own::None
               ? Text::tr("its kubelet has stopped reporting")
               : Text::tr("its API server is not responding and its kubelet has stopped reporting");
}

void ByHandWatch::noteGone(const NodeGlimpse& seen, TimePoint now)
{
    if (!m_isReboot) {
        end(Text::tr("%1 is down: %2").arg(m_node, whyGone(seen)));
        return;
    }
    m_since = m_gone ? m_since : now;
    m_gone = true;
    m_renewedBefore = m_renewedAt;
    m_goneText = Text::tr("%1 is down: %2. Waiting for it to restart").arg(m_node, whyGone(seen));
    m_text = m_goneText;
}

void ByHandWatch::lookBack(const NodeGlimpse& seen)
{
    if (!seen.node) {
        return;
    }
    const QString& bootId = seen.node->bootId;
    const bool isOther = !bootId.isEmpty() && !m_bootId.isEmpty() && bootId != m_bootId;
    const bool wasHeard = m_gone && isReady(*seen.node) && seen.own != Own::Silent
                          && (!seen.renewedAt || seen.renewedAt != m_renewedBefore);
    if (!isOther && !wasHeard) {
        return;
    }
    if (!isReady(*seen.node)) {
        m_text = Text::tr("%1 has restarted. Waiting for it to become Ready").arg(m_node);
    } else if (seen.own == Own::Silent || seen.own == Own::Ill) {
        m_text = Text::tr("%1 is up. Waiting for its API server to become ready").arg(m_node);
    } else if (isOther) {
        end(Text::tr("%1 has restarted and is Ready").arg(m_node));
    } else if (seen.bootIdShared || bootId.isEmpty() || m_bootId.isEmpty()) {
        end(Text::tr("%1 was down and is Ready again. Its boot ID cannot confirm the restart")
                .arg(m_node));
    } else {
        m_needsBootIds = true;
        m_text = Text::tr("%1 has the same boot ID as before, so it lost contact but did not "
                          "restart. Reboot it now, or stop waiting")
                     .arg(m_node);
    }
}

void ByHandWatch::end(const Text& text)
{
    m_state = OperationStatus::State::Succeeded;
    m_text = text;
}

void ByHandWatch::checkLimit(TimePoint now)
{
    const Millis limit = m_gone ? m_times.backLimit : m_times.goneLimit;
    if (m_state != OperationStatus::State::Running || now - m_since <= limit) {
        return;
    }
    m_state = OperationStatus::State::Failed;
    m_error =
        m_gone ? makeError(ErrorKind::Timeout, QStringLiteral("not-back"),
                           Text::tr("%1 did not recover within %2 of going down. Last status: %3")
                               .arg(m_node, toDurationText(limit), m_text),
                           Text::tr("Check the node's console. No cleanup is needed, and the node "
                                    "will reappear as soon as it recovers"))
               : makeError(
                   ErrorKind::Timeout, QStringLiteral("not-gone"),
                   Text::tr("%1 did not go down within %2. Last status: %3")
                       .arg(m_node, toDurationText(limit), m_text),
                   Text::tr("No changes were made. Try again when you have access to the machine"));
    m_text = m_error->message;
}

} // namespace quorate::platform::kubernetes
