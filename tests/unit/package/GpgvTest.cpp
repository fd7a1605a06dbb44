// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps gpgv from starting is named, and not taken for a bad signature or a missing program.
#include "core/package/VendorFiles.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QScopeGuard>

namespace quorate::test {
namespace {

class GpgvStart : public testing::Test {
protected:
    Error errorWith(const QByteArray& signature)
    {
        const QString file = dir.write(u"shop_1.0_amd64.deb"_s, "content");
        dir.write(u"shop_1.0_amd64.deb.asc"_s, signature);
        const auto checked =
            package::checkVendorFiles(package::vendorFilesAt({file}), {.keyring = keyring}, {});
        return checked ? Error() : checked.error();
    }

    TempDir dir;
    QString keyring = dir.write(u"keys"_s, "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmDMEZQ==\n"
                                           "-----END PGP PUBLIC KEY BLOCK-----\n");
};

TEST_F(GpgvStart, WithoutATemporaryFolder)
{
    const auto restore = qScopeGuard([before = qgetenv("TMPDIR")] {
        before.isNull() ? qunsetenv("TMPDIR") : qputenv("TMPDIR", before);
    });
    qputenv("TMPDIR", keyring.toLocal8Bit()); // a file, in which not even root can make a folder
    const Error error = errorWith("signature");
    EXPECT_EQ(error.code, u"cannot-write");
    EXPECT_THAT(error.message.english().toStdString(),
                testing::StartsWith("Cannot create a temporary folder"));
}

TEST_F(GpgvStart, WithASignatureThatCannotBeCopied)
{
    const Error error = errorWith(QByteArray(2'000'000, 's'));
    EXPECT_EQ(error.code, u"file-too-large");
    EXPECT_THAT(error.message.english().toStdString(), testing::HasSubstr("amd64.deb.asc"));
}

} // namespace
} // namespace quorate::test
