// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/window/WindowFixture.h"
#include "tests/unit/product/ProductSamples.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/HeadlineBar.h"

#include <QTabBar>

namespace quorate::ui {

class ProductsWindow : public WindowFixture {
protected:
    void openProducts(const QList<const char*>& onNode3)
    {
        openUnpainted(fixtures::gatewayProd(), others);
        makeAllPanes();
        auto& platform = clusters->at(0).offline();
        for (const NodeRecord& node : clusters->at(0).status()->snapshot->nodes) {
            const bool isLast = node.name == test::text("node-3");
            platform.nodeActivations[node.id] =
                product::node("n", isLast ? onNode3 : QList<const char*>{"host 14.1.0"})
                    .activations;
        }
        platform.nextInventory = Inventory{.workloads = {runningService("web")}};
        window->showPane(test::text("productsPane"));
        ASSERT_TRUE(test::waitUntil([&] { return rows() == 1; }));
    }
    void showPage(const char* title, const char* pane)
    {
        window->showPane(test::text(pane));
        auto* tabs = find<Pane>(pane)->findChild<QTabBar*>();
        for (int index = 0; index < tabs->count(); ++index) {
            if (tabs->tabText(index) == test::text(title)) {
                tabs->setCurrentIndex(index);
            }
        }
    }
    static Workload runningService(const char* name)
    {
        return {.kind = test::text("service"),
                .name = test::text(name),
                .wanted = 3,
                .ready = 3,
                .updated = 3,
                .nodes = {test::text("node-1"), test::text("node-2"), test::text("node-3")}};
    }
    QString headline() { return find<HeadlineBar>("productsHeadline")->text(); }
    /// Whether the page has a button or an item under More with this name.
    bool offers(const char* name)
    {
        return find<Pane>("productsPane")->findChild<QObject*>(test::text(name)) != nullptr;
    }
    int rows() { return find<TableView>("productTable")->proxy()->rowCount(); }
    void readAgain()
    {
        clock.advance(Seconds(11));
        clusters->at(0).setStatus(*clusters->at(0).status());
        test::drainEvents();
    }

    std::vector<service::ClusterStatus> others; ///< further clusters, for `openProducts`
};

} // namespace quorate::ui
