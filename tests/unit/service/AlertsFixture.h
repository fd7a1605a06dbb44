// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Alerts.h"
#include "tests/fixtures/FixtureRuns.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/transport/FakeServer.h"
#include "tests/unit/service/CountedKeychain.h"

#include <QFile>

#include <algorithm>

namespace quorate::service {

using test::text;

class AlertsTest : public testing::Test {
protected:
    void SetUp() override
    {
        auto opened = store::Store::open(folder.path(text("quorate.db")), clock);
        ASSERT_TRUE(opened) << describe(opened.error()).english().toStdString();
        store = *std::move(opened);
        make();
    }
    /// As at a start of the program.
    void make()
    {
        alerts.reset();
        net::TrustPolicy trust;
        trust.authorities = {authority.certificate()};
        alerts = std::make_unique<Alerts>(&attention, *store, folder.path(), keychain, alertClock,
                                          trust);
        wanted.emplace(alerts.get(), &Alerts::wanted);
    }
    /// What the watch lock's timer does.
    void followUpFor(Millis time)
    {
        for (Millis passed{0}; passed < time; passed += Seconds(5)) {
            alertClock->advance(Seconds(5));
            alerts->followUp(
                [this](const Need& need) { return hasRecovered(need, *clusters.at(0).status()); });
            ASSERT_TRUE(test::waitFor(alerts->delivered()));
        }
    }
    bool isOnDisk(const char* word)
    {
        return folder.read(text("quorate.db")).contains(word)
               || folder.read(text("quorate.db-wal")).contains(word);
    }
    void loseMajority() { clusters.at(0).setStatus(fixtures::gatewayProdLost()); }
    /// A program that keeps its input and its environment.
    QString keeper()
    {
        const QString path = folder.write(text("keep it.sh"), "#!/bin/sh\n"
                                                              "cat >\"$1/input\"\n"
                                                              "env >\"$1/environment\"\n"
                                                              "mv \"$1/input\" \"$1/done\"\n");
        QFile::setPermissions(path, QFileDevice::ReadOwner | QFileDevice::WriteOwner
                                        | QFileDevice::ExeOwner);
        return QStringLiteral("\"%1\" \"%2\"").arg(path, folder.path());
    }
    [[nodiscard]] const Need* problem() const
    {
        const auto& needs = attention.needs();
        const auto found = std::ranges::find(needs, text("alerts"), &Need::target);
        return found == needs.end() ? nullptr : &*found;
    }

    const test::TestAuthority authority{text("Hooks")};
    test::TempDir folder;
    ManualClock clock{fixtures::sceneTime()};
    std::shared_ptr<ManualClock> alertClock = std::make_shared<ManualClock>(SystemClock().now());
    fixtures::FixtureRegistry clusters{{fixtures::gatewayProd()}};
    fixtures::FixtureRunService runs;
    Attention attention{clusters, runs, clock};
    std::unique_ptr<store::Store> store;
    CountedKeychain keychain;
    std::unique_ptr<Alerts> alerts;
    std::optional<test::ValueSpy<Need, AlertSettings>> wanted;
};

} // namespace quorate::service
