// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "tests/integration/certificate/RealServers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTcpServer>

/// `quoratectl cert list` over real servers.
namespace quorate::ctl {
namespace {

using test::text;

TEST(BoardCommand, ShowsWhatEndsFirstAndWaitsForNobodyWhoHangs)
{
    test::Shelf shelf;
    auto longer = test::serverWish();
    longer.toDays = 3000;
    const test::Forged later = test::forge(longer, &shelf.middle);
    auto spent = test::serverWish();
    spent.fromDays = -100;
    spent.toDays = -5;
    const test::Forged ended = test::forge(spent, &shelf.middle);
    const quint16 good = test::freePort();
    const quint16 bad = test::freePort();
    const auto bind = [&shelf](quint16 port, const char* file, const test::Forged& server) {
        return " bind 127.0.0.1:" + QByteArray::number(port) + " ssl crt "
               + shelf.put(file, {&server, &shelf.middle}).toLocal8Bit() + "\n";
    };
    test::ChildProcess haproxy;
    ASSERT_TRUE(test::startHaproxy(haproxy, shelf,
                                   "frontend f\n" + bind(good, "later.pem", later)
                                       + bind(bad, "ended.pem", ended)));
    ASSERT_TRUE(test::isListening(bad)) << haproxy.errors().toStdString();
    QTcpServer silent; // takes connections and says nothing
    ASSERT_TRUE(silent.listen(QHostAddress::LocalHost));

    const auto endpoint = [](quint16 port) { return text("127.0.0.1:%1").arg(port); };
    const QString list = shelf.folder().write(
        text("list.txt"), "# ours\n" + endpoint(good).toLatin1() + " # the good one\n");
    const auto run = [&](const QStringList& more) {
        return test::runProgram(test::buildPath(text("bin/quoratectl")),
                                QStringList{text("cert"), text("list"), text("--home"),
                                            shelf.folder().path(text("home")), text("--list"), list}
                                    + more);
    };
    const auto fine = run({text("--days"), text("30"), text("--json")});
    EXPECT_EQ(fine.exitCode, 0) << fine.errors.toStdString();

    const auto all =
        run({text("--json"), text("--endpoint"), endpoint(silent.serverPort()), text("--endpoint"),
             endpoint(bad), text("--calendar"), shelf.folder().path(text("ends.ics")),
             text("--table"), shelf.folder().path(text("ends.csv"))});
    EXPECT_EQ(all.exitCode, 1) << all.errors.toStdString();
    const QJsonArray rows = QJsonDocument::fromJson(all.output).object()[text("rows")].toArray();
    ASSERT_EQ(rows.size(), 3);
    EXPECT_EQ(rows[0][text("endpoint")], endpoint(bad));
    EXPECT_LT(rows[0][text("daysLeft")].toInt(), 0);
    EXPECT_EQ(rows[1][text("endpoint")], endpoint(good));
    EXPECT_EQ(rows[1][text("trusted")], false) << "what clients refuse comes before what is silent";
    EXPECT_EQ(rows[2][text("error")][text("code")], text("connect-timeout"));

    const QByteArray calendar = shelf.folder().read(text("ends.ics"));
    EXPECT_EQ(calendar.count("BEGIN:VEVENT\r\n"), 4) << "two servers, their CA, and the gap";
    EXPECT_EQ(calendar.count("TRIGGER:-P7D\r\n"), 3);
    for (const QByteArray& line : calendar.split('\n')) {
        EXPECT_LE(line.size(), 76) << line.toStdString();
    }
    EXPECT_EQ(shelf.folder().read(text("ends.csv")).count("\r\n"), 4);
    EXPECT_EQ(run({text("--endpoint"), text("nowhere")}).exitCode, 2);
}

TEST(BoardCommand, NamesWhatItCouldNotCheckAndTrustsAnAddedCa)
{
    test::Shelf shelf;
    auto lasting = test::serverWish();
    lasting.toDays = 3000;
    lasting.extensions.back().value = "IP:127.0.0.1";
    const test::Forged server = test::forge(lasting, &shelf.middle);
    const quint16 port = test::freePort();
    const QByteArray endpoint = "127.0.0.1:" + QByteArray::number(port);
    test::ChildProcess haproxy;
    ASSERT_TRUE(test::startHaproxy(haproxy, shelf,
                                   "frontend f\n bind " + endpoint + " ssl crt "
                                       + shelf.put("s.pem", {&server, &shelf.middle}).toLocal8Bit()
                                       + "\n"));
    ASSERT_TRUE(test::isListening(port)) << haproxy.errors().toStdString();
    const auto run = [&shelf](const QStringList& words) {
        return test::runProgram(
            test::buildPath(text("bin/quoratectl")),
            QStringList{text("cert")} + words
                + QStringList{text("--home"), shelf.folder().path(text("home"))});
    };
    const auto board = [&](const QByteArray& list) {
        return run({text("list"), text("--list"), shelf.folder().write(text("list"), list)});
    };
    EXPECT_EQ(run({text("list")}).exitCode, 3) << "there is nothing to check";
    EXPECT_EQ(board({}).exitCode, 3);
    const auto typo = board(endpoint + "\rnowhere\r");
    EXPECT_EQ(typo.exitCode, 3);
    EXPECT_TRUE(typo.output.contains("list, line 2.")) << typo.output.toStdString();
    EXPECT_TRUE(typo.output.contains("1 certificate is not trusted."));

    EXPECT_EQ(run({text("ca"), shelf.put("middle.pem", {&shelf.middle})}).exitCode, 1) << "no root";
    EXPECT_EQ(run({text("ca"), shelf.put("root.pem", {&shelf.root})}).exitCode, 0);
    EXPECT_TRUE(board(endpoint).output.contains("No certificate expires soon."));
    EXPECT_EQ(run({text("ca"), text("--remove"), text("Root")}).exitCode, 0);
    EXPECT_TRUE(board(endpoint).output.contains("1 certificate is not trusted."));
}

TEST(ShowCommand, CoversTheExpiryOfARootThatWasAdded)
{
    test::Shelf shelf;
    auto brief = test::authorityWish(text("Brief root"));
    brief.toDays = 1500;
    const test::Forged root = test::forge(brief);
    auto lasting = test::serverWish();
    lasting.toDays = 3000;
    const test::Forged server = test::forge(lasting, &root);
    const quint16 port = test::freePort();
    const QString endpoint = text("127.0.0.1:%1").arg(port);
    test::ChildProcess haproxy;
    ASSERT_TRUE(test::startHaproxy(haproxy, shelf,
                                   text("frontend f\n bind %1 ssl crt %2\n")
                                       .arg(endpoint, shelf.put("s.pem", {&server}))
                                       .toLocal8Bit()));
    ASSERT_TRUE(test::isListening(port)) << haproxy.errors().toStdString();
    const QString home = shelf.folder().path(text("home"));
    const auto run = [&home](const QStringList& words) {
        return test::runProgram(test::buildPath(text("bin/quoratectl")),
                                QStringList{text("cert")} + words
                                    + QStringList{text("--home"), home});
    };
    const QStringList show{text("show"), endpoint, text("--days"), text("2000")};
    EXPECT_TRUE(run(show).output.contains(
        "For 1 certificate, the root is not available, so its expiry date is unknown."));
    EXPECT_FALSE(QFile::exists(home));
    EXPECT_EQ(run({text("ca"), shelf.put("root.pem", {&root})}).exitCode, 0);
    EXPECT_EQ(run(show).exitCode, 1);
}

TEST(TrustCommand, NamesTheMissingPairWithItsFileAndItsSteps)
{
    test::Shelf shelf;
    auto lasting = test::serverWish();
    lasting.toDays = 3000;
    lasting.extensions.back().value = "IP:127.0.0.1";
    const test::Forged alone = test::forge(lasting);
    const test::Forged vouched = test::forge(lasting, &shelf.middle);
    const quint16 master = test::freePort();
    const quint16 slave = test::freePort();
    const auto bind = [&shelf](quint16 port, const char* file,
                               const std::vector<const test::Forged*>& chain) {
        return " bind 127.0.0.1:" + QByteArray::number(port) + " ssl crt "
               + shelf.put(file, chain).toLocal8Bit() + "\n";
    };
    test::ChildProcess haproxy;
    ASSERT_TRUE(test::startHaproxy(haproxy, shelf,
                                   "frontend f\n" + bind(master, "m.pem", {&vouched, &shelf.middle})
                                       + bind(slave, "s.pem", {&alone})));
    ASSERT_TRUE(test::isListening(slave)) << haproxy.errors().toStdString();
    const QString first = text("127.0.0.1:%1").arg(master);
    const QString second = text("127.0.0.1:%1").arg(slave);
    const QString root = shelf.folder().write(text("root.crt"), shelf.root.pem());
    const auto run = [&](const QStringList& more) {
        return test::runProgram(test::buildPath(text("bin/quoratectl")),
                                QStringList{text("cert"), text("trust"), first, second,
                                            text("--trusted"), second + text("=") + root}
                                    + more);
    };
    // The slave trusts the authority of the master; the master trusts nobody but that, too.
    const auto missing = run({text("--trusted"), first + text("=") + root, text("--save"),
                              shelf.folder().path(text("saved"))});
    EXPECT_EQ(missing.exitCode, 1) << missing.errors.toStdString();
    const QString file = text("127.0.0.1-%1.crt").arg(slave);
    EXPECT_TRUE(missing.output.contains(text("On %1, copy %2").arg(first, file).toUtf8()))
        << missing.output.toStdString();
    EXPECT_EQ(shelf.folder().read(text("saved/") + file), alone.pem());
    // What it has been told to import mends it.
    const auto mended = run({text("--json"), text("--trusted"),
                             first + text("=") + shelf.folder().path(text("saved"))});
    EXPECT_EQ(mended.exitCode, 0) << mended.output.toStdString();
    const QJsonArray pairs =
        QJsonDocument::fromJson(mended.output).object()[text("pairs")].toArray();
    ASSERT_EQ(pairs.size(), 2);
    EXPECT_EQ(pairs[0][text("through")], text("a.example.org")) << "the certificate itself";
    EXPECT_EQ(pairs[1][text("through")], text("Root"));
}

} // namespace
} // namespace quorate::ctl
