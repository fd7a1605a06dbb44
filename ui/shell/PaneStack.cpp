// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/PaneStack.h"

#include "core/domain/PlatformFacts.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/PageScroll.h"

#include <algorithm>

namespace quorate::ui {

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
    m_panes.push_back(nullptr);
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
    return m_cluster == nullptr || !hasContent
           || !quorate::factsOf(m_cluster->status()->identity.platform).offersTasks
           || hasContent(*m_cluster);
}

Pane* PaneStack::pane(int index)
{
    Pane*& made = m_panes[static_cast<size_t>(index)];
    if (made == nullptr) {
        QWidget* place = widget(index);
        made = entry(index).create(this);
        Q_EMIT paneMade(made);
        made->setCluster(m_cluster);
        const bool isShown = currentIndex() == index;
        insertWidget(index, new PageScroll(made, this));
        if (isShown) {
            setCurrentIndex(index);
        }
        removeWidget(place);
        delete place;
    }
    return made;
}

void PaneStack::showPane(int index)
{
    pane(index);
    setCurrentIndex(index);
}

void PaneStack::setCluster(service::ClusterService* cluster)
{
    m_cluster = cluster;
    for (Pane* pane : m_panes) {
        if (pane != nullptr) {
            pane->setCluster(cluster);
        }
    }
}

} // namespace quorate::ui
