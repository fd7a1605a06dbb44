// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/SessionTable.h"

#include "core/metering/report/SessionRows.h"
#include "ui/common/Format.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/StateDelegate.h"
#include "ui/common/table/TableModel.h"
#include "ui/metering/UsageTables.h"
#include "ui/metering/UsageWords.h"

#include <QHeaderView>
#include <QTableView>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

namespace field = metering::field;

enum ColumnAt { Since, User, Machine, Product, PoolName, Host, Lasted, Count };

constexpr int kFields[] = {-1,          field::User, field::Machine, field::Product, field::Pool,
                           field::Host, -1};

} // namespace

void SessionModel::setRows(report::UsageDataPtr data, std::vector<quint32> rows,
                           report::Pseudonyms names, TimePoint now)
{
    beginResetModel();
    m_data = std::move(data);
    m_rows = std::move(rows);
    m_names = std::move(names);
    m_now = now;
    endResetModel();
}

int SessionModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int SessionModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : Count;
}

QString SessionModel::nameAt(int row, int field) const
{
    const metering::Usage& usage = m_data->sessions;
    return usage.names().text(field, usage.sessions().name(field, m_rows[std::size_t(row)]));
}

QString SessionModel::textAt(std::size_t session, int column) const
{
    const metering::Usage& usage = m_data->sessions;
    const qint64 start = usage.sessions().start(session);
    const qint64 end = usage.sessions().end(session);
    if (column == Since) {
        return timeIn(start, m_zone);
    }
    if (column == Lasted) {
        return end == metering::kNever ? tr("In use") : durationText(Millis(end - start));
    }
    const int field = kFields[column];
    if (field == field::Pool) {
        return usage.names().shownPool(
            usage.names().text(field, usage.sessions().name(field, session)));
    }
    const QString name =
        m_names.shown(field, usage.names().text(field, usage.sessions().name(field, session)));
    const quint32 count = usage.sessions().count(session);
    return column == Product && count > 1 ? tr("%1 (%2 licences)").arg(name, numberText(count))
                                          : name;
}

QVariant SessionModel::data(const QModelIndex& index, int role) const
{
    const std::size_t session = m_rows[std::size_t(index.row())];
    const bool isOpen = m_data->sessions.sessions().end(session) == metering::kNever;
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole: return textAt(session, index.column());
    case NumericRole: return index.column() == Since || index.column() == Lasted;
    case StyleRole: return int(index.column() == Machine ? TextStyle::Fixed : TextStyle::Body);
    case ToneRole: return isOpen && index.column() == Lasted ? int(Tone::Accent) : int(Tone::Plain);
    case Qt::ToolTipRole: return textAt(session, index.column());
    default: return {};
    }
}

QVariant SessionModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole) {
        const bool isNumeric = section == Since || section == Lasted;
        return int(Qt::AlignVCenter | (isNumeric ? Qt::AlignTrailing : Qt::AlignLeading));
    }
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    const QStringList titles{tr("Start time"), tr("User"), tr("Machine"), tr("Product"),
                             tr("Pool"),       tr("Host"), tr("Duration")};
    return titles.value(section);
}

SessionTable::SessionTable(const Theme& theme, const Clock& clock, const metering::Zone& zone,
                           QWidget* parent)
    : QWidget(parent)
    , m_clock(clock)
    , m_filter(new FilterBar(theme, this))
    , m_view(new QTableView(this))
    , m_model(new SessionModel(zone, this))
{
    m_filter->setPlaceholder(tr("Filter by user, machine or product"));
    m_view->setObjectName(QStringLiteral("sessionTable"));
    m_view->setAccessibleName(tr("Sessions"));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new StateDelegate(theme, m_view));
    m_view->setShowGrid(false);
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setWordWrap(false);
    m_view->setTabKeyNavigation(false);
    m_view->verticalHeader()->hide();
    m_view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_view->horizontalHeader()->setHighlightSections(false);
    m_view->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_view->horizontalHeader()->setSectionResizeMode(Since, QHeaderView::Fixed);
    const auto style = [this, &theme] {
        m_view->setFont(theme.font(TextStyle::Body));
        m_view->horizontalHeader()->setFont(theme.font(TextStyle::CaptionStrong));
        m_view->horizontalHeader()->setFixedHeight(theme.px(28));
        m_view->horizontalHeader()->resizeSection(Since, theme.px(140));
        m_view->setMinimumHeight(theme.px(28) + kTableRowsLeast * theme.rowHeight());
        m_view->verticalHeader()->setMinimumSectionSize(1);
        m_view->verticalHeader()->setDefaultSectionSize(theme.rowHeight());
    };
    connect(&theme, &Theme::changed, this, style);
    style();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(8), theme.px(8), theme.px(8), 0);
    column->addWidget(m_filter);
    column->addWidget(m_view, 1);
    connect(m_filter, &FilterBar::textChanged, this, &SessionTable::look);
    connect(m_filter, &FilterBar::leaveDown, m_view, [this] { m_view->setFocus(); });
    connect(m_view, &QAbstractItemView::activated, this, [this](const QModelIndex& index) {
        Q_EMIT userChosen(m_model->nameAt(index.row(), field::User));
    });
}

void SessionTable::focusField() { m_filter->focusField(); }

void SessionTable::setSessions(const report::UsageDataPtr& usage,
                               const metering::Selection& selection,
                               const report::Pseudonyms& names, bool openOnly)
{
    if (usage != m_data || selection != m_selection || names != m_names || openOnly != m_openOnly) {
        m_openOnly = openOnly;
        m_names = names;
        m_data = usage;
        m_selection = selection;
        look();
    }
}

void SessionTable::look()
{
    m_asked.request_stop();
    m_asked = {};
    if (!m_data) {
        return;
    }
    const std::stop_token token = m_asked.get_token();
    const QStringList words = m_filter->text().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    using Rows = std::vector<quint32>;
    deliver(m_pool.run<Rows>(
                [data = m_data, selection = m_selection, names = m_names, words,
                 openOnly = m_openOnly](const std::stop_token& stop) -> Result<Rows> {
                    return stop.stop_requested() ? Result<Rows>(fail(cancelledError()))
                                                 : report::sessionRows(data->sessions, selection,
                                                                       words, openOnly, names);
                },
                token),
            this, [this, token, isAll = words.isEmpty()](Result<Rows> rows) {
                if (token.stop_requested() || !rows) {
                    return;
                }
                m_all = isAll ? rows->size() : std::max(m_all, rows->size());
                m_filter->setCounts(int(rows->size()), int(m_all));
                m_model->setRows(m_data, *std::move(rows), m_names, m_clock.now());
            });
}

} // namespace quorate::ui
