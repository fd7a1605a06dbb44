// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"
#include "ui/metering/MeteringController.h"

#include <QWidget>

class QMenu;
class QPushButton;

namespace quorate::ui {

/// Where usage is stored: the shared database, if one was chosen, or a file in UiContext::home.
[[nodiscard]] QString usagePlace(const UiContext& context);

/// The bar of the metering pane: time, pool and filters; saved reports, privacy and exports.
class UsageBar final : public QWidget {
    Q_OBJECT

public:
    /// `context` and `controller` must outlive this widget.
    UsageBar(const UiContext& context, MeteringController& controller, QWidget* parent);

Q_SIGNALS:
    void importWanted();
    void placeChanged();
    void answered(const QString& sentence); ///< what another pool size would have meant

private:
    void refresh();
    void fillRangeMenu(QMenu* menu);
    void fillZoneMenu(QMenu* menu);
    void setZone(const QString& name); ///< empty: this computer's
    void fillPoolMenu(QMenu* menu);
    void fillFilterMenu(QMenu* menu);
    void fillReportMenu(QMenu* menu);
    void fillPeopleMenu(QMenu* menu);
    void fillCsvMenu(QMenu* menu);
    void setRange(const report::UsageQuestion& range);
    void setNameless(bool isNameless);
    void askDates();
    void askKeptDays(int days);
    void askWhatIf();
    void askSaveReport();
    void askDatabase();
    void askExport(std::optional<report::UsageTable> table);

    const UiContext& m_context;
    MeteringController* m_controller;
    QPushButton* m_range = nullptr;
    QPushButton* m_zone = nullptr;
    QPushButton* m_poolChoice = nullptr;
    QPushButton* m_more = nullptr;
    std::vector<QWidget*> m_needData;
};

} // namespace quorate::ui
