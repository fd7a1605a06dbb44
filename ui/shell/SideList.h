// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QListWidget>

#include <vector>

namespace quorate::ui {

struct SideRow {
    QString id{}; ///< empty: a heading
    QString text{};
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Plain; ///< Plain: the glyph is an icon, and has the colour of the text
    QString caption{};
    Tone captionTone = Tone::Muted;
    QString spoken{}; ///< for screen readers; empty: the text and the caption
    QString toolTip{};
    bool operator==(const SideRow&) const = default;
};

/// A list in the sidebar. The marked row stays selected wherever it moves.
class SideList final : public QListWidget {
    Q_OBJECT

public:
    SideList(const Theme& theme, const QString& name, const QString& spoken, QWidget* parent);
    void setRows(std::vector<SideRow> rows);
    void mark(const QString& id); ///< selects that row, or none, and does not emit `chosen`
    [[nodiscard]] const QString& marked() const { return m_marked; }
    [[nodiscard]] QString firstId() const; ///< empty: there is no such row
    [[nodiscard]] int heightOfRows() const;

Q_SIGNALS:
    void chosen(const QString& id); ///< by mouse or keyboard
    /// For the marked row, which a right click has chosen before.
    void menuRequested(const QPoint& globalPosition);

protected:
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void choose(const QListWidgetItem* item);
    void requestMenuOfCurrent();
    void selectMarked();

    std::vector<SideRow> m_rows;
    QString m_marked;
    bool m_isFilling = false;
};

} // namespace quorate::ui
