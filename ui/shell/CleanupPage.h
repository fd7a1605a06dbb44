// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "ui/context/UiContext.h"

#include <QWidget>

namespace quorate::ui {

class AttentionList;
class Card;
class EmptyState;

struct CleanupTask {
    ClusterId cluster{};
    RunId run{}; ///< the newest that left it open; empty if a host reports it
    Text title{};
};
/// The open obligations of all known clusters.
[[nodiscard]] std::vector<CleanupTask> cleanupTasks(const UiContext& context);

/// Lists those tasks, each with a link to its run.
class CleanupPage final : public QWidget {
    Q_OBJECT

public:
    CleanupPage(const UiContext& context, QWidget* parent);

Q_SIGNALS:
    void runChosen(const quorate::RunId& id);

private:
    void refresh();

    const UiContext& m_context;
    Card* m_card = nullptr;
    AttentionList* m_list = nullptr;
    EmptyState* m_empty = nullptr;
};

} // namespace quorate::ui
