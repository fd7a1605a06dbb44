// SPDX-License-Identifier: GPL-3.0-or-later
// Products & services: what is not alike is seen first, files are read before they are sent, and
// whoever changed a property is seen before he is overwritten.
#include "tests/ui/window/WindowFixture.h"

#include "tests/support/TempDir.h"
#include "tests/unit/product/ProductSamples.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/ActivationsPage.h"
#include "ui/products/PropertyDialog.h"
#include "ui/products/WebServerDialog.h"

#include <QLineEdit>
#include <QTabBar>
#include <QTableWidget>

namespace quorate::ui {
namespace {

class ProductsWindow : public WindowFixture {
protected:
    void openProducts(const QList<const char*>& onNode3)
    {
        open(fixtures::gatewayProd());
        auto& platform = clusters->at(0).offline();
        for (const NodeRecord& node : clusters->at(0).status()->snapshot->nodes) {
            const bool isLast = node.name == test::text("node-3");
            platform.nodeActivations[node.id] =
                product::node("n", isLast ? onNode3 : QList<const char*>{"host 14.1.0"})
                    .activations;
        }
        window->showPane(test::text("productsPane"));
        auto* tabs = find<QTabBar>("productTabs");
        for (int index = 0; index < tabs->count(); ++index) {
            if (tabs->tabText(index) == test::text("Products")) {
                tabs->setCurrentIndex(index);
            }
        }
        ASSERT_TRUE(test::waitUntil([&] { return rows() == 2; }));
    }
    int rows() { return find<TableView>("productTable")->proxy()->rowCount(); }
    void readAgain()
    {
        clock.advance(Seconds(11));
        clusters->at(0).setStatus(*clusters->at(0).status());
        test::drainEvents();
    }
};

TEST_F(ProductsWindow, TheNodeThatIsNotLikeTheOthersIsMendedAfterAYes)
{
    openProducts({"host 14.0.0"});
    const QModelIndex first = find<TableView>("productTable")->proxy()->index(0, 0);
    EXPECT_EQ(first.data().toString(), test::text("host")) << "differences first";
    dialogs.confirmAnswers = {true};
    ASSERT_TRUE(press("mendButton"));
    ASSERT_EQ(clusters->at(0).changes.size(), 1U);
    EXPECT_EQ(clusters->at(0).changes[0].steps.size(), 2U) << "copy, then remove the obsolete one";
    EXPECT_TRUE(dialogs.confirmations[0].whatIsSent.contains(test::text("POST /products")));
}

TEST_F(ProductsWindow, FilesAreReadAndShownBeforeTheyAreSent)
{
    openProducts({"host 14.1.0"});
    const test::TempDir folder;
    const QStringList paths{
        folder.write(product::fileName("host", "14.2.0"), product::fileText("host", "14.2.0")),
        folder.write(product::fileName("more", "1.0.0"), "{\"broken")};
    dialogs.confirmAnswers = {true};
    find<ActivationsPage>("activationsPage")->install(paths);
    test::drainEvents();
    ASSERT_EQ(dialogs.confirmations.size(), 1U);
    const QString shown = dialogs.confirmations[0].consequence;
    EXPECT_TRUE(shown.contains(test::text("14.2.0 (base, until 2027-03-31)")))
        << shown.toStdString();
    EXPECT_TRUE(shown.contains(test::text("is damaged"))) << shown.toStdString();
    EXPECT_EQ(clusters->at(0).changes[0].steps.size(), 3U);
}

TEST_F(ProductsWindow, WhatSomebodyElseChangedIsSeenBeforeItIsOverwritten)
{
    open(fixtures::gatewayProd());
    auto& platform = clusters->at(0).offline();
    platform.sets = {{.id = test::text("properties"),
                      .title = test::text("Properties"),
                      .tag = test::text("1"),
                      .properties = {{.key = test::text("limit"),
                                      .value = test::text("30"),
                                      .type = product::PropertyType::Number}}}};
    PropertyDialog dialog(*context, clusters->at(0), {test::text("service"), {}, test::text("web")},
                          nullptr);
    auto* table = dialog.findChild<QTableWidget*>(test::text("propertyTable"));
    ASSERT_TRUE(test::waitUntil([&] { return table->rowCount() == 1; }));
    auto* apply = dialog.findChild<QAbstractButton*>(test::text("applyPropertiesButton"));
    table->item(0, 1)->setText(test::text("many"));
    test::drainEvents();
    EXPECT_FALSE(apply->isEnabled()) << "a number is needed";
    table->item(0, 1)->setText(test::text("45"));
    test::drainEvents();
    ASSERT_TRUE(apply->isEnabled());

    platform.sets[0].tag = test::text("2");
    platform.sets[0].properties[0].value = test::text("60");
    apply->click();
    auto* notice = dialog.findChild<NoticeBar*>(test::text("propertyNotice"));
    ASSERT_TRUE(
        test::waitUntil([&] { return notice->text().contains(test::text("+ limit = 60")); }));
    EXPECT_TRUE(notice->text().contains(test::text("You would overwrite limit")));
    EXPECT_TRUE(clusters->at(0).changes.empty());
    dialogs.confirmAnswers = {true};
    apply->click();
    ASSERT_TRUE(test::waitUntil([&] { return clusters->at(0).changes.size() == 1; }));
    EXPECT_TRUE(
        dialogs.confirmations[0].whatIsSent.contains(test::text("- limit = 60\n+ limit = 45")));
}

TEST_F(ProductsWindow, AWebServerIsCheckedBeforeTheServicesKnowItsAddress)
{
    open(fixtures::gatewayProd());
    clusters->at(0).offline().sets = {
        {.id = test::text("properties"),
         .properties = {{.key = test::text("management.server.iis.url"),
                         .value = test::text("https://web.example.com"),
                         .usual = QString()}}}};
    WebServerDialog dialog(*context, clusters->at(0), nullptr);
    auto* address = dialog.findChild<QLineEdit*>(test::text("frontAddressEdit"));
    ASSERT_TRUE(
        test::waitUntil([&] { return address->text() == test::text("https://web.example.com"); }));
    auto* check = dialog.findChild<QAbstractButton*>(test::text("checkFrontButton"));
    auto* apply = dialog.findChild<QAbstractButton*>(test::text("applyFrontButton"));
    const auto ask = [&](const QString& typed) {
        address->setText(typed);
        check->click();
        return test::waitUntil([&] { return check->isEnabled(); });
    };
    ASSERT_TRUE(ask(test::text("web.example.com")));
    auto* notice = dialog.findChild<NoticeBar*>(test::text("frontNotice"));
    EXPECT_TRUE(notice->text().contains(test::text("https://"))) << "how it is written";
    EXPECT_FALSE(apply->isEnabled());
    ASSERT_TRUE(ask({}));
    ASSERT_TRUE(apply->isEnabled());
    dialogs.confirmAnswers = {true};
    apply->click();
    ASSERT_TRUE(test::waitUntil([&] { return clusters->at(0).changes.size() == 1; }));
    EXPECT_TRUE(dialogs.confirmations[0].whatIsSent.contains(
        test::text("- management.server.iis.url = https://web.example.com")));
}

} // namespace
} // namespace quorate::ui
