// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Metering.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"
#include "ui/metering/MeteringController.h"

namespace quorate::ui {

class Card;
class EmptyState;
class NoticeBar;
class PageStack;
class PeakChart;
class ScopeLabel;
class TextLabel;
class UsageTabs;
class WeekMap;

/// Who uses what, how much of it at once, and when it will not be enough. One bar chooses the time,
/// the pool and more; everything below answers it.
class MeteringPane final : public Pane {
    Q_OBJECT

public:
    MeteringPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    [[nodiscard]] bool isInUse() const override
    {
        return m_controller->state() == MeteringController::State::Loading;
    }
    [[nodiscard]] MeteringController& controller() { return *m_controller; }

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    [[nodiscard]] QWidget* makeBar();
    [[nodiscard]] QWidget* makeCharts();
    [[nodiscard]] QWidget* makeTables();
    void fillEmpty(); ///< the button of the page without data
    Reading<QString>& newsOf(const ClusterId& id);
    void showState();
    void showBoard();
    void showLive();
    void showScope();
    void askImport();
    void askDateOrder(const Error& why);
    void askColumns();

    const UiContext m_context;
    MeteringController* m_controller = nullptr;
    bool m_isLoaded = false;
    QString m_importPath;                               ///< of the last import
    metering::ReadOptions m_importOptions;              ///< what was answered for it
    Reading<std::vector<platform::LiveSession>> m_live; ///< what the cluster itself lists
    /// Take in what has happened on each cluster; their value is the next cursor.
    std::map<ClusterId, Reading<QString>> m_news;
    ScopeLabel* m_scope = nullptr;
    PageStack* m_pages = nullptr; ///< nothing yet, or the board
    EmptyState* m_empty = nullptr;
    NoticeBar* m_outcome = nullptr; ///< of an import, or an error
    NoticeBar* m_headline = nullptr;
    TextLabel* m_deleted = nullptr; ///< since when there are only sums
    Card* m_chartCard = nullptr;
    PeakChart* m_chart = nullptr;
    WeekMap* m_week = nullptr;
    TextLabel* m_busiest = nullptr;
    UsageTabs* m_tabs = nullptr;
};

} // namespace quorate::ui
