// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/PaneStack.h"

namespace quorate::ui {

class RunPage;
class TextLabel;

/// Shows a run whose cluster has been removed, and so has no Upgrade tab.
class RemovedRunPane final : public Pane {
    Q_OBJECT

public:
    [[nodiscard]] static PaneStack::Entry entry(const UiContext& context);

    RemovedRunPane(const UiContext& context, QWidget* parent);
    void showRun(const RunId& id);

protected:
    void refresh() override;

private:
    const UiContext& m_context;
    TextLabel* m_cluster;
    RunPage* m_run;
};

} // namespace quorate::ui
