// SPDX-License-Identifier: GPL-3.0-or-later
// The runs of several clusters, through the stand-in for ssh.
#include "tests/support/StandInHosts.h"

#include "tests/integration/ctl/Ctl.h"

#include <QDate>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::ctltest {
namespace {

class CtlRunList : public testing::Test {
protected:
    void SetUp() override
    {
        m_hosts.write("home/systems/db/system.yaml",
                      "format: 2\nid: db\ntitle: Database\nssh: {sudo: false}\n"
                      "rules: [{at-least: 1}]\npoll:\n  answers: {up: {run: 'true'}}\n"
                      "  jq: '{member: $node, ready: true, version: \"1.0\"}'\n"
                      "actions: {tidy: {run: 'true', takes-node-away: false}}\n");
        m_hosts.write("home/systems/db/db-tidy.yaml",
                      "format: 1\nid: db-tidy\ntitle: Tidy\nsystem: db\nneeds-package: false\n"
                      "checks: []\nusers: {impact: None., cut-off: false}\n"
                      "parameters: [{id: where, type: text, title: Node, default: a}]\n"
                      "steps: [{on-nodes: {nodes: $where, steps: [{do: run, title: Do, "
                      "limit: 1 min, action: tidy}]}}]\n");
        m_shop = connectAndRun(u"shop"_s, u"production"_s, u"a"_s, u"CHG-1"_s);
        m_lab = connectAndRun(u"lab"_s, u"test"_s, u"b"_s, u"CHG-10"_s);
    }
    QString connectAndRun(const QString& name, const QString& environment, const QString& host,
                          const QString& ticket)
    {
        said(u"connect --system db --name %1 --environment %2 --accept-system --ssh-config "
             "~/config %3"_s.arg(name, environment, host));
        said(u"plan --cluster %1 --procedure db-tidy --param where=%2 --ticket %3 -o ~/%1.yaml"_s
                 .arg(name, host, ticket));
        said(u"upgrade --cluster %1 --plan ~/%1.yaml --yes"_s.arg(name));
        return listed(u"--local"_s).value(0);
    }
    QByteArray said(const QString& line, int exitCode = 0)
    {
        const auto outcome = test::runProgram(
            Ctl::program(),
            QStringList{u"--home"_s, m_hosts.path("home")}
                + line.split(u' ').replaceInStrings(u"~/"_s, m_hosts.path("local") + u'/'));
        EXPECT_EQ(outcome.exitCode, exitCode)
            << line.toStdString() << '\n'
            << outcome.output.toStdString() << outcome.errors.toStdString();
        return outcome.output;
    }
    QStringList listed(const QString& options, const QString& field = u"id"_s)
    {
        QStringList values;
        const QJsonArray runs =
            QJsonDocument::fromJson(said(u"run list --json "_s + options))[u"runs"].toArray();
        for (const QJsonValue each : runs) {
            values.append(each[field].toString());
        }
        return values;
    }

    test::StandInHosts m_hosts;
    QString m_shop;
    QString m_lab;
};

TEST_F(CtlRunList, FiltersTheRunsOfAllClustersAndKeepsThoseOfARemovedOne)
{
    const QString yesterday = QDate::currentDate().addDays(-1).toString(Qt::ISODate);
    const QString today = QDate::currentDate().toString(Qt::ISODate);
    EXPECT_EQ(listed(u"--local"_s, u"ticket"_s), (QStringList{u"CHG-10"_s, u"CHG-1"_s}));
    EXPECT_EQ(listed(u"--ticket chg-1"_s), QStringList{m_shop});
    EXPECT_EQ(listed(u"--environment test"_s), QStringList{m_lab});
    EXPECT_EQ(listed(u"--local --operator nobody-else"_s), QStringList());
    const QString person = listed(u"--local"_s, u"startedBy"_s).value(0).section(u'@', 0, 0);
    EXPECT_EQ(listed(u"--local --operator %1 --from %2 --to %3"_s.arg(person, yesterday, today)),
              (QStringList{m_lab, m_shop}));
    EXPECT_EQ(listed(u"--local --operator %1@%2"_s.arg(person, QSysInfo::machineHostName())),
              (QStringList{m_lab, m_shop}));
    EXPECT_EQ(listed(u"--local --operator %1@elsewhere"_s.arg(person)), QStringList());
    EXPECT_EQ(listed(u"--local --to 2020-01-01"_s), QStringList());
    said(u"run list --from someday"_s, 2);

    said(u"clusters remove shop"_s);
    EXPECT_EQ(listed(u"--cluster shop"_s, u"clusterName"_s), QStringList{u"shop"_s});
    EXPECT_THAT(said(u"run list --cluster shop"_s).toStdString(),
                testing::ContainsRegex("TICKET.*shop .* CHG-1 "));
    EXPECT_THAT(said(u"run show --cluster shop"_s).toStdString(),
                testing::HasSubstr(m_shop.toStdString()));
    said(u"run report %1 --report ~/report"_s.arg(m_shop));
    EXPECT_GT(QFileInfo(m_hosts.path("local/report/evidence.zip")).size(), 0);
}

TEST_F(CtlRunList, ACommandSignsInOnlyWhereItMust)
{
    const auto before = std::pair(m_hosts.logins("a"), m_hosts.logins("b"));
    said(u"run list --local"_s);
    said(u"run show "_s + m_shop);
    said(u"run report %1 --report ~/report"_s.arg(m_shop));
    EXPECT_EQ(std::pair(m_hosts.logins("a"), m_hosts.logins("b")), before);
    said(u"run show --cluster shop"_s); // a colleague may have a newer run
    said(u"run list --environment production"_s);
    EXPECT_GT(m_hosts.logins("a"), before.first);
    EXPECT_EQ(m_hosts.logins("b"), before.second);
    m_hosts.write("b/refusal", "Connection refused");
    EXPECT_TRUE(said(u"run list --json"_s).contains(R"("silentClusters":["lab"])"));
}

} // namespace
} // namespace quorate::ctltest
