// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/certificate/Read.h"
#include "core/certificate/Rehearsal.h"
#include "core/certificate/Request.h"
#include "core/certificate/Summary.h"
#include "core/certificate/Trust.h"
#include "tests/support/TempDir.h"
#include "tests/unit/certificate/Forge.h"

namespace quorate::certificate {
namespace {

using std::chrono::days;
using test::forge;
using test::Forged;
using test::kForged;
using test::text;

Forged serverUntil(int toDays, const Forged* issuer, const char* names = "DNS:a.example.org")
{
    auto wish = test::serverWish();
    wish.fromDays = -100;
    wish.toDays = toDays;
    wish.extensions.back().value = names;
    return forge(wish, issuer);
}

QStringList codesOf(const std::vector<Problem>& problems)
{
    QStringList codes;
    for (const Problem& problem : problems) {
        codes.append(problem.code);
    }
    return codes;
}

class Boards : public testing::Test {
protected:
    BoardRow row(const char* endpoint, const std::vector<const Forged*>& chain,
                 bool isShared = true)
    {
        Sighting seen{.place = {.clusterId = text("c"), .endpoint = text(endpoint)}};
        seen.place.isShared = isShared;
        QByteArray pem;
        for (const Forged* each : chain) {
            pem += each->pem();
        }
        seen.shown = readBundle(pem);
        return boardRow(seen, readBundle(root.pem()).certificates, kForged);
    }

