// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"

#include <QPointer>
#include <QWidget>

class QLineEdit;

namespace quorate::ui {

class TableView;

/// Asks for what an access data file does not specify: which entry to use, where to keep the
/// maintenance lease, and optional files for its platform.
class AccessPage final : public QWidget {
    Q_OBJECT

public:
    AccessPage(const UiContext& context, QWidget* parent);
    /// Resets the page and selects the first entry.
    void setEntries(const platform::Registration& access, const std::vector<platform::Entry>& list);
    [[nodiscard]] QString entry() const; ///< empty: none is chosen
    [[nodiscard]] QString leaseNamespace() const;
    [[nodiscard]] platform::Given files() const; ///< keyed by option
    [[nodiscard]] bool isComplete() const;

Q_SIGNALS:
    void changed();
    void activated(); ///< Enter or double click on an entry

private:
    QWidget* makeEntries();
    QWidget* makeLease();
    QWidget* makeFiles(const platform::Registration& access);
    void fillLease();

    const UiContext& m_context;
    std::vector<platform::Entry> m_entries;
    SnapshotTableModel<platform::Entry>* m_model = nullptr;
    TableView* m_table = nullptr;
    QWidget* m_leasePart = nullptr;
    QLineEdit* m_lease = nullptr;
    QPointer<QWidget> m_more;         ///< holds the file fields
    std::vector<QLineEdit*> m_fields; ///< each object name is the field's option
};

} // namespace quorate::ui
