// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/VendorPackages.h"

#include "core/package/VendorFiles.h"
#include "core/service/cluster/Systems.h"
#include "tests/support/Missing.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

namespace quorate::test {
namespace {

using service::PackageRequest;

constexpr const char* kDeb = "shop_1%3a3.5.16-4_amd64.deb";
constexpr const char* kDefinition = R"(format: 1
id: shop
title: Shop
poll: {answers: {up: {run: 'true'}}, jq: '{ready: false}'}
rules: [{majority: voters}]
actions: {restart: {run: 'true'}}
package:
  file-name: '^shop_(?<version>[^_]+)_[a-z0-9]+\.deb$'
  running-version: '^(?:[0-9]+:)?([0-9.]+)'
)";

QString hexSha256(const QByteArray& bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

class VendorPackage : public testing::Test {
protected:
    void SetUp() override
    {
        auto opened = store::Store::open(dir.path(text("store.db")), *clock);
        ASSERT_TRUE(opened);
        store = *std::move(opened);
        context = std::make_unique<service::Context>(service::Context{
            .store = *store, .clock = clock, .secrets = *secrets, .home = dir.path()});
        define(kDefinition);
    }
    void define(const QByteArray& yaml)
    {
        dir.write(text("systems/shop/system.yaml"), yaml);
        service::Systems systems(*context);
        const auto definition = systems.find(text("shop"));
        ASSERT_TRUE(definition) << describe(definition.error()).english().toStdString();
        ASSERT_TRUE(systems.accept(**definition));
    }
    Result<Package> inspect(const PackageRequest& request,
                            const std::optional<procedure::PlanPackage>& planned = {})
    {
        return waitFor(
            service::inspectVendorFiles(pool, *context, cluster, request, planned, {}, {}));
    }
    /// How the files were verified, or the code of the error.
    std::string verdict(const PackageRequest& request)
    {
        const auto package = inspect(request);
        return (package ? package->signedBy : package.error().code).toStdString();
    }
    void shell(const char* script) const
    {
        QProcess process;
        process.setWorkingDirectory(dir.path());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(text("sh"),
                      {text("-ec"), text("export GNUPGHOME=$PWD/gnupg; deb=$1; ") + text(script),
                       text("sh"), text(kDeb)});
        ASSERT_TRUE(process.waitForFinished(int(waitLimit().count())));
        ASSERT_EQ(process.exitCode(), 0) << process.readAll().toStdString();
    }

    TempDir dir;
    QByteArray content = QByteArray(3'000'000, 'p');
    QString deb = dir.write(text(kDeb), content);
    QString sum = hexSha256(content);
    ClusterFile cluster{.system = SystemKind{text("shop")}};
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
    std::unique_ptr<store::Store> store;
    std::unique_ptr<secret::SecretStore> secrets = secret::makeMemoryStore();
    std::unique_ptr<service::Context> context;
    service::Pool pool;
};

TEST_F(VendorPackage, IsRememberedByItsHash)
{
    EXPECT_EQ(verdict({{deb}}), "package-unverified");
    const auto first = inspect({{deb}, {sum}});
    ASSERT_TRUE(first);
    EXPECT_EQ(first->id().value, text("shop-3.5.16"));
    EXPECT_EQ(first->sha256, QByteArray::fromHex(sum.toLatin1()));
    EXPECT_EQ(first->sizeBytes, content.size());
    EXPECT_EQ(verdict({{deb}}), "SHA-256 checksum");
    EXPECT_EQ(verdict({{deb}, {hexSha256("other")}}), "package-sha256-mismatch");
    dir.write(text(kDeb), content + 'x');
    EXPECT_EQ(verdict({{deb}}), "package-unverified");
}

TEST_F(VendorPackage, TakesChecksumsAsTheyArePasted)
{
    const QStringList pasted{sum.toUpper(), text(" sha256:") + sum, sum + text("  shop.deb\r\n"),
                             sum + text(" *shop.deb"), text("SHA256 (shop.deb) = ") + sum};
    for (const QString& typed : pasted) {
        dir.write(text(kDeb), content);
        EXPECT_EQ(verdict({{deb}, {typed}}), "SHA-256 checksum") << typed.toStdString();
        dir.write(text(kDeb), "other");
        EXPECT_EQ(verdict({{deb}, {typed}}), "package-sha256-mismatch") << typed.toStdString();
    }
    for (const QString& typed : QStringList{QString(), sum.chopped(1), sum + sum}) {
        EXPECT_EQ(verdict({{deb}, {typed}}), "bad-sha256") << typed.toStdString();
    }
}

TEST_F(VendorPackage, OfSeveralFilesDoesNotDependOnTheirOrder)
{
    const QString a = dir.write(text("a_1.0_all.deb"), "a");
    const QString b = dir.write(text("b_1.0_all.deb"), "b");
    const QString listing = text("%1  %2\n%3  a_1.0_all.deb\n%4  b_1.0_all.deb\n")
                                .arg(sum, text(kDeb), hexSha256("a"), hexSha256("b"));
    EXPECT_EQ(verdict({{deb, a}, {sum}}), "package-unverified");
    EXPECT_EQ(verdict({{deb, a}, {listing}}), "package-sha256-mismatch");
    for (const QStringList& paths :
         {QStringList{b, a, deb}, QStringList{a, deb, b, deb + text(".asc")}}) {
        const auto package = inspect({paths, {listing}});
        ASSERT_TRUE(package);
        EXPECT_EQ(package->path, deb);
        EXPECT_EQ(package->sizeBytes, content.size() + 2);
        EXPECT_EQ(QString::fromLatin1(package->sha256.toHex()), hexSha256(listing.toUtf8()));
    }
}

TEST_F(VendorPackage, RefusesFilesThatCannotBeStaged)
{
    for (const char* name : {".hidden", "-rf", "a\nb", "a\\b", "a\tb"}) {
        EXPECT_EQ(verdict({{deb, dir.write(text(name), content)}, {sum}}), "package-file-name")
            << name;
    }
    EXPECT_EQ(verdict({{deb, dir.write(text("copy/") + text(kDeb), content)}, {sum}}),
              "package-file-name");
    EXPECT_EQ(verdict({{}, {sum}}), "package-file-name");
    EXPECT_EQ(verdict({{deb, dir.write(text("empty"), {})}, {sum}}), "package-empty");
    EXPECT_EQ(verdict({{dir.path()}, {sum}}), "package-unreadable");
}

TEST_F(VendorPackage, RemembersAGivenVersion)
{
    const QString renamed = dir.write(text("download"), content);
    EXPECT_EQ(verdict({{renamed}, {sum}}), "package-version");
    ASSERT_TRUE(inspect({.paths = {renamed}, .sha256 = {sum}, .version = text("4.0.1-2")}));
    const auto again = inspect({{renamed}});
    ASSERT_TRUE(again);
    EXPECT_EQ(again->manifest.version.toString(), text("4.0.1"));
}

TEST_F(VendorPackage, OfAPlanSurvivesAMoveAndAnotherVerification)
{
    define(QByteArray(kDefinition) + "  verify: 'true'\n");
    const auto first = inspect({{deb}});
    ASSERT_TRUE(first);
    procedure::PlanPackage planned{first->id(),
                                   first->manifest.name,
                                   first->manifest.version,
                                   first->sizeBytes,
                                   first->sha256,
                                   first->signedBy,
                                   deb,
                                   first->files};
    define(kDefinition);
    EXPECT_FALSE(inspect({}, planned)) << "the check on the nodes is not remembered as a proof";
    EXPECT_EQ(verdict({{deb}, {sum}}), "SHA-256 checksum");
    planned.files.front().path = dir.write(text("moved"), content);
    const auto again = inspect({}, planned);
    ASSERT_TRUE(again);
    EXPECT_EQ(again->signedBy, text("the vendor's check on each node"));
    EXPECT_EQ(again->files, planned.files);
    dir.write(text("moved"), "other");
    const auto changed = inspect({}, planned);
    ASSERT_FALSE(changed);
    EXPECT_EQ(changed.error().code, text("package-changed"));
}

TEST(VendorFileName, TellsTheVersion)
{
    const std::map<const char*, const char*> names{
        {"etcd-server_3.4.23-4+deb12u1_amd64.deb", "3.4.23-4+deb12u1"},
        {kDeb, "1:3.5.16-4"},
        {"postgresql16-server-16.4-1PGDG.rhel9.x86_64.rpm", "16.4-1PGDG.rhel9"},
        {"etcd-v3.5.16-linux-amd64.tar.gz", "3.5.16"},
        {"python3.11-3.11.2.tgz", "3.11.2"},
        {"shop-2.0.0-rc1.tar.xz", "2.0.0-rc1"},
        {"ps-9.1R18.pkg", "9.1R18"},
        {"setup7.2.sh", "7.2"},
        {"install-x86_64.sh", ""}};
    for (const auto& [name, version] : names) {
        EXPECT_EQ(package::versionInName(text(name), {}), text(version)) << name;
    }
}

class SignedVendorPackage : public VendorPackage {
protected:
    void SetUp() override
    {
        for (const char* program : {"gpg", "gpgv", "openssl"}) {
            if (QStandardPaths::findExecutable(text(program)).isEmpty()) {
                test::reportMissing(text("%1 is not installed").arg(text(program)));
                return;
            }
        }
        VendorPackage::SetUp();
        shell("mkdir -m 700 gnupg");
    }
    void TearDown() override
    {
        if (QFileInfo::exists(dir.path(text("gnupg")))) {
            shell("gpgconf --kill gpg-agent");
        }
    }
    std::string against(const char* keyring, const QStringList& sums = {})
    {
        return verdict({{deb}, sums, dir.path(text(keyring))});
    }
};

TEST_F(SignedVendorPackage, ByPgp)
{
    shell(
        R"(for name in Vendor Other; do gpg --batch --passphrase '' --quick-gen-key $name ed25519 sign never; done
             gpg --export Vendor >binary; gpg -a --export Other >other
             { cat other; gpg -a --comment 'A header' --export Vendor; } | sed 's/$/\r/' >armored
             gpg -u Vendor -a --detach-sign "$deb")");
    EXPECT_EQ(verdict({{deb}}), "package-unverified");
    EXPECT_EQ(against("other", {sum}), "package-signed-by-stranger");
    EXPECT_EQ(against("store.db"), "keyring-unreadable");
    const std::string good = against("armored");
    EXPECT_TRUE(good.starts_with("PGP signature of Vendor (")) << good;
    EXPECT_EQ(against("binary"), good);
    EXPECT_EQ(verdict({{deb}}), good);

    shell(R"(echo other | gpg -u Vendor --detach-sign >"$deb.sig")");
    EXPECT_EQ(against("binary", {sum}), "package-signature-broken");
    shell(R"(rm "$deb.sig"; echo other | gpg -u Vendor --clearsign >"$deb.asc")");
    EXPECT_EQ(against("binary", {sum}), "package-signature-broken");
    shell(R"(echo '<html>Not found</html>' >"$deb.asc")");
    EXPECT_EQ(against("binary", {sum}), "package-signature-broken");
}

TEST_F(SignedVendorPackage, NotByAnExpiredOrRevokedKey)
{
    shell(
        R"(gpg --faked-system-time 20200101T000000 --batch --passphrase '' --quick-gen-key Old ed25519 sign 1y
             gpg --faked-system-time 20200201T000000 -u Old --detach-sign "$deb"; gpg --export Old >keys; rm gnupg/openpgp-revocs.d/*)");
    EXPECT_EQ(against("keys"), "package-signer-expired");
    shell(
        R"(gpg --batch --passphrase '' --quick-gen-key Lost ed25519 sign never; gpg --yes -u Lost --detach-sign "$deb"
             sed 's/^:-/-/' gnupg/openpgp-revocs.d/* | gpg --import; gpg --export Lost >keys)");
    EXPECT_EQ(against("keys"), "package-signer-revoked");
}

TEST_F(SignedVendorPackage, ByCms)
{
    shell(R"(for name in Vendor Other; do
               openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=$name -keyout $name.key -out $name.pem
             done
             openssl cms -sign -binary -md sha512 -in "$deb" -signer Vendor.pem -inkey Vendor.key -outform DER -out "$deb.p7s")");
    EXPECT_EQ(verdict({{deb}}), "package-unverified");
    EXPECT_EQ(against("Other.pem", {sum}), "package-signed-by-stranger");
    EXPECT_EQ(against("Vendor.pem"), "CMS signature of CN=Vendor");
    cluster.publisherCertificate = dir.read(text("Vendor.pem"));
    dir.write(text(kDeb), "other");
    EXPECT_EQ(verdict({{deb}, {hexSha256("other")}}), "package-signature-broken");
}

} // namespace
} // namespace quorate::test
