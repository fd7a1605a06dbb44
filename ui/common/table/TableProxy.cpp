// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/table/TableProxy.h"

#include <algorithm>

namespace quorate::ui {
namespace {

bool isText(const QVariant& value) { return value.typeId() == QMetaType::QString; }

qsizetype digitsFrom(QStringView text, qsizetype from)
{
    qsizetype end = from;
    while (end < text.size() && text[end].isDigit()) {
        ++end;
    }
    return end - from;
}

qsizetype lettersFrom(QStringView text, qsizetype from)
{
    qsizetype end = from;
    while (end < text.size() && !text[end].isDigit()) {
        ++end;
    }
    return end - from;
}

int compareDigits(QStringView one, QStringView other)
{
    while (one.size() > 1 && one.front() == QLatin1Char('0')) {
        one = one.mid(1);
    }
    while (other.size() > 1 && other.front() == QLatin1Char('0')) {
        other = other.mid(1);
    }
    return one.size() != other.size() ? (one.size() < other.size() ? -1 : 1) : one.compare(other);
}

/// Letters by the locale, runs of digits by their value. (QCollator's own numeric mode does nothing
/// in the C locale.)
int compareNaturally(const QCollator& collator, QStringView one, QStringView other)
{
    qsizetype left = 0;
    qsizetype right = 0;
    while (left < one.size() && right < other.size()) {
        const qsizetype leftDigits = digitsFrom(one, left);
        const qsizetype rightDigits = digitsFrom(other, right);
        const bool areNumbers = leftDigits > 0 && rightDigits > 0;
        const qsizetype leftSize =
            areNumbers ? leftDigits : std::max(lettersFrom(one, left), leftDigits);
        const qsizetype rightSize =
            areNumbers ? rightDigits : std::max(lettersFrom(other, right), rightDigits);
        const QStringView leftPart = one.mid(left, leftSize);
        const QStringView rightPart = other.mid(right, rightSize);
        int order = 0;
        if (leftPart != rightPart) { // usually equal, as in "node-"; collating is slow
            order = areNumbers ? compareDigits(leftPart, rightPart)
                               : collator.compare(leftPart, rightPart);
        }
        if (order != 0) {
            return order;
        }
        left += leftSize;
        right += rightSize;
    }
    return int(one.size() - left > 0) - int(other.size() - right > 0);
}

} // namespace

TableProxy::TableProxy(QObject* parent)
    : QSortFilterProxyModel(parent)
{
    setSortRole(SortRole);
    m_collator.setCaseSensitivity(Qt::CaseInsensitive);
}

void TableProxy::setFilterText(const QString& text)
{
    m_filterText = text;
    QStringList words = text.toCaseFolded().split(QLatin1Char(' '), Qt::SkipEmptyParts);
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    beginFilterChange();
    m_words = std::move(words);
    endFilterChange();
#else
    m_words = std::move(words);
    invalidateFilter();
#endif
}

void TableProxy::setSourceModel(QAbstractItemModel* model)
{
    // Connect before the base class does, because it filters immediately on a change.
    if (sourceModel() != nullptr) {
        sourceModel()->disconnect(this);
    }
    const auto forget = [this] { m_texts.clear(); };
    forget();
    if (model != nullptr) {
        connect(model, &QAbstractItemModel::modelReset, this, forget);
        connect(model, &QAbstractItemModel::layoutChanged, this, forget);
        connect(model, &QAbstractItemModel::rowsInserted, this, forget);
        connect(model, &QAbstractItemModel::rowsRemoved, this, forget);
        connect(model, &QAbstractItemModel::rowsMoved, this, forget);
        connect(model, &QAbstractItemModel::dataChanged, this,
                [this](const QModelIndex& first, const QModelIndex& last) {
                    const auto end = std::min(size_t(last.row()) + 1, m_texts.size());
                    for (auto row = size_t(first.row()); row < end; ++row) {
                        m_texts[row].clear();
                    }
                });
    }
    QSortFilterProxyModel::setSourceModel(model);
}

const QString& TableProxy::textOf(int row) const
{
    const QAbstractItemModel* source = sourceModel();
    m_texts.resize(size_t(source->rowCount()));
    QString& text = m_texts[size_t(row)];
    if (text.isEmpty()) {
        QStringList parts;
        for (int column = 0; column < source->columnCount(); ++column) {
            parts.append(source->index(row, column).data(Qt::DisplayRole).toString());
        }
        text = parts.join(QLatin1Char('\n')).toCaseFolded(); // no filter word has a newline
    }
    return text;
}

bool TableProxy::lessThan(const QModelIndex& left, const QModelIndex& right) const
{
    const QVariant one = left.data(SortRole);
    const QVariant other = right.data(SortRole);
    if (isText(one) && isText(other)) {
        const int order = compareNaturally(m_collator, one.toString(), other.toString());
        if (order != 0) {
            return order < 0;
        }
    } else {
        const QPartialOrdering order = QVariant::compare(one, other);
        if (order == QPartialOrdering::Less) {
            return true;
        }
        if (order == QPartialOrdering::Greater) {
            return false;
        }
        if (one.isValid() != other.isValid()) {
            return other.isValid(); // unknown values sort first
        }
    }
    return left.data(IdRole).toString() < right.data(IdRole).toString();
}

bool TableProxy::filterAcceptsRow(int row, const QModelIndex&) const
{
    return m_words.isEmpty()
           || std::ranges::all_of(
               m_words, [&text = textOf(row)](const QString& word) { return text.contains(word); });
}

} // namespace quorate::ui
