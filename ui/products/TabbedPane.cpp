// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/TabbedPane.h"

#include "ui/cluster/TaskBar.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/products/ChangeRow.h"

#include <QTabBar>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kPagesSideMargin = 20; ///< pixels at 100 %
constexpr int kPagesMargin = 16;
constexpr int kMarginAboveTabs = 8;
constexpr int kPagesSpacing = 12;

} // namespace

TabbedPane::TabbedPane(const UiContext& context, const char* tabsName, QWidget* parent)
    : Pane(parent)
    , m_theme(context.theme)
    , m_tabs(new QTabBar(this))
    , m_progress(new ChangeRow(m_theme, this))
    , m_stack(new PageStack(this))
    , m_tasks(new TaskBar(context, "", this))
{
    auto* column = new QVBoxLayout(this);
    column->setSpacing(m_theme.px(kPagesSpacing));
    m_tabs->setObjectName(QLatin1String(tabsName));
    m_tabs->setAccessibleName(tr("Pages"));
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    column->addWidget(m_tabs);
    column->addWidget(m_progress);
    column->addWidget(m_stack, 1);
    column->addWidget(m_tasks);
    connect(m_tabs, &QTabBar::currentChanged, m_stack, &PageStack::setCurrentIndex);
    connect(m_tabs, &QTabBar::currentChanged, this, &TabbedPane::showTasks);
}

void TabbedPane::addPage(const char* name, const QString& title, Pane* page, IsOffered isOffered,
                         const char* tasks)
{
    page->setObjectName(QString::fromLatin1(name));
    m_stack->addWidget(page);
    m_pages.push_back({page, std::move(isOffered), QLatin1String(tasks)});
    m_tabs->addTab(title);
    connect(page, &Pane::linkChosen, this, &Pane::linkChosen);
}

Pane* TabbedPane::shownPage() const
{
    return m_pages[static_cast<std::size_t>(m_stack->currentIndex())].pane;
}

void TabbedPane::showFirstPage() { m_tabs->setCurrentIndex(0); }

void TabbedPane::showPage(const QString& name)
{
    for (int index = 0; index < m_tabs->count(); ++index) {
        if (m_tabs->isTabVisible(index)
            && m_pages[static_cast<std::size_t>(index)].pane->objectName() == name) {
            m_tabs->setCurrentIndex(index);
        }
    }
}

void TabbedPane::focusFilter() { shownPage()->focusFilter(); }

void TabbedPane::tick()
{
    refresh();
    if (m_stack->isVisible()) {
        shownPage()->tick();
    }
}

void TabbedPane::onOtherCluster()
{
    m_progress->setCluster(cluster());
    for (const Page& page : m_pages) {
        page.pane->setCluster(cluster());
    }
}

/// The platform's features are known only after sign-in. The pages refresh themselves.
void TabbedPane::refresh()
{
    bool hasChoice = false;
    for (int index = 0; index < m_tabs->count(); ++index) {
        const Page& page = m_pages[static_cast<std::size_t>(index)];
        const bool isOffered = page.isOffered(cluster()) || m_tasks->hasTasks(page.tasks);
        // In Qt 6.4, a call that changes nothing cancels the layout that an earlier one requested.
        if (m_tabs->isTabVisible(index) != isOffered) {
            m_tabs->setTabVisible(index, isOffered);
        }
        hasChoice = hasChoice || (isOffered && index > 0);
    }
    m_tabs->setVisible(hasChoice);
    showTasks();
    const int side = m_theme.px(kPagesSideMargin);
    layout()->setContentsMargins(side, m_theme.px(hasChoice ? kMarginAboveTabs : kPagesMargin),
                                 side, m_theme.px(kPagesMargin));
}

void TabbedPane::showTasks()
{
    const Page& page = m_pages[static_cast<std::size_t>(m_stack->currentIndex())];
    const bool isAlone = m_tasks->hasTasks(page.tasks) && !page.isOffered(cluster());
    m_stack->setVisible(!isAlone);
    m_tasks->setPlace({page.tasks, isAlone});
    static_cast<QVBoxLayout*>(layout())->setStretchFactor(m_tasks, isAlone ? 1 : 0);
}

} // namespace quorate::ui
