// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/PaneStack.h"

#include "core/domain/PlatformFacts.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/PageScroll.h"

#include <algorithm>

namespace quorate::ui {
namespace {

/// Older clusters lose their panes, unless those hold work. Each one slows a change of theme.
constexpr std::size_t kShelvesKept = 12;

} // namespace

Pane* PaneStack::Entry::create(QWidget* parent) const
{
    Pane* pane = make(parent);
    pane->setObjectName(name);
    pane->setProperty(kGuidePageProperty, guidePage);
    return pane;
}

PaneStack::PaneStack(QWidget* parent)
    : QStackedWidget(parent)
{}

int PaneStack::add(Entry entry)
{
    m_entries.push_back(std::move(entry));
    m_shown.pages.emplace_back();
    return addWidget(new QWidget(this));
}

int PaneStack::indexOfName(const QString& name) const
{
    const auto found = std::ranges::find(m_entries, name, &Entry::name);
    return found == m_entries.end() ? -1 : static_cast<int>(found - m_entries.begin());
}

bool PaneStack::isOffered(int index) const
{
    const auto& hasContent = entry(index).hasContent;
    service::ClusterService* cluster = m_shown.cluster;
    return cluster == nullptr || !hasContent
           || !quorate::factsOf(cluster->status()->identity.platform).offersTasks
           || hasContent(*cluster);
}

/// Shows no other page meanwhile, which would refresh it. Returns the page that was there.
QWidget* PaneStack::replacePage(int index, QWidget* page)
{
    QWidget* before = widget(index);
    const bool isShown = currentIndex() == index;
    insertWidget(index, page);
    if (isShown) {
        setCurrentIndex(index);
    }
    removeWidget(before);
    return before;
}

Pane* PaneStack::pane(int index)
{
    Page& page = m_shown.pages[static_cast<size_t>(index)];
    if (page.pane == nullptr) {
        page.pane = entry(index).create(this);
        Q_EMIT paneMade(page.pane);
        page.pane->setCluster(m_shown.cluster);
        page.scroll = new PageScroll(page.pane, this);
        delete replacePage(index, page.scroll);
    }
    return page.pane;
}

void PaneStack::showPane(int index)
{
    pane(index);
    setCurrentIndex(index);
}

void PaneStack::putAside()
{
    Panes left = std::exchange(m_shown, {.pages = std::vector<Page>(m_entries.size())});
    if (std::ranges::none_of(left.pages, &Page::pane)) {
        return;
    }
    left.shelf = std::make_unique<QWidget>();
    left.shelf->setProperty(kPutAsideProperty, true);
    for (int index = 0; index < count(); ++index) {
        if (left.pages[static_cast<size_t>(index)].pane != nullptr) {
            replacePage(index, new QWidget(this))->setParent(left.shelf.get());
        }
    }
    for (TableView* table : left.shelf->findChildren<TableView*>()) {
        table->saveLayout(); // for the tables that are made next
    }
    m_aside.insert(m_aside.begin(), std::move(left));
}

void PaneStack::setCluster(service::ClusterService* cluster)
{
    const ClusterId id = cluster != nullptr ? cluster->status()->identity.id : ClusterId{};
    if (m_shown.id == id && m_shown.cluster == cluster) {
        return;
    }
    putAside();
    m_shown.id = id;
    m_shown.cluster = cluster;
    const auto kept = std::ranges::find_if(
        m_aside, [&](const Panes& each) { return each.id == id && each.cluster == cluster; });
    if (kept != m_aside.end()) {
        m_shown.pages = kept->pages;
        for (int index = 0; index < count(); ++index) {
            if (QWidget* scroll = m_shown.pages[static_cast<size_t>(index)].scroll) {
                delete replacePage(index, scroll);
            }
        }
        m_aside.erase(kept);
    }
    std::size_t idle = 0;
    discardIf([&idle](const Panes& each) { return !each.holdsWork() && ++idle > kShelvesKept; });
}

bool PaneStack::Panes::holdsWork() const
{
    return (cluster != nullptr && cluster->activeChange())
           || std::ranges::any_of(pages, [](const Page& page) {
                  return page.pane != nullptr && page.pane->holdsWork();
              });
}

void PaneStack::discardIf(const std::function<bool(const Panes&)>& isUnwanted)
{
    for (auto each = m_aside.begin(); each != m_aside.end();) {
        if (!isUnwanted(*each)) {
            ++each;
            continue;
        }
        for (TableView* table : each->shelf->findChildren<TableView*>()) {
            table->rememberLayout(nullptr, {}); // another cluster's layout may be newer
        }
        const std::unique_ptr<QWidget> shelf =
            std::move(each->shelf); // dies after the list is whole
        each = m_aside.erase(each);
    }
}

void PaneStack::discardRemoved(service::ClusterRegistry& clusters)
{
    discardIf([&clusters](const Panes& each) {
        return each.cluster == nullptr || clusters.service(each.id) != each.cluster;
    });
}

std::vector<Pane*> PaneStack::ofAllClusters(int index) const
{
    std::vector<Pane*> panes{m_shown.pages[static_cast<size_t>(index)].pane};
    for (const Panes& each : m_aside) {
        panes.push_back(each.pages[static_cast<size_t>(index)].pane);
    }
    std::erase(panes, nullptr);
    return panes;
}

PaneStack::~PaneStack()
{
    discardIf([](const Panes&) { return true; });
}

} // namespace quorate::ui
