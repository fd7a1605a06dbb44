// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Signals.h"

#include "core/os/Os.h"

namespace quorate::ctl {

Signals::Signals(QObject* parent)
    : QObject(parent)
    , m_catcher(os::catchInterrupts([this] { Q_EMIT interrupted(); }))
{}

} // namespace quorate::ctl
