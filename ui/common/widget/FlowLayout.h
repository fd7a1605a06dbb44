// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLayout>
#include <QList>

namespace quorate::ui {

/// Lays out buttons in a row and wraps when out of space, so none is clipped or unreachable.
class FlowLayout final : public QLayout {
public:
    explicit FlowLayout(int spacing, QWidget* parent = nullptr);
    ~FlowLayout() override;
    void addItem(QLayoutItem* item) override { m_items.append(item); }
    void addStretch(); ///< pushes the following items to the far end of the row
    [[nodiscard]] int count() const override { return static_cast<int>(m_items.size()); }
    [[nodiscard]] QLayoutItem* itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem* takeAt(int index) override;
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override; ///< all in one row
    [[nodiscard]] QSize minimumSize() const override;
    [[nodiscard]] Qt::Orientations expandingDirections() const override { return {}; }
    void setGeometry(const QRect& rect) override;

private:
    struct Row {
        qsizetype end = 0; ///< one past the row's last item
        QSize size{0, 0};  // a default QSize would count as -1
    };
    [[nodiscard]] Row rowFrom(qsizetype first, int width) const;
    void placeRow(qsizetype first, const Row& row, const QRect& rect) const;

    QList<QLayoutItem*> m_items;
};

/// Empties any layout. Its widgets are deleted later, because one may be handling a click.
void discardWidgets(QLayout& layout);

} // namespace quorate::ui
