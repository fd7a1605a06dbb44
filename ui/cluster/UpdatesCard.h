// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/UpdateRows.h"
#include "ui/cluster/WorkLink.h"

#include <QWidget>

class QCheckBox;

namespace quorate::ui {

class TableView;
class TextLabel;
class Theme;

/// A table of updates, with the advisories of the selected one. It is hidden while there are none.
class UpdatesCard final : public QWidget {
    Q_OBJECT

public:
    UpdatesCard(const Theme& theme, const QString& title, QWidget* parent);
    void setRows(UpdateRows rows);
    void setRowsMax(int rows); ///< then it scrolls
    [[nodiscard]] TableView& table() { return *m_table; }
    /// Each once, without its architecture.
    [[nodiscard]] QStringList packagesOf(const QStringList& ids) const;

    /// Gives each row a check box. Returns "Security fixes only", for the caller's layout.
    [[nodiscard]] QCheckBox* offerChoice(QWidget* parent);
    [[nodiscard]] const PackageChoice& choice() const { return m_choice; }
    void setChoice(const PackageChoice& choice);

Q_SIGNALS:
    void choiceChanged();

private:
    void showRows();
    void showAdvisories();
    void tickRows(const QStringList& ids, bool isOn);

    TableView* m_table = nullptr;
    SnapshotTableModel<UpdateRow>* m_model = nullptr;
    TextLabel* m_advisories = nullptr;
    QCheckBox* m_securityOnly = nullptr; ///< null: there is no choice
    UpdateRows m_rows;
    PackageChoice m_choice;
    int m_rowsMax = 10;
};

/// Whether a patch with this choice installs the package's update.
[[nodiscard]] bool isChosen(const PackageChoice& choice, const QString& package,
                            const product::Fixes& fixes);

} // namespace quorate::ui
