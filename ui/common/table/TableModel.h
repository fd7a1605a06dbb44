// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QAbstractTableModel>
#include <QHash>

#include <vector>

namespace quorate::ui {

/// Roles for cell data other than text. All return raw values, so sorting never depends on wording.
enum TableRole {
    SortRole = Qt::UserRole + 1,
    ToneRole,          ///< int of Tone
    GlyphRole,         ///< int of Glyph, before the text
    IdRole,            ///< the row's id, the same in every column
    AgeRole,           ///< milliseconds, where the column shows an age
    StyleRole,         ///< int of TextStyle
    NumericRole,       ///< true: right aligned, tabular figures
    TrailingGlyphRole, ///< int of Glyph, after the text (leader's star)
    TickRole,          ///< int of Tick
};

/// A check box before a cell's text. A locked one is off, and cannot be ticked.
enum class Tick : std::uint8_t { None, Off, On, Locked };

struct ColumnInfo {
    QString id{}; ///< stable: names the column in the remembered layout and in CSV
    QString title{};
    bool numeric = false;
    TextStyle style = TextStyle::Body;
    bool shownAtFirst = true;
    bool stretch = false; ///< takes the room that is left
    QString toolTip{};    ///< for the header
    /// Above 0: hidden while the table is too narrow for all columns, the highest number first.
    int spare = 0;
    bool isOptional = false; ///< hidden while no row fills it
};

/// The half of SnapshotTableModel that does not depend on the row's type: columns, roles, and the
/// diff.
class TableModel : public QAbstractTableModel {
    Q_OBJECT

public:
    explicit TableModel(std::vector<ColumnInfo> columns, QObject* parent = nullptr);

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index,
                                int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

    [[nodiscard]] const std::vector<ColumnInfo>& columns() const { return m_columns; }
    void renameColumn(const QString& id, const QString& title);
    [[nodiscard]] int columnOf(const QString& columnId) const; ///< −1: none
    [[nodiscard]] int rowOf(const QString& id) const;          ///< −1: none
    [[nodiscard]] const QString& idAt(int row) const { return m_ids[size_t(row)]; }

protected:
    /// Maximum number of steps to signal individually. Above this, one layout change is cheaper for
    /// views and proxies.
    static constexpr int kSingleStepsMax = 32;

    /// Up to this many changed rows are signalled cell by cell. A view repaints a single changed
    /// cell on its own, but repaints completely for any larger range.
    static constexpr int kCellwiseRowsMax = 8;

    /// Makes the rows match `newIds` using the hooks below: removes, updates, moves, then inserts.
    void applyIds(std::vector<QString> newIds);

    virtual QVariant cell(int row, int column, int role) const = 0;
    [[nodiscard]] virtual bool isDifferent(int row, int incoming) const = 0;
    /// Columns where row `incoming` of the new snapshot displays or sorts differently from `row`.
    [[nodiscard]] virtual std::vector<int> changedColumns(int row, int incoming) const = 0;
    virtual void updateRow(int row,
                           int incoming) = 0; ///< replaces `row` with the new snapshot's `incoming`
    virtual void eraseRows(int first, int count) = 0;
    virtual void insertIncoming(int row, const std::vector<int>& incoming) = 0;
    virtual void moveRow(int from, int to) = 0;                 ///< `to` is the index after removal
    virtual void permuteRows(const std::vector<int>& from) = 0; ///< new row i is old row from[i]

private:
    using Positions = QHash<QString, int>;
    void removeMissing(const Positions& wanted);
    void updateKept(const std::vector<int>& incoming); ///< one index per row, in row order
    void updateCells(int row, int incoming);
    void reorderKept(std::vector<int> targets);
    [[nodiscard]] std::vector<int> placesOf(const Positions& wanted) const;
    void insertNew(const std::vector<QString>& newIds);
    void removeRange(int first, int count);
    void permute(const std::vector<int>& from);

    std::vector<ColumnInfo> m_columns;
    std::vector<QString> m_ids;
};

} // namespace quorate::ui
