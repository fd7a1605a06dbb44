// SPDX-License-Identifier: GPL-3.0-or-later
// Reading an Ansible inventory, and finding the clusters among its hosts.
#include "core/base/PlainFile.h"
#include "core/service/estate/GroupHints.h"
#include "core/service/estate/Proposal.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

namespace quorate::service {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

QString sampleInventory(const char* name)
{
    return test::sourcePath(u"tests/unit/service/inventories/"_s + QLatin1String(name));
}

/// "NAME LOGIN", or "NAME CODE" for a host that cannot be asked.
std::vector<std::string> inventoryLines(const Result<InventoryHosts>& hosts)
{
    std::vector<std::string> lines;
    for (const InventoryHost& host : hosts.value()) {
        lines.push_back(
            u"%1 %2"_s.arg(host.name, host.error ? host.error->code : host.login).toStdString());
        EXPECT_THAT(host.error.value_or(Error()).message.english().toStdString(),
                    Not(HasSubstr("hunter2")));
    }
    return lines;
}

TEST(AnsibleInventory, GivesTheLoginsThatAnsibleWouldUse)
{
    for (const char* name : {"list.json", "export.json"}) {
        const auto hosts = readInventory(sampleInventory(name));
        EXPECT_THAT(inventoryLines(hosts),
                    ElementsAre("-oProxyCommand=x bad-address", "2001:db8::1 deploy@2001:db8::1",
                                "computed not-rendered", "jumped deploy@jumped",
                                "kv1 deploy@kv1:2023", "kv2 deploy@kv2:2023", "kv3 old@10.9.9.9:22",
                                "leaky not-rendered", "lonely deploy@lonely",
                                "paramiko deploy@paramiko", "port deploy@port:2200",
                                "short deploy@short.example.com", "six deploy@[2001:db8::2]:2222",
                                "unsafe deploy@10.0.0.7", "url deploy@10.0.0.8",
                                "vaulted not-rendered", "windows not-ssh"))
            << name;
        EXPECT_EQ(hosts->at(4).groups, (QStringList{u"kv"_s, u"production"_s}));
        EXPECT_TRUE(hosts->at(3).hasSshOptions);
    }
    EXPECT_THAT(inventoryLines(readInventory(sampleInventory("list.json"), u"me"_s)),
                testing::IsSupersetOf({"vaulted me@vaulted", "kv3 me@10.9.9.9:22"}));
}

TEST(AnsibleInventory, HostsNeedNoVariablesAndGroupsMayFormALoop)
{
    EXPECT_THAT(inventoryLines(parseInventory(R"({"x": {"hosts": ["a", {"__ansible_unsafe": "b"}],
        "children": ["y"]}, "y": {"children": ["x"], "vars": {"ansible_port": 7}}, "z": ["c"]})")),
                ElementsAre("a a:7", "b b:7", "c c"));
}

TEST(AnsibleInventory, OtherFormatsGetTheCommandThatConvertsThem)
{
    for (const QByteArray& bytes :
         {readPlainFile(sampleInventory("hosts.yaml"), kInventoryBytesMax).value(),
          "[kv]\nkv1 ansible_password=hunter2\n"_ba, R"({"all": {"hosts": {"kv1": null}}})"_ba,
          R"({"_meta": {"hostvars": {"a": {"ansible_password": "hunter2)"_ba, ""_ba}) {
        const auto hosts = parseInventory(bytes);
        ASSERT_FALSE(hosts) << bytes.toStdString();
        EXPECT_THAT(hosts.error().cure.english().toStdString(), HasSubstr("ansible-inventory -i"));
        EXPECT_THAT(hosts.error().message.english().toStdString(), Not(HasSubstr("hunter2")));
    }
}

