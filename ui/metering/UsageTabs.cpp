// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/UsageTabs.h"

#include "core/base/VisibleText.h"
#include "core/metering/store/UsageDeletion.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/metering/PoolDialog.h"
#include "ui/metering/SessionTable.h"
#include "ui/metering/UsageBar.h"
#include "ui/metering/UsageWords.h"

#include <QMenu>
#include <QPushButton>
#include <QTabBar>
#include <QVBoxLayout>

namespace quorate::ui {

UsageTabs::UsageTabs(const UiContext& context, MeteringController& controller, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_controller(controller)
    , m_tabs(new QTabBar(this))
    , m_group(new QPushButton(this))
    , m_edit(new QPushButton(tr("Edit limit…"), this))
    , m_delete(new QPushButton(tr("Delete usage…"), this))
    , m_note(new TextLabel(context.theme, TextStyle::Body, {}, this, Tone::Muted))
    , m_pages(new PageStack(this))
{
    m_tabs->setObjectName(QStringLiteral("usageTabs"));
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    for (const QString& title : {tr("Denials"), tr("In use now"), tr("Sessions"), tr("Usage"),
                                 tr("Hosts"), tr("Pools"), tr("Peaks")}) {
        m_tabs->addTab(title);
    }
    m_group->setObjectName(QStringLiteral("groupButton"));
    m_group->setMenu(new QMenu(m_group));
    m_edit->setObjectName(QStringLiteral("editPoolButton"));
    m_delete->setObjectName(QStringLiteral("deleteUsageButton"));
    const int margin = context.theme.px(10);
    m_note->setWordWrap(true);
    m_note->setContentsMargins(margin, 0, margin, 0);
    makeTables();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(margin, 0, margin, 0);
    row->setSpacing(margin);
    row->addWidget(m_tabs, 1);
    row->addWidget(m_group);
    row->addWidget(m_edit);
    row->addWidget(m_delete);
    column->addLayout(row);
    column->addWidget(m_note);
    column->addWidget(m_pages, 1);
    connect(m_group->menu(), &QMenu::aboutToShow, this, [this] { fillGroupMenu(m_group->menu()); });
    connect(m_edit, &QPushButton::clicked, this, &UsageTabs::editPool);
    connect(m_delete, &QPushButton::clicked, this, &UsageTabs::askDeleteUsage);
    connect(m_tabs, &QTabBar::currentChanged, this, &UsageTabs::refresh);
    connect(m_tabs, &QTabBar::currentChanged, this, &UsageTabs::tabChanged);
    connect(&controller, &MeteringController::boardChanged, this, &UsageTabs::refresh);
    refresh();
}

void UsageTabs::makeTables()
{
    const auto table = [this](const char* name, const QString& title, TableModel* model) {
        auto* view = new TableView(m_context.theme, m_pages);
        view->setObjectName(QString::fromLatin1(name));
        view->setAccessibleName(title);
        view->setTable(model);
        view->setRowsLeast(kTableRowsLeast);
        view->rememberLayout(m_context.settings, QString::fromLatin1(name));
        m_pages->addWidget(view);
        return view;
    };
    const auto sheet = [&](Tab tab, report::UsageTable of, const char* name, const QString& title) {
        auto* model = makeSheetTableModel(of, m_controller.zone(), this);
        m_sheets[tab] = {of, table(name, title, model), model};
        return m_sheets[tab].view;
    };
    m_refusalModel = makeRefusalTableModel(m_controller.zone(), this);
    m_refusals = table("refusalTable", tr("Denials"), m_refusalModel);
    m_refusals->setEmptyText(
        tr("No denials were recorded."),
        tr("Denials come from clusters, licence logs and tables with a reason column."));
    m_liveModel = makeLiveTableModel(m_controller.zone(), this);
    m_liveTable = table("liveTable", tr("In use now"), m_liveModel);
    m_liveTable->setEmptyText(tr("Nothing is in use."), {});
    m_sessions = new SessionTable(m_context.theme, m_context.clock, m_controller.zone(), m_pages);
    m_pages->addWidget(m_sessions);
    auto* use = sheet(Use, report::UsageTable::Use, "useTable", tr("Usage"));
    auto* hosts = sheet(Hosts, report::UsageTable::Hosts, "hostTable", tr("Host connections"));
    hosts->setEmptyText(tr("No hosts were recorded."),
                        tr("Hosts come from clusters and from tables with a host column."));
    sheet(Peaks, report::UsageTable::Peaks, "peakTable", tr("Peaks"));
    m_poolModel = makePoolTableModel(this);
    m_pools = table("poolTable", tr("Pools"), m_poolModel);
    const auto leadsTo = [this](int field) {
        return [this, field](const QString& name) { showSessionsOf(field, name); };
    };
    connect(m_pools, &TableView::selectedIdsChanged, this, &UsageTabs::showPoolActions);
    connect(m_pools, &TableView::idActivated, this, leadsTo(metering::field::Pool));
    connect(hosts, &TableView::idActivated, this, leadsTo(metering::field::Host));
    connect(m_sessions, &SessionTable::userChosen, this, leadsTo(metering::field::User));
    connect(use, &TableView::idActivated, this,
            [this](const QString& name) { showSessionsOf(m_controller.question().field, name); });
    connect(m_liveTable, &TableView::idActivated, this, [this](const QString& id) {
        if (const LiveRow* row = m_liveModel->find(id)) {
            showSessionsOf(metering::field::User, row->session.user);
        }
    });
}

void UsageTabs::showSessionsOf(int field, const QString& name)
{
    m_controller.filterBy(field, name);
    focusFilter();
}

void UsageTabs::focusFilter()
{
    m_tabs->setCurrentIndex(AllSessions);
    m_sessions->focusField();
}

void UsageTabs::setLive(std::optional<std::vector<platform::LiveSession>> sessions)
{
    m_live = std::move(sessions);
    if (m_tabs->currentIndex() == InUse) {
        refresh();
    }
}

/// A cluster's own list of live sessions is more accurate than files.
bool UsageTabs::showsLive() const { return m_tabs->currentIndex() == InUse && m_live; }

void UsageTabs::showLive()
{
    m_liveModel->setRows(liveRows(*m_live, m_controller.names(), m_context.clock.now()));
    m_pages->setCurrentWidget(m_liveTable);
}

void UsageTabs::showNote(const QString& text)
{
    m_note->setText(text);
    m_note->setVisible(!text.isEmpty());
}

void UsageTabs::refresh()
{
    const auto tab = Tab(m_tabs->currentIndex());
    m_group->setVisible(tab == Use || tab == Peaks);
    showPoolActions();
    showNote({});
    if (tab == AllSessions) {
        m_pages->setCurrentWidget(m_sessions); // its filter can take the focus at once
    }
    if (!m_controller.isWhole()) {
        return;
    }
    const report::UsageBoard& board = m_controller.board();
    m_refusalModel->setRows(refusalRows(board));
    m_poolModel->setRows(poolRows(board));
    showPoolActions();
    m_pages->update(); // the same rows may be in another time zone
    if (m_sheets.contains(tab)) {
        showSheet(tab);
    } else if (showsLive()) {
        showLive();
    } else if (tab == Pools) {
        m_pages->setCurrentWidget(m_pools);
    } else if (tab == Refused) {
        m_pages->setCurrentWidget(m_refusals);
        if (board.refusals.size() == report::kRefusalsMax) {
            showNote(tr("Only the latest %1 entries are shown. Export to CSV to get all of them.")
                         .arg(numberText(qint64(report::kRefusalsMax))));
        }
    } else {
        m_sessions->setSessions(m_controller.data(), board.selection, m_controller.names(),
                                tab == InUse);
        m_pages->setCurrentWidget(m_sessions);
    }
}

void UsageTabs::showSheet(Tab tab)
{
    const report::UsageQuestion& question = m_controller.question();
    m_group->setText(tab == Peaks
                         ? periodWords(question.period)
                         : fieldWord(m_controller.data()->sessions.names(), question.field));
    deliver(
        m_controller.sheet(m_sheets[tab].table), this,
        [this, tab](const Result<report::Sheet>& sheet) {
            if (tab != m_tabs->currentIndex()
                || (!sheet && sheet.error().kind == ErrorKind::Cancelled)) {
                return;
            }
            const SheetPage& page = m_sheets[tab];
            page.model->setRows(sheet ? sheetRows(page.table, *sheet) : std::vector<SheetRow>());
            m_pages->setCurrentWidget(page.view);
            if (!sheet) {
                showNote(Text::sentences({sheet.error().message, sheet.error().cure}).translated());
            } else if (sheet->count > kSheetRowsMax) {
                showNote(
                    tr("Only the first %1 of %2 rows are shown. Export to CSV to get all of them.")
                        .arg(numberText(qint64(kSheetRowsMax)), numberText(qint64(sheet->count))));
            }
        });
}

void UsageTabs::fillGroupMenu(QMenu* menu)
{
    menu->clear();
    report::UsageQuestion question = m_controller.question();
    const auto add = [&](const QString& text) {
        menu->addAction(text, this, [this, question] { m_controller.ask(question); });
    };
    if (m_tabs->currentIndex() == Peaks) {
        using metering::Period;
        for (const Period period : {Period::Hour, Period::Day, Period::Week, Period::Month}) {
            question.period = period;
            add(periodWords(period));
        }
        return;
    }
    const metering::Names& names = m_controller.data()->sessions.names();
    for (const int field : fieldsInUse(names)) {
        question.field = field;
        add(fieldWord(names, field));
    }
}

void UsageTabs::editPool()
{
    if (const PoolRow* row = m_poolModel->find(m_pools->chosenId())) {
        (new PoolDialog(m_context, m_controller, row->use, this))->open();
    }
}

void UsageTabs::showPoolActions()
{
    const PoolRow* row =
        m_pools->selectedIds().size() == 1 ? m_poolModel->find(m_pools->chosenId()) : nullptr;
    const auto& data = m_controller.data();
    const Result<void> allowed = row != nullptr && data
                                     ? store::mayDeleteUsage(data->sessions.names(), row->use.pool)
                                     : Result<void>();
    m_edit->setVisible(m_tabs->currentIndex() == Pools);
    m_edit->setEnabled(row != nullptr);
    m_delete->setVisible(m_tabs->currentIndex() == Pools);
    m_delete->setEnabled(row != nullptr && data && allowed);
    m_delete->setToolTip(
        allowed ? QString() : visibleText(Text::sentences({allowed.error().message}).translated()));
}

void UsageTabs::askDeleteUsage()
{
    const PoolRow* row = m_poolModel->find(m_pools->chosenId());
    const auto& data = m_controller.data();
    if (row == nullptr || !data) {
        return;
    }
    const QString name = visibleText(row->use.title().translated());
    const bool isShared = usagePlace(m_context).startsWith(QLatin1String("postgres"));
    const TextList risks = store::deletionRisks(data->sessions, data->denials, row->use.pool, name,
                                                m_controller.zone(), isShared);
    m_context.dialogs.confirm(
        {.title = tr("Delete the usage of %1").arg(name),
         .action = tr("Delete usage"),
         .consequence = tr("The pool's usage is unknown until you import its files again. Its "
                           "limit is kept; a pool without one disappears from the list."),
         .typedName = name,
         .destructive = true,
         .risks = {Text::sentences(risks).translated()}},
        [this, use = row->use](bool yes) {
            if (yes) {
                m_controller.deleteUsage(use);
            }
        });
}
} // namespace quorate::ui
