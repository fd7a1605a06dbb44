// SPDX-License-Identifier: GPL-3.0-or-later
// The store was written by quoratectl of commit 4bd2cbe, which was killed in an upgrade. It is
// packed as by qCompress.
#include "core/service/Services.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QFile>

namespace quorate::service {
namespace {

TEST(OldHome, KeepsItsClusterItsSettingAndItsInterruptedRun)
{
    const test::TempDir home;
    QFile packed(test::sourcePath(test::text("tests/golden/store/schema-4.db.z")));
    ASSERT_TRUE(packed.open(QIODevice::ReadOnly));
    static_cast<void>(home.write(test::text("quorate.db"), qUncompress(packed.readAll())));
    Services::Options options;
    options.home = home.path();
    options.useKeychain = false;
    const auto all = Services::open(options).value();

    const ClusterId id = all->clusters().clusters().at(0);
    EXPECT_TRUE(all->clusters().service(id)->status()->readOnly);
    const RunViewPtr view = all->runs().view(all->runs().activeRun(id).value());
    EXPECT_EQ(view->stepNumber, 39);
    EXPECT_EQ(view->nodeOut, NodeId{test::text("node-3")});
    EXPECT_EQ(view->attention.value().code, test::text("interrupted"));
    EXPECT_TRUE(all->store().log().verifyActivity());
}

} // namespace
} // namespace quorate::service