TEST(AnsibleInventory, NoGroupIsGuessedToBeOutsideProduction)
{
    using enum Environment;
    const std::vector<std::pair<const char*, Environment>> cases{
        {"prod|prod", Production},
        {"db_production|", Production},
        {"staging|kv_staging", Staging},
        {"pre_prod|preprod", Staging},
        {"test|tag_Env_qa", Test},
        {"test|", Untagged},
        {"test|staging", Untagged},
        {"prod test|prod", Untagged},
        {"test_runners|dev_tools", Untagged},
        {"non_prod|nonprod", Untagged},
        {"products|latest", Untagged},
        {"not_staging|not_staging", Untagged}};
    for (const auto& [hosts, expected] : cases) {
        std::vector<QStringList> groups;
        for (const QString& ofHost : test::text(hosts).split(u'|')) {
            groups.push_back(ofHost.split(u' ', Qt::SkipEmptyParts));
        }
        EXPECT_EQ(environmentOfGroups(groups), expected) << hosts;
    }
}

class InventoryProposal : public testing::Test {
protected:
    struct Said {
        const char* name = "";
        const char* groups = "";
        const char* own = "";      ///< its addresses
        const char* key = nullptr; ///< of its cluster; null: it does not run the system
        const char* members = "";
        bool leads = false;
        const char* login = nullptr;
    };

    static QStringList words(const char* list)
    {
        return test::text(list).split(u' ', Qt::SkipEmptyParts);
    }
    void add(const Said& said)
    {
        request.inventory.push_back(
            {.name = test::text(said.name),
             .login = test::text(said.login != nullptr ? said.login : said.name),
             .groups = words(said.groups),
             .ownGroups = words(said.groups).mid(0, 1)});
        HostSurvey survey{.ownNames = words(said.own)};
        if (said.key != nullptr) {
            Observation seen;
            seen.cluster.clusterKey = test::text(said.key);
            seen.self.memberKey = test::text(said.own);
            seen.self.leader = said.leads;
            survey.found.push_back({definition, {.result = seen}, words(said.members)});
        }
        surveys.emplace_back(survey);
    }
    /// "NAME ENVIRONMENT: LOGINS" for each cluster, and "NAME?" for each other host.
    std::vector<std::string> proposed()
    {
        request.sshConfig = folder.write(u"config"_s, "");
        proposal = proposeClusters(request, surveys);
        std::vector<std::string> lines;
        lines.reserve(proposal.clusters.size() + proposal.hosts.size());
        for (const ProposedCluster& cluster : proposal.clusters) {
            lines.push_back(u"%1 %2: %3"_s
                                .arg(cluster.file.name, toString(cluster.file.environment),
                                     cluster.logins.join(u' '))
                                .toStdString());
        }
        for (const HostRemark& host : proposal.hosts) {
            lines.push_back(host.name.toStdString() + '?');
        }
        return lines;
    }

    test::TempDir folder;
    systems::DefinitionPtr definition =
        std::make_shared<const systems::Definition>(systems::Definition{.id = u"demo"_s});
    ProposalRequest request;
    HostSurveys surveys;
    Proposal proposal;
};

TEST_F(InventoryProposal, ACopyWithTheKeyOfItsOriginalIsAnotherCluster)
{
    add({"db1", "orders prod", "10.0.0.1", "7", "10.0.0.2"});
    add({"db2", "orders prod", "10.0.0.2", "7", "10.0.0.1"});
    add({"db3", "copy staging", "10.0.1.1", "7", "10.0.1.2"});
    add({"db4", "copy staging", "10.0.1.2", "7", "10.0.1.1"});
    add({"db5", "", "10.0.2.1", "7", "", true});
    add({"db6", "", "10.0.2.2", "7", "", true});
    add({"web", "prod", "10.0.0.9"});
    EXPECT_THAT(proposed(),
                ElementsAre("copy staging: db3 db4", "demo@db5 untagged: db5",
                            "demo@db6 untagged: db6", "orders production: db1 db2", "web?"));
}

TEST_F(InventoryProposal, SitesWithTheSameAddressesStayApart)
{
    add({"a1", "a", "10.0.0.1 boot1", "a", "10.0.0.2"});
    add({"a2", "a", "10.0.0.2 boot2", "a", "10.0.0.1"});
    add({"b1", "b", "10.0.0.1 boot3", "b", "10.0.0.2"});
    add({"b2", "b", "10.0.0.2 boot4", "b", "10.0.0.1"});
    EXPECT_THAT(proposed(), ElementsAre("a untagged: a1 a2", "b untagged: b1 b2"));
}

