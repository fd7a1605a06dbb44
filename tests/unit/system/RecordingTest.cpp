// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/HiddenSecrets.h"
#include "core/system/check/Redaction.h"
#include "tests/support/ChildProcess.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

TEST(Recording, RedactsSecretsAndNothingElse)
{
    for (const char* form : {R"({"api_token": "%1", "n": 1})",
                             R"({"a":"{\"password\":\"%1\"}"})",
                             "  password: %1\nport: 1",
                             "wsrep_sst_auth\t%1\n",
                             "MYSQL_PWD=%1",
                             "host=a password=%1 port=1",
                             R"(["--password=%1","-v"])",
                             "--root-password\n%1\n-v",
                             "  auth_pass %1",
                             "postgres://me:%1@db/x",
                             "Authorization: Bearer %1",
                             "curl -u me:%1 x",
                             "-----BEGIN EC PRIVATE KEY-----%1-----END EC PRIVATE KEY-----\nport=1",
                             "{'password': '%1'}",
                             R"(x --password "%1" y)",
                             "curl -u 'me:%1' x",
                             "bad password = %1",
                             "create role r password '%1';",
                             "IDENTIFIED BY '%1'",
                             "IDENTIFIED WITH ed25519 BY '%1'",
                             "set x = PASSWORD('%1');",
                             "alter role r password E'%1';",
                             "  stats auth admin:%1",
                             "user a insecure-password %1",
                             "mysql -u root -p%1 -P3306",
                             "curl -u me@example.org:%1 x",
                             "curl -fsu me:%1 x",
                             "curl -ume:%1 x",
                             "env REDISCLI_AUTH=%1 redis-cli ping",
                             "ETCDCTL_USER=root:%1 etcdctl",
                             "sqlcmd -U sa -P %1 -Q x",
                             "Authorization: ApiKey %1",
                             "kubeadm join --certificate-key %1",
                             "    client-key-data: %1\nport: 1",
                             "  password: |\n    %1\n  port: 1",
                             "mysql -P3306 -p",
                             "Authorization: Token %1",
                             "https://db/x?token=%1&page=2",
                             "0::/system.slice/postgresql@15-main.service",
                             "denied (using password: YES)",
                             R"({"token":null})",
                             "password=\nport=1",
                             "redis-cli -h db -a %1 ping",
                             "mongosh -u me -p %1 --port 1",
                             "key-file=/etc/a.key",
                             "gcomm://a:4567,b?pc.wait_prim=no"}) {
        EXPECT_EQ(hiddenSecrets(test::text(form).replace(u"%1"_s, u"swordfish"_s)),
                  test::text(form).replace(u"%1"_s, u"[redacted]"_s));
    }
    for (const char* text :
         {"PASSWORD 'ab''tail'", "password=''a tail''", R"(password=ab\_tail)",
          "curl -u 'me:two tail'", R"({'password': "it's tail"})", "secret: >\n  a\n  tail\n"}) {
        EXPECT_FALSE(hiddenSecrets(test::text(text)).contains(u"tail")) << text;
    }
    // A pattern that backtracks too much gives up, and would then hide nothing.
    for (const QString& filler : {u"-"_s, u"a://b:"_s}) {
        const QString text =
            filler.repeated(170'000)
            + u"\nx --password tail\n- token\ttail\nhttp://a:tail@b --token 'tail'"_s;
        EXPECT_FALSE(hiddenSecrets(text).contains(u"tail")) << filler.toStdString();
    }
    EXPECT_EQ(hiddenSecrets(uR"({"password": 190276, "has_token": 1, "port": 5432})"_s),
              uR"({"password": "[redacted]", "has_token": 1, "port": 5432})"_s);
}

TEST(Recording, KeepsEveryCharacterOfAnAnswer)
{
    const test::TempDir folder;
    for (const char* text : {"a\tb\n", "a\n\n", " a\nb", "a\r\nb\r\n", "a\n  ", "a\n \n",
                             "a\n\n\t# b\n---\n", "{\"ä\": 1}", "\x1b[0m\n", "null", "\n"}) {
        const QJsonObject answers{{u"a"_s, QJsonObject{{u"text"_s, QString::fromUtf8(text)},
                                                       {u"status"_s, QJsonValue()}}}};
        const QByteArray saved =
            systems::check::recordingText({.poll = {answers, {{u"ready"_s, true}}}}).value();
        const auto read = systems::check::readRecording(*definitionOf(definitionText()),
                                                        folder.write(u"a.yaml"_s, saved));
        EXPECT_TRUE(read && read->poll.answers == answers) << saved.toStdString();
    }
}

class SystemCommands : public LocalHosts {
protected:
    std::string ctl(const QString& words, int exitCode)
    {
        const auto outcome =
            test::runProgram(test::buildPath(u"bin/quoratectl"_s),
                             QStringList{u"--home"_s, path("home")} + words.split(u' '));
        std::string printed = outcome.output.toStdString() + outcome.errors.toStdString();
        EXPECT_EQ(outcome.exitCode, exitCode) << printed;
        return printed;
    }
};

TEST_F(SystemCommands, MistakesInFormat1AreWarningsUnlessStrict)
{
    QByteArray yaml = definitionText("logs: cat $file");
    write("home/systems/x/system.yaml", yaml);
    EXPECT_THAT(ctl(u"system check x"_s, 0),
                testing::ContainsRegex("Warning: .*file is not provided"));
    ctl(u"system check x --strict"_s, 1);
    write("home/systems/x/system.yaml", yaml.replace("format: 1", "format: 2"));
    ctl(u"system check x"_s, 1);
}

TEST_F(SystemCommands, NamesOfTheLibraryAreWarningsEvenIfStrict)
{
    write("home/systems/x/system.yaml",
          definitionText("logs: check_space; has_systemd").replace("format: 1", "format: 2"));
    write("home/systems/x/functions.sh", "check_space() { :; }\n");
    EXPECT_THAT(ctl(u"system check x --strict"_s, 0),
                testing::AllOf(testing::ContainsRegex("Warning: .*also has .*check_space"),
                               testing::ContainsRegex("Warning: .*has_systemd. is a private")));
}

TEST_F(SystemCommands, RecordsAHostWithoutItsSecretsAndReplaysIt)
{
    QByteArray yaml =
        definitionText(
            R"(settings: [{id: port}, {id: zone}, {id: pin, secret: true}]
discover:
  answers: {b: {run: echo port=71, as: pairs}}
  jq: '{found: .b.ok, settings: .b.pairs}')",
            R"({ready: (.a.ok and $settings.port + $settings.zone == "71east"), warnings: [.a.text]})",
            R"(a: {run: 'echo "$pin"; echo token=herring'})")
            .replace("format: 1", "format: 2");
    write("home/systems/x/system.yaml", yaml);
    write("pin", "swordfish");
    QFile::setPermissions(path("pin"), QFile::ReadOwner);
    const QString record =
        u"system test x a --accept-system --record --setting zone=east --secret pin="_s
        + path("pin");
    EXPECT_THAT(ctl(record, 0), testing::ContainsRegex("port +[dD]iscovered +71"));
    const std::string saved = read("home/systems/x/tests/a-ready.yaml").toStdString();
    EXPECT_THAT(saved, testing::HasSubstr("verdict: ready"));
    EXPECT_THAT(saved, testing::Not(testing::ContainsRegex("swordfish|herring")));
    ctl(record, 0);
    EXPECT_THAT(ctl(u"system check x"_s, 0), testing::HasSubstr("2 recordings"));

    write("home/systems/x/system.yaml", yaml.replace(".b.pairs", "(.b.pairs | map_values(. + 1))"));
    EXPECT_THAT(ctl(u"system check x"_s, 1), testing::HasSubstr("a-ready.yaml"));
    EXPECT_THAT(ctl(record, 1), testing::HasSubstr("Response b: status 0\nport=71"));
}

} // namespace
} // namespace quorate::platform::described
