// SPDX-License-Identifier: GPL-3.0-or-later
// The sentence on top of the Products tab.
#include "tests/unit/product/ProductSamples.h"

#include "core/product/InstalledProducts.h"
#include "core/product/RunningServices.h"

namespace quorate::product {
namespace {

class Summaries : public testing::Test {
protected:
    void SetUp() override
    {
        for (const char* name : {"a", "b", "c"}) {
            NodeRecord record{.id = NodeId{text(name)}, .name = text(name), .address = text("a:1")};
            record.last = Observation{.node = record.id};
            snapshot.nodes.push_back(record);
            nodes.push_back(node(name, {"host 14.1.0", "extra 14.1.0"}));
        }
    }
    static Workload service(const char* name, int ready)
    {
        return {.kind = text("service"),
                .name = text(name),
                .wanted = 3,
                .ready = ready,
                .updated = ready,
                .nodes = text("a b c").split(u' ').mid(0, ready)};
    }
    [[nodiscard]] Summary ofServices(const std::vector<Workload>& workloads) const
    {
        return summaryOf(Inventory{.workloads = workloads}, snapshot);
    }
    [[nodiscard]] Summary ofProducts() const { return summaryOf(nodes, snapshot, now); }
    static std::string said(const Summary& summary)
    {
        return sentenceOf(summary).english().toStdString();
    }

    const TimePoint now = fromIso(text("2027-01-10T00:00:00Z")).value();
    ClusterSnapshot snapshot;
    std::vector<NodeProducts> nodes;
};

TEST_F(Summaries, AreGoodOnlyIfEveryListHasBeenRead)
{
    const Summary services = ofServices({service("web", 3), service("db", 3)});
    const Finding fine = headlineOf({services, ofProducts()});
    EXPECT_EQ(fine.mark, Mark::Good);
    EXPECT_EQ(fine.text, text("2 services run on 3 nodes"));
    EXPECT_EQ(fine.detail, text("2 products are the same on every node."));
    const Summary unread = unreadSummary(text("the products"), text("Refused"), std::nullopt);
    EXPECT_EQ(headlineOf({services, unread}).mark, Mark::Unknown);
    EXPECT_EQ(said(unread), "Quorate cannot read the products. Refused.");
    EXPECT_EQ(headlineOf({ofServices({})}).mark, Mark::Unknown);
}

TEST_F(Summaries, LeadWithTheWorstAndNeverLeaveOutWhatIsUnknown)
{
    const Finding headline = headlineOf(
        {unreadSummary(text("the licences"), text("Refused"), std::nullopt),
         ofServices({service("p", 2), service("q", 2), service("r", 1), service("s", 0)})});
    EXPECT_EQ(headline.mark, Mark::Bad);
    EXPECT_EQ(headline.item, text("service /s"));
    EXPECT_EQ(headline.detail, text("p runs only 2 of 3 instances. q runs only 2 of 3 instances. "
                                    "There is 1 more finding. Quorate cannot read the licences. "
                                    "Refused."));
}

TEST_F(Summaries, DoNotCallAServiceOnASilentNodeStopped)
{
    snapshot.nodes.back().error = makeError(ErrorKind::Transport, {}, text("down"));
    EXPECT_EQ(said(ofServices({service("web", 2)})),
              "No response from c, so this list is incomplete.");
    EXPECT_EQ(headlineOf({ofServices({service("web", 1)})}).mark, Mark::Warning);
}

TEST_F(Summaries, NameAnObsoleteFileOnceForAllNodes)
{
    nodes = {node("a", {"host 14.2.0", "host 14.1.0"}), node("b", {"host 14.2.0", "host 14.1.0"}),
             node("c", {"host 14.2.0", "host 14.1.0"})};
    EXPECT_EQ(said(ofProducts()), "An obsolete file of host may disconnect users on a, b and c.");
    EXPECT_EQ(headlineOf({ofProducts()}).remedy, Finding::Remedy::Sync);
}

TEST_F(Summaries, TellAMissingProductFromAnUnknownOne)
{
    nodes[2] = node("c", {"host 14.1.0"});
    EXPECT_EQ(said(ofProducts()), "extra is missing on c.");
    EXPECT_EQ(installedProducts(snapshot, nodes, now).front().version.text, text("Missing on c"));
    nodes[2] = node("c", {});
    nodes[2].error = makeError(ErrorKind::Transport, {}, text("down"));
    EXPECT_EQ(said(ofProducts()), "The products on c are unknown.");
    EXPECT_EQ(installedProducts(snapshot, nodes, now).front().version.mark, Mark::Unknown);
}

TEST_F(Summaries, JudgeTheFileThatExpiresFirst)
{
    nodes[0].activations[0].validUntil = now + std::chrono::days(400);
    nodes[1].activations[0].validUntil = now + std::chrono::days(5);
    EXPECT_EQ(said(ofProducts()), "The licence host expires soon.");
    nodes[2].activations[0].validUntil = now - std::chrono::days(1);
    EXPECT_EQ(headlineOf({ofProducts()}).mark, Mark::Bad);
    EXPECT_EQ(installedProducts(snapshot, nodes, now).front().term.text,
              text("Expired on 2027-01-09"));
}

TEST_F(Summaries, DoNotCallLicencesValidWhileANodeIsSilent)
{
    LicenceList list{.licences = {{.name = text("KMIP"), .isValid = true}}};
    EXPECT_EQ(said(summaryOf(list, now)), "1 licence is valid.");
    list.problems = {text("c did not respond")};
    EXPECT_EQ(headlineOf({summaryOf(list, now)}).mark, Mark::Unknown);
}

TEST_F(Summaries, GiveAnEventToTheWorkloadWithTheLongestMatchingName)
{
    const auto deployment = [](const char* name) {
        return Workload{.kind = text("deployment"), .nameSpace = text("shop"), .name = text(name)};
    };
    const Inventory inventory{
        .workloads = {deployment("web"), deployment("web-cache"), service("ssh", 3)},
        .events = {{.object = text("pod shop/web-cache-1")},
                   {.object = text("pod other/web-1")},
                   {.object = text("deployment shop/web")},
                   {.object = text("a ssh")}}};
    const auto only = [&inventory](std::size_t at) { return std::vector{inventory.events[at]}; };
    EXPECT_TRUE(eventsOf(inventory.workloads[0], inventory) == only(2));
    EXPECT_TRUE(eventsOf(inventory.workloads[1], inventory) == only(0));
    EXPECT_TRUE(eventsOf(inventory.workloads[2], inventory) == only(3));
}

} // namespace
} // namespace quorate::product
