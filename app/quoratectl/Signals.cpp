// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Signals.h"

#include "core/os/Os.h"

#include <QPointer>

namespace quorate::ctl {
namespace {

struct SignalListeners {
    QList<QPointer<Signals>> all;
    std::unique_ptr<QObject> catcher;
    bool hasCaught = false;
};

SignalListeners& signalListeners()
{
    static SignalListeners listeners;
    return listeners;
}

void tellSignalListeners(void (Signals::*signal)())
{
    const QList<QPointer<Signals>> listeners = signalListeners().all; // a slot may change the list
    for (const QPointer<Signals>& each : listeners) {
        if (each) {
            Q_EMIT(each.data()->*signal)();
        }
    }
}

} // namespace

Signals::Signals(QObject* parent)
    : QObject(parent)
{
    SignalListeners& listeners = signalListeners();
    if (listeners.all.isEmpty()) {
        listeners.catcher = os::catchInterrupts(&Signals::interrupt);
    }
    listeners.all.prepend(this); // a prompt is dropped before the work that asked reacts
}

Signals::~Signals()
{
    SignalListeners& listeners = signalListeners();
    listeners.all.removeOne(this);
    if (listeners.all.isEmpty()) {
        listeners.catcher.reset();
    }
}

bool Signals::isAlone() const { return signalListeners().all.size() == 1; }

bool Signals::hasCaught() { return signalListeners().hasCaught; }

void Signals::interrupt()
{
    signalListeners().hasCaught = true;
    tellSignalListeners(&Signals::interrupted);
}

void Signals::reportDroppedPrompt() { tellSignalListeners(&Signals::promptDropped); }

} // namespace quorate::ctl
