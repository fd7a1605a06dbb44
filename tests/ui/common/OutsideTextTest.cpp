// SPDX-License-Identifier: GPL-3.0-or-later
// Names and messages of nodes as the window shows them: never as HTML, never with characters that
// steer what is around them.
#include "tests/ui/common/Samples.h"
#include "ui/common/dialog/DialogParts.h"
#include "ui/common/table/TableText.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QToolTip>

#include <algorithm>
#include <memory>

namespace quorate::ui {
namespace {

const QString kMarkup = QStringLiteral("<img src=x><b>node</b>");
const QString kSteering = QString::fromUtf8("node\x1b[2J\xe2\x80\xae");
const QString kVisible = QStringLiteral("node\\x1b[2J\\u202e");

class OutsideText : public testing::Test {
protected:
    void SetUp() override { theme.install(*qApp); }
    Theme theme;
};

TEST_F(OutsideText, IsNotTakenForHtmlByLabelsAndToolTips)
{
    QLabel label(kMarkup);
    QLabel ours;
    ours.setTextFormat(Qt::RichText);
    label.ensurePolished();
    ours.ensurePolished();
    EXPECT_EQ(label.textFormat(), Qt::PlainText);
    EXPECT_EQ(ours.textFormat(), Qt::RichText);
    label.show();
    QToolTip::showText(QPoint(5, 5), kMarkup, &label);
    const auto all = QApplication::allWidgets();
    const auto tip =
        std::ranges::find_if(all, [](QWidget* one) { return one->inherits("QTipLabel"); });
    ASSERT_NE(tip, all.end());
    EXPECT_EQ(qobject_cast<QLabel*>(*tip)->textFormat(), Qt::PlainText);
    QToolTip::hideText();
}

TEST_F(OutsideText, IsMadeVisibleByEveryWidgetThatShowsIt)
{
    EXPECT_EQ(TextLabel(theme, TextStyle::Body, kSteering).text(), kVisible);
    PlainLabel plain({});
    plain.setText(kSteering);
    EXPECT_EQ(plain.text(), kVisible);
    EXPECT_EQ(ElidedLabel(theme, kSteering).text(), kVisible);
    EXPECT_EQ(TagLabel(theme, kSteering, Tone::Plain).accessibleName(), kVisible);
    StatusPill pill(theme);
    pill.setStatus(Glyph::None, kSteering, Tone::Plain);
    EXPECT_EQ(pill.accessibleName(), kVisible);
    QuorumBanner banner(theme);
    banner.setText({.head = kSteering});
    EXPECT_EQ(banner.accessibleName(), kVisible);
    QuorumRing ring(theme);
    ring.setData({.nodes = {{.name = kSteering, .stateWord = kSteering}}});
    EXPECT_EQ(ring.textAlternative().count(kVisible), 2);
    LaneChart lanes(theme);
    lanes.setData({.lanes = {{.title = kSteering}}});
    EXPECT_EQ(lanes.data().lanes[0].title, kVisible);
    EventList events(theme);
    events.setItems({{.text = kSteering}});
    EXPECT_TRUE(events.accessibleDescription().contains(kVisible));
    const auto model = samples::nodeModel();
    auto rows = samples::nodeRows();
    rows[0].name = kSteering;
    model->setRows(std::move(rows));
    EXPECT_EQ(model->index(0, 0).data().toString(), kVisible);
}

TEST_F(OutsideText, IsNoFormulaWhereATableIsPasted)
{
    const auto model = samples::nodeModel();
    auto rows = samples::nodeRows();
    rows[0].name = QStringLiteral("=HYPERLINK(1)");
    model->setRows(std::move(rows));
    EXPECT_TRUE(tableAsText(*model, {0}, {0}).contains(QStringLiteral("\n'=HYPERLINK(1)")));
    EXPECT_TRUE(tableAsCsv(*model, {0}, {0}).contains(QStringLiteral("\n\"'=HYPERLINK(1), ")))
        << "quoted, since the glyph has a word too";
}

TEST_F(OutsideText, AnAmpersandIsShownAndNotTakenForAKey)
{
    Confirmation question;
    question.action = QStringLiteral("Reboot R&D");
    question.typedName = QStringLiteral("R&D");
    const std::unique_ptr<QDialog> dialog(makeConfirmDialog(theme, nullptr, question));
    EXPECT_EQ(dialog->findChild<QPushButton*>(QStringLiteral("confirmButton"))->text(),
              QStringLiteral("Reboot R&&D"));
    const auto labels = dialog->findChildren<QLabel*>();
    const auto field = std::ranges::find_if(labels, &QLabel::buddy);
    ASSERT_NE(field, labels.end());
    EXPECT_TRUE((*field)->text().contains(QStringLiteral("R&&D"))) << "or nobody types it right";
}

} // namespace
} // namespace quorate::ui
