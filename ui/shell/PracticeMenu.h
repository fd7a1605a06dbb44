// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "ui/context/UiContext.h"

#include <QMenu>

namespace quorate::ui {

class PracticeStart;

/// Starts new practice clusters, and starts and stops the nodes of those that are known.
class PracticeMenu final : public QMenu {
    Q_OBJECT

public:
    PracticeMenu(const UiContext& context, QWidget* parent);
    void startNew();
    [[nodiscard]] bool isBusy() const { return !m_busyWith.isEmpty(); }

Q_SIGNALS:
    void busyWith(const QString& what);         ///< a sentence; empty when done
    void started(const QString& clusterFile);   ///< a new cluster, not yet connected
    void changed(const quorate::ClusterId& id); ///< its nodes were started or stopped

private:
    void fill();
    void begin(const QString& folder, bool stops, const QString& what);
    void onEnded(const Result<QString>& clusterFile);
    [[nodiscard]] QString newFolder() const;

    const UiContext& m_context;
    PracticeStart* m_program = nullptr;
    QString m_busyWith;
    ClusterId m_order; ///< the cluster being started or stopped; empty for a new one
};

} // namespace quorate::ui
