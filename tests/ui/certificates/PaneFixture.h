// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/Test.h"

#include "core/certificate/Read.h"
#include "core/certificate/Request.h"
#include "core/service/alert/ActivityFeed.h"
#include "core/service/alert/Attention.h"
#include "core/service/alert/Timeline.h"
#include "core/service/history/ReportGlue.h"
#include "tests/fixtures/FixtureCertificates.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/support/TempDir.h"
#include "tests/ui/common/DialogsFake.h"
#include "ui/certificates/CertificatesPane.h"
#include "ui/certificates/ExchangeDialog.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/ProblemCard.h"

#include <QAction>
#include <QLineEdit>
#include <QPushButton>

namespace quorate::ui {

class CertificatesPaneTest : public testing::Test {
protected:
    void SetUp() override
    {
        context = std::make_unique<UiContext>(UiContext{
            .theme = theme,
            .dialogs = dialogs,
            .clock = clock,
            .clusters = clusters,
            .upgrades = upgrades,
            .runs = runs,
            .activity = activity,
            .attention = attention,
            .timeline = timeline,
            .evidence =
                [] { return ready<service::EvidenceIdentity>(service::EvidenceIdentity{}); },
            .userName = test::text("ops1"),
            .certificates = &certificates,
            .exchanges = &exchanges});
        pane = std::make_unique<CertificatesPane>(*context, nullptr);
        pane->setCluster(&clusters.at(0));
        pane->show();
    }
    template <typename T>
    T* find(const char* name)
    {
        T* found = pane->findChild<T*>(QString::fromLatin1(name));
        EXPECT_NE(found, nullptr) << name;
        return found;
    }
    /// Whether a button, or an item under More, can be chosen.
    bool isOffered(const char* name)
    {
        if (const auto* item = pane->findChild<QAction*>(test::text(name))) {
            return item->isEnabled();
        }
        const auto* button = pane->findChild<QAbstractButton*>(test::text(name));
        return button != nullptr && button->isVisible() && button->isEnabled();
    }
    void press(const char* name)
    {
        ASSERT_TRUE(test::waitUntil([&] { return isOffered(name); })) << name;
        if (auto* item = pane->findChild<QAction*>(test::text(name))) {
            item->trigger();
        } else {
            find<QAbstractButton>(name)->click();
        }
        settle();
    }
    /// A dry run takes two answers, one after the other.
    static void settle()
    {
        test::drainEvents();
        test::drainEvents();
    }
    void install()
    {
        find<QLineEdit>("typedNameField")->setText(test::text("gateway-prod"));
        press("applyCertificateButton");
    }
    ExchangeController& work() { return pane->exchange().controller(); }
    ProblemCard::Content verdict() { return find<ProblemCard>("importVerdict")->content(); }
    HeadlineBar::Content headline() { return find<HeadlineBar>("boardHeadline")->content(); }
    QString cell(int row, int column)
    {
        return find<TableView>("boardTable")->proxy()->index(row, column).data().toString();
    }
    /// Any key will do: what is said of the certificate is prepared.
    void choose(bool blocked)
    {
        exchanges.nextPreview = fixtures::gatewayExchange(blocked);
        const auto made = certificate::makeRequest({.commonName = test::text("any")});
        work().clear();
        work().addText(certificate::openKeyPem(made->key).reveal());
        settle();
    }

    Theme theme;
    DialogsFake dialogs;
    ManualClock clock{fixtures::sceneTime()};
    fixtures::FixtureRegistry clusters{{fixtures::gatewayProd(), fixtures::hostAccess()}};
    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    service::ActivityFeed activity;
    service::Attention attention{clusters, runs, clock};
    service::Timeline timeline{clusters, runs, clock, {}};
    fixtures::FixtureCertificateService certificates;
    fixtures::FixtureExchangeService exchanges;
    std::unique_ptr<UiContext> context;
    std::unique_ptr<CertificatesPane> pane;
};

} // namespace quorate::ui