    Forged root = forge(test::authorityWish(text("Root")));
};

TEST_F(Boards, OneThatNobodyTrustsIsRefusedAndComesFirst)
{
    const Forged other = forge(test::authorityWish(text("Stranger")));
    const Forged fine = serverUntil(100, &root);
    const Forged strange = serverUntil(200, &other);
    const auto rows = arranged({row("a", {&fine}), row("b", {&strange})});
    EXPECT_EQ(rows[0].place.endpoint, text("b"));
    EXPECT_NE(refusalOf(rows[0]), nullptr);
    EXPECT_EQ(refusalOf(rows[1]), nullptr) << "it only differs";
}

TEST_F(Boards, ANameMismatchIsSummarisedAsSuch)
{
    const Sighting seen{.place = {.host = text("b.example.org")},
                        .shown = readBundle(serverUntil(100, &root).pem())};
    const BoardRow other = boardRow(seen, readBundle(root.pem()).certificates, kForged);
    const Summary summary = summarize({other}, kForged);
    EXPECT_TRUE(summary.text.english().startsWith(text("1 certificate has a name mismatch.")));
    EXPECT_EQ(summary.untrusted, 1);
}

TEST_F(Boards, TheMostUrgentIsFirstAndTheSilentBeforeTheGood)
{
    const Forged fine = serverUntil(100, &root);
    const Forged soon = serverUntil(20, &root);
    const Forged ended = serverUntil(-1, &root);
    Sighting silent{.place = {.endpoint = text("silent")}};
    silent.error = makeError(ErrorKind::Timeout, text("connect-timeout"), text("No answer"));
    const auto rows = arranged({row("fine", {&fine}, false), boardRow(silent, {}, kForged),
                                row("soon", {&soon}, false), row("ended", {&ended}, false)});
    QStringList order;
    for (const BoardRow& each : rows) {
        order.append(each.place.endpoint);
    }
    EXPECT_EQ(order, QStringList({text("ended"), text("soon"), text("silent"), text("fine")}));
    EXPECT_EQ(rows[0].urgency, Urgency::Ended);
    EXPECT_EQ(codesOf(rows[0].problems), QStringList(text("expired")));
    EXPECT_TRUE(rows[3].isTrusted);
}

TEST_F(Boards, AnAuthorityThatEndsEarlierCountsAndOneNodeWithAnotherCertificateIsNamed)
{
    auto shortLived = test::authorityWish(text("Middle"));
    shortLived.toDays = 10;
    const Forged middle = forge(shortLived, &root);
    const Forged own = serverUntil(100, &middle);
    const BoardRow early = row("a", {&own, &middle});
    EXPECT_EQ(early.endsFirst, text("Middle"));
    EXPECT_EQ(daysUntil(early.endsAt, kForged), 10);

    const Forged same = serverUntil(100, &root);
    const Forged other = serverUntil(90, &root);
    const auto rows = arranged({row("1", {&same}), row("2", {&other}), row("3", {&same})});
    for (const BoardRow& each : rows) {
        EXPECT_EQ(codesOf(each.problems).contains(text("differs")),
                  each.place.endpoint == text("2"));
    }
}

TEST_F(Boards, RemindsAtEachOfItsDaysOnce)
{
    EXPECT_EQ(reminderOf(kForged + days(31), kForged), std::nullopt);
    EXPECT_EQ(reminderOf(kForged + days(30), kForged), 30);
    EXPECT_EQ(reminderOf(kForged + days(13), kForged), 14);
    EXPECT_EQ(reminderOf(kForged + Seconds(5), kForged), 1);
    EXPECT_EQ(reminderOf(kForged, kForged), 0);
}

TEST_F(Boards, FilesOfOthersAreNoFormulasAndNoNewLines)
{
    const Forged server = serverUntil(100, &root);
    BoardRow bad = row("=HYPERLINK(\"x\")", {&server});
    bad.place.cluster = text("a,b\nBEGIN:VEVENT");
    EXPECT_TRUE(toCsv({bad}, kForged).contains("\"a,b\nBEGIN:VEVENT\""));
    EXPECT_TRUE(toCsv({bad}, kForged).contains("\"'=HYPERLINK(\"\"x\"\")\""));
    EXPECT_EQ(toCalendar({bad}, kForged).count("\r\nBEGIN:VEVENT"), 2) << "with the root";
}

TEST_F(Boards, CsvQuotesCarriageReturnsAndKeepsNegativeDaysANumber)
{
    const Forged server = serverUntil(100, &root);
    const QByteArray csv = toCsv({row("a\rb", {&server})}, kForged + days(105));
    EXPECT_TRUE(csv.contains(",\"a\rb\",")) << csv.toStdString();
    EXPECT_TRUE(csv.contains(",-5,")) << csv.toStdString();
}

TEST_F(Boards, ARehearsalSaysWhichNameIsMissingAndWhoStopsTrusting)
{
    const Forged now = serverUntil(50, &root, "DNS:a.example.org,DNS:old.example.org");
    const Forged stranger = forge(test::authorityWish(text("Stranger")));
    const Forged next = serverUntil(200, &stranger, "DNS:a.example.org,DNS:*.b.example.org");
    RehearsalInput input;
    input.authorities = readBundle(root.pem()).certificates;
    input.names = {{.name = text("a.example.org"), .inCommonName = true},
                   {.name = text("n1.b.example.org")},
                   {.name = text("10.0.0.1"), .who = text("users"), .isRequired = true}};
    BoardRow place = row("a.example.org:443", {&now});
    place.place.host = text("a.example.org");
    input.places = {place};
    const Rehearsal out =
        rehearse(readBundle(next.pem() + stranger.pem() + next.keyPem()), input, kForged);
    ASSERT_EQ(out.names.size(), 3U);
    EXPECT_TRUE(out.names[0].isGood());
    EXPECT_TRUE(out.names[1].isCovered) << "by the wildcard";
    EXPECT_FALSE(out.names[2].isCovered);
    ASSERT_EQ(out.blocking.size(), 1)
        << english(out.blocking).join(QLatin1Char('\n')).toStdString();
    EXPECT_TRUE(
        out.blocking[0].english().startsWith(text("The certificate does not cover 10.0.0.1")));
    EXPECT_EQ(out.places[0].outlook, Outlook::Bad) << "all clients trust only Root";
    EXPECT_FALSE(out.places[0].lacksName);
    EXPECT_FALSE(rehearse(readBundle(next.pem()), input, kForged).isGood()) << "without a key";
    RehearsalInput nameless = input;
    nameless.names.clear();
    EXPECT_TRUE(summarize(rehearse(readBundle(next.pem() + stranger.pem() + next.keyPem()),
                                   nameless, kForged))
                    .text.english()
                    .contains(text("clients that do not trust Stranger will reject it")));

    const Forged good =
        serverUntil(200, &root, "DNS:a.example.org,DNS:*.b.example.org,IP:10.0.0.1");
    const Rehearsal fine = rehearse(readBundle(good.pem() + good.keyPem()), input, kForged);
    EXPECT_TRUE(fine.isGood()) << english(fine.blocking).join(QLatin1Char('\n')).toStdString();
    EXPECT_EQ(fine.places[0].outlook, Outlook::Good);
    EXPECT_EQ(
        english(fine.warnings),
        QStringList(text(
            "The new certificate does not cover old.example.org, unlike the one it replaces")));

    BoardRow front = place;
    front.place.endpoint = text("front.example.net:443");
    front.place.host = text("front.example.net");
    input.others = {place, front}; // both were typed in
    const Rehearsal shared = rehearse(readBundle(good.pem() + good.keyPem()), input, kForged);
    ASSERT_EQ(shared.places.size(), 2U) << "the cluster's own is not told twice";
    EXPECT_EQ(shared.places[1].outlook, Outlook::Bad) << "the new one lacks its name";
    EXPECT_TRUE(shared.places[1].lacksName);
}

TEST_F(Boards, AMissingIntermediateIsNotMistakenForANewCa)
{
    const Forged now = serverUntil(50, &root);
    const Forged middle = forge(test::authorityWish(text("Middle")), &root);
    RehearsalInput input{.authorities = readBundle(root.pem()).certificates};
    input.places = {row("a.example.org:443", {&now})};
    const Rehearsal out =
        rehearse(readBundle(serverUntil(100, &middle).pem() + root.pem()), input, kForged);
    EXPECT_EQ(out.places.at(0).text.english(), text("Incomplete chain: add Middle"));
}

TEST_F(Boards, AChainThatIsSortedBeforeItIsInstalledIsNoWarning)
{
    const Forged middle = forge(test::authorityWish(text("Middle")), &root);
    const Forged next = serverUntil(100, &middle);
    const RehearsalInput input{.authorities = readBundle(root.pem()).certificates};
    const Rehearsal sorted =
        rehearse(readBundle(next.pem() + middle.pem() + next.keyPem()), input, kForged);
    const Rehearsal mixed =
        rehearse(readBundle(middle.pem() + next.pem() + next.keyPem()), input, kForged);
    EXPECT_EQ(mixed.chain, sorted.chain);
    EXPECT_EQ(english(mixed.warnings), english(sorted.warnings));
    EXPECT_EQ(std::ranges::count(mixed.problems, text("wrong-order"), &Problem::code), 1);
}
TEST_F(Boards, WrongNamesAreReportedBeforeAMissingIntermediateOrKey)
{
    const Forged middle = forge(test::authorityWish(text("Middle")), &root);
    const Rehearsal out =
        rehearse(readBundle(serverUntil(100, &middle).pem()),
                 {.names = {{text("b.example.org")}, {text("c.example.org")}}}, kForged);
    EXPECT_EQ(out.blocking.size(), 3);
    EXPECT_EQ(
        summarize(out).text.english(),
        text("This certificate cannot be installed. The certificate was issued for a.example.org "
             "and covers none of the required names: b.example.org and c.example.org."));
}

TEST_F(Boards, WrongNamesAreComparedWithTheNamesThatAreCovered)
{
    const Forged other = serverUntil(100, &root, "DNS:x.example.org,DNS:y.example.org");
    const Rehearsal out =
        rehearse(readBundle(other.pem()),
                 {.names = {{text("b.example.org")}, {text("c.example.org")}}}, kForged);
    EXPECT_TRUE(out.blocking.value(0).english().contains(text("x.example.org and y.example.org")));
}

TEST_F(Boards, ARequestHasItsNamesAndItsKeyOpensWithThePassphraseAlone)
{
    const auto made = makeRequest({.commonName = text("a.example.org"),
                                   .names = {text("a.example.org"), text("10.0.0.1")},
                                   .organisation = text("Example"),
                                   .key = KeyKind::EcP256});
    ASSERT_TRUE(made);
    const QByteArray locked =
        lockedKeyPem(made->key, Secret(QByteArray("grey cats"))).value_or(QByteArray());
    EXPECT_EQ(codesOf(readBundle(locked).problems), QStringList(text("password-needed")));
    const Bundle opened = readBundle(locked, Secret(QByteArray("grey cats")));
    ASSERT_EQ(opened.keys.size(), 1U);
    EXPECT_EQ(opened.keys[0].publicPart, made->key.publicPart);
    EXPECT_EQ(readBundle(openKeyPem(made->key).reveal()).keys.size(), 1U);
    EXPECT_FALSE(lockedKeyPem(made->key, Secret()));
    EXPECT_FALSE(makeRequest({.commonName = text("a,DNS:evil.example")}));
    for (const char* neither :
         {"010.1.1.1", "10.1.1.256", "10.1.1", "1.2.3.4.5", "+1.1.1.1", "7"}) {
        const auto refused = makeRequest({.commonName = text("a"), .names = {text(neither)}});
        ASSERT_FALSE(refused) << neither;
        EXPECT_TRUE(refused.error().message.english().contains(text(neither))) << neither;
    }
    EXPECT_TRUE(makeRequest({.commonName = text("fd00::1"), .names = {text("0.0.0.0")}}));
}

TEST_F(Boards, AnAddressWithLeadingZerosIsNone)
{
    const Bundle bundle = readBundle(serverUntil(100, &root, "IP:10.1.1.1").pem());
    EXPECT_TRUE(covers(bundle.certificates[0], text("10.1.1.1")));
    EXPECT_FALSE(covers(bundle.certificates[0], text("010.1.1.1")));
    const auto roots = readBundle(root.pem()).certificates;
    EXPECT_TRUE(judge(bundle, {kForged, text("10.1.1.1"), roots}).isTrusted);
    EXPECT_FALSE(judge(bundle, {kForged, text("010.1.1.1"), roots}).isTrusted);
}

TEST_F(Boards, ServersTrustEachOtherByAnAuthorityOrByTheCertificateItself)
{
    const Forged byRoot = serverUntil(100, &root);
    const Forged alone = serverUntil(40, nullptr);
    const auto certificates = [](const Forged& one) { return readBundle(one.pem()).certificates; };
    std::vector<TrustMember> members;
    const auto add = [&members](const char* name, std::vector<Certificate> shown,
                                std::optional<std::vector<Certificate>> trusted) {
        members.push_back({.name = text(name),
                           .host = text("a.example.org"),
                           .shown = std::move(shown),
                           .trusted = std::move(trusted)});
    };
    add("master", certificates(byRoot), certificates(alone));
    add("slave", certificates(alone), certificates(root));
    add("new", certificates(byRoot), std::nullopt);
    const auto cells = trustAmong(members, kForged);
    ASSERT_EQ(cells.size(), 6U);
    EXPECT_EQ(cells[0].state, TrustCell::State::Trusted) << "master has slave's own certificate";
    EXPECT_EQ(cells[1].state, TrustCell::State::Missing) << "master does not know the root";
    EXPECT_EQ(cells[2].through, text("Root"));
    EXPECT_EQ(cells[4].state, TrustCell::State::Unknown);

    members[1].host = text("slave.example.org");
    const auto renamed = trustAmong(members, kForged);
    EXPECT_EQ(renamed[0].state, TrustCell::State::Misnamed) << "nobody accepts it by that name";
    EXPECT_EQ(renamed[0].names, QStringList(text("a.example.org")));
}

TEST_F(Boards, WhomThisComputerTrustsSaysNothingOfAServer)
{
    const test::TempDir folder;
    qputenv("SSL_CERT_FILE", folder.write(text("roots.pem"), root.pem()).toLocal8Bit());
    const Forged byRoot = serverUntil(100, &root);
    const auto shown = readBundle(byRoot.pem()).certificates;
    EXPECT_TRUE(judge(readBundle(byRoot.pem()), {kForged}).isTrusted) << "here it is";
    const auto cells = trustAmong({{.name = text("bare"), .trusted = std::vector<Certificate>()},
                                   {.name = text("other"), .shown = shown}},
                                  kForged);
    qunsetenv("SSL_CERT_FILE");
    EXPECT_EQ(cells.at(0).state, TrustCell::State::Missing);
}

} // namespace
} // namespace quorate::certificate
