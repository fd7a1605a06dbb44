// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"
#include "ui/metering/ImportController.h"

#include <QDialog>

class QComboBox;
class QGridLayout;
class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class NoticeBar;
class TableView;

struct ImportRow {
    int number = 0;
    QStringList cells{};
    bool operator==(const ImportRow&) const = default;
};

/// Lets the user map a table's columns to fields, and previews the first rows.
class ImportDialog final : public QDialog {
    Q_OBJECT

public:
    ImportDialog(const UiContext& context, const metering::Zone& zone, const QString& path,
                 const metering::ReadOptions& options, QWidget* parent);
    [[nodiscard]] ImportController& controller() { return m_controller; }

Q_SIGNALS:
    /// The user confirmed the import with these options.
    void chosen(const metering::ReadOptions& options);

private:
    [[nodiscard]] QWidget* makeColumns();
    void showState();
    void showColumns();
    void showRows();
    void showProblems();

    const UiContext& m_context;
    metering::Zone m_zone;
    ImportController m_controller;
    QGridLayout* m_columns = nullptr;
    std::vector<QComboBox*> m_meanings; ///< one per column
    QComboBox* m_dates = nullptr;
    NoticeBar* m_notice = nullptr;
    QVBoxLayout* m_preview = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<ImportRow>* m_model = nullptr;
    QStringList m_heads; ///< the table's headers
    QPushButton* m_import = nullptr;
};

} // namespace quorate::ui
