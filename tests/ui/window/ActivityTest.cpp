// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "ui/cluster/EvidenceText.h"
#include "ui/common/table/TableView.h"

#include <QCheckBox>

namespace quorate::ui {
namespace {

class ActivityLog : public WindowFixture {
protected:
    void add(const QString& text, const std::optional<ClusterId>& cluster)
    {
        store::ActivityEntry entry;
        entry.sequence = log.empty() ? 1 : log.front().sequence + 1;
        entry.at = clock.now();
        entry.cluster = cluster;
        entry.text = text;
        log.insert(log.begin(), entry);
    }
    int rows() { return find<TableView>("activityTable")->proxy()->rowCount(); }
    static ClusterId here() { return fixtures::gatewayProd().identity.id; }
};

TEST_F(ActivityLog, OnlyWhatIsNewIsRead)
{
    for (int entry = 0; entry < 50; ++entry) {
        add(QStringLiteral("entry %1").arg(entry), here());
    }
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("activityPane"));
    EXPECT_EQ(rows(), 50);
    logReads.clear();
    activity.look();
    EXPECT_EQ(logReads, std::vector<int>{1}) << "nothing has happened";
    add(QStringLiteral("one more"), here());
    logReads.clear();
    activity.look();
    EXPECT_EQ(logReads, (std::vector<int>{1, 1}));
    EXPECT_EQ(rows(), 51);
}

TEST_F(ActivityLog, APaneThatIsNotSeenCatchesUpWhenItIs)
{
    open(fixtures::gatewayProd());
    add(QStringLiteral("unseen"), here());
    activity.look();
    EXPECT_EQ(rows(), 0);
    window->showPane(QStringLiteral("activityPane"));
    EXPECT_EQ(rows(), 1);
}

TEST_F(ActivityLog, OnlyThisClusterFollowsTheChosenOne)
{
    add(QStringLiteral("here"), here());
    add(QStringLiteral("nowhere"), std::nullopt);
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("activityPane"));
    EXPECT_EQ(rows(), 2);
    find<QCheckBox>("onlyThisCheck")->setChecked(true);
    EXPECT_EQ(rows(), 1);
}

TEST_F(ActivityLog, TheSelectedEntryIsShownInFull)
{
    const QString entry = QStringLiteral("a long entry, ").repeated(20) + QStringLiteral("its end");
    add(entry, here());
    add(QStringLiteral("newer"), here());
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("activityPane"));
    find<TableView>("activityTable")->selectId(QStringLiteral("1"));
    const auto* label = find<QLabel>("activityText");
    EXPECT_EQ(label->text(), entry);
    EXPECT_TRUE(label->isVisible() && label->wordWrap());
}

TEST(EvidenceText, NamesTheSigningKeyOrWhyThereIsNone)
{
    EXPECT_TRUE(evidenceText({.subject = QStringLiteral("CN=Quorate evidence, ops1"),
                              .sha256 = QByteArray::fromHex("0a0b0c")})
                    .contains(QStringLiteral("0A:0B:0C")));
    EXPECT_TRUE(evidenceText({.reason = QStringLiteral("No keychain")})
                    .contains(QStringLiteral("not signed. No keychain")));
}

TEST_F(ActivityLog, ALogThatWasEditedSaysSo)
{
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("activityPane"));
    const auto* notice = window->findChild<QWidget*>(QStringLiteral("activityNotice"));
    EXPECT_FALSE(notice->isVisible());
    window->showPane(QStringLiteral("nodesPane"));
    logCheck =
        fail(ErrorKind::Storage, QStringLiteral("activity-broken"), QStringLiteral("Edited"));
    window->showPane(QStringLiteral("activityPane"));
    EXPECT_TRUE(notice->isVisible());
}

} // namespace
} // namespace quorate::ui
