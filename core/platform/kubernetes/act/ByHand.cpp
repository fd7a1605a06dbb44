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

QString ByHandWatch::request() const
{
    return m_isReboot ? Text::tr("Reboot %1 yourself now (its console, IPMI, ssh). Quorate "
                                       "is watching: waiting for it to go down")
                            .arg(m_node)
                      : Text::tr("Shut %1 down yourself now (its console, IPMI, ssh). "
                                       "Quorate is watching: waiting for it to go down")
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
        m_text = Text::tr("No API server can tell how %1 is: waiting for one that can")
                     .arg(m_node);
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
            m_text =
                seen.own == Own::Silent
                    ? Text::tr(
                          "The API server of %1 is not answering; its kubelet is not overdue yet")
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

QString ByHandWatch::whyGone(const NodeGlimpse& seen) const
{
    if (!seen.node) {
        return Text::tr("the cluster does not list it any more");
    }
    return seen.own == Own::None
               ? Text::tr("its kubelet is silent")
               : Text::tr("its API server does not answer, its kubelet is silent");
}

void ByHandWatch::noteGone(const NodeGlimpse& seen, TimePoint now)
{
    if (!m_isReboot) {
        end(Text::tr("%1 is off: %2").arg(m_node, whyGone(seen)));
        return;
    }
    m_since = m_gone ? m_since : now;
    m_gone = true;
    m_renewedBefore = m_renewedAt;
    m_goneText =
        Text::tr("%1 is gone (%2): waiting until it is back").arg(m_node, whyGone(seen));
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
        m_text = Text::tr("%1 was restarted: waiting until it is Ready").arg(m_node);
    } else if (seen.own == Own::Silent || seen.own == Own::Ill) {
        m_text = Text::tr("%1 is up: waiting until its API server is ready").arg(m_node);
    } else if (isOther) {
        end(Text::tr("%1 was restarted and is Ready").arg(m_node));
    } else if (seen.bootIdShared || bootId.isEmpty() || m_bootId.isEmpty()) {
        end(Text::tr("%1 was gone and is Ready again (its boot id is inconclusive)")
                .arg(m_node));
    } else {
        m_needsBootIds = true;
        m_text = Text::tr("%1 is back with the same boot id: it lost contact but did not "
                                "restart. Reboot it now, or stop waiting")
                     .arg(m_node);
    }
}

void ByHandWatch::end(const QString& text)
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
        m_gone ? makeError(
            ErrorKind::Timeout, QStringLiteral("not-back"),
            Text::tr("%1 is not back %2 after going down. Last: %3")
                .arg(m_node, toDurationText(limit), m_text),
            Text::tr("Look at its console. Nothing has to be undone; the cluster shows it "
                           "as soon as it is back"))
               : makeError(ErrorKind::Timeout, QStringLiteral("not-gone"),
                           Text::tr("%1 did not go down within %2. Last: %3")
                               .arg(m_node, toDurationText(limit), m_text),
                           Text::tr("Nothing was sent, so there is nothing to undo: start "
                                          "again when you are at the machine"));
    m_text = m_error->message;
}

} // namespace quorate::platform::kubernetes