TEST_F(InventoryProposal, ArbitersSilentAndUnlistedMembersBelongToIt)
{
    add({"arbiter", "kv test", "10.0.0.3"});
    add({"kv1", "kv test", "10.0.0.1", "k", "10.0.0.1 10.0.0.3 kv2 10.0.0.4"});
    add({"kv2", "kv test"});
    surveys.back() = fail(ErrorKind::Timeout, u"timeout"_s, u"No response"_s);
    EXPECT_THAT(proposed(), ElementsAre("kv untagged: arbiter kv1 kv2 10.0.0.4", "kv2?"))
        << "nothing says that the fourth host is for tests";
    EXPECT_TRUE(proposal.hosts.at(0).leavesDoubt());
}

TEST_F(InventoryProposal, AHostWithTwoNamesCountsOnce)
{
    add({"kv1", "kv", "10.0.0.1", "k", "10.0.0.2"});
    add({"kv1.example.com", "backed_up", "10.0.0.1", "k", "10.0.0.2"});
    add({"kv2", "kv", "10.0.0.2", "k", "10.0.0.1"});
    EXPECT_THAT(proposed(), ElementsAre("kv untagged: kv1 kv2"));
}

TEST_F(InventoryProposal, MembersBehindOtherAddressesAreNotListedTwice)
{
    add({"kv1", "", "192.168.0.1", "k", "10.0.0.2 10.0.0.3"});
    add({"kv2", "", "192.168.0.2", "k", "10.0.0.1 10.0.0.3"});
    EXPECT_THAT(proposed(), ElementsAre("demo@kv1 untagged: kv1 kv2 10.0.0.3"));
}

TEST_F(InventoryProposal, HostsThatNameNobodyAreJoinedByWhatTheyServe)
{
    add({"lb1", "edge", "10.0.0.1", "10.0.0.100", "", true});
    add({"lb2", "edge", "10.0.0.2", "10.0.0.100"});
    add({"lb3", "inner", "10.0.0.3", "10.0.0.200", "", true});
    EXPECT_THAT(proposed(), ElementsAre("edge untagged: lb1 lb2", "inner untagged: lb3"));
}

TEST_F(InventoryProposal, AStaleMemberOfAnotherClusterIsOnlyMentioned)
{
    add({"new", "", "10.0.0.1", "n", "old"});
    add({"old", "", "10.0.0.2", "o", ""});
    EXPECT_THAT(proposed(), ElementsAre("demo@new untagged: new", "demo@old untagged: old"));
    EXPECT_THAT(proposal.clusters.at(0).notes.at(0).english().toStdString(),
                HasSubstr("another cluster"));
}

TEST_F(InventoryProposal, HostsThatDifferOnlyByPortGetTheirNamesAsIds)
{
    add({"n1", "kv", "10.0.0.1", "k", "10.0.0.2", false, "127.0.0.1:2221"});
    add({"n2", "kv", "10.0.0.2", "k", "10.0.0.1", false, "127.0.0.1:2222"});
    ASSERT_THAT(proposed(), ElementsAre("kv untagged: "));
    const ClusterFileNode& second = proposal.clusters[0].file.nodes.at(1);
    EXPECT_EQ(second.id.value, u"n2");
    EXPECT_EQ(second.address.port(), 2222);
}

TEST_F(InventoryProposal, AClusterIsRecognisedUnderOtherAddressesAndKeepsItsName)
{
    add({"kv1", "kv", "10.0.0.1", "k", "10.0.0.2"});
    add({"kv2", "kv", "10.0.0.2", "k", "10.0.0.1"});
    add({"other", "main", "10.0.1.1", "o"});
    const HostList list{.name = u"main"_s, .hosts = words("10.0.0.1 root@10.0.0.2:22")};
    request.known = {{.id = ClusterId{u"1"_s}, .file = clusterOfHosts(*definition, list).value()}};
    ASSERT_THAT(proposed(), ElementsAre("main untagged: kv1 kv2", "main-demo untagged: other"));
    EXPECT_TRUE(proposal.clusters[0].known);
    EXPECT_FALSE(proposal.clusters[1].known);
}

} // namespace
} // namespace quorate::service
