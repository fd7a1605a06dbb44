// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "ui/context/UiContext.h"

#include <QMenu>

namespace quorate::ui {

/// Starts new practice clusters, and switches the power and the faults of their nodes.
class PracticeMenu final : public QMenu {
    Q_OBJECT

public:
    PracticeMenu(const UiContext& context, QWidget* parent);
    [[nodiscard]] static bool isOffered(const UiContext& context);
    void startNew();
    [[nodiscard]] bool isBusy() const { return !m_busyWith.isEmpty(); }

Q_SIGNALS:
    void busyWith(const QString& what);         ///< a sentence; empty when done
    void started(const QString& clusterFile);   ///< a new cluster, not yet connected
    void changed(const quorate::ClusterId& id); ///< its nodes were started or stopped
    void membersChosen(const quorate::ClusterId& id);

private:
    void fill();
    void addNode(const ClusterId& id, const QString& folder, const QString& node);
    /// `id` is empty for a new cluster.
    void run(const ClusterId& id, const QString& folder, const QStringList& arguments,
             const QString& what);
    void startSystem(const QString& system);
    [[nodiscard]] QString newFolder(const QString& system) const;

    const UiContext& m_context;
    QString m_busyWith;
};

} // namespace quorate::ui
