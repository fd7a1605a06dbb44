// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/certificate/CertificateCheck.h"
#include "core/platform/feature/Inspections.h"
#include "core/system/HostChecks.h"
#include "core/system/Library.h"
#include "core/system/ScriptTools.h"
#include "tests/unit/certificate/Forge.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

using procedure::CheckOutcome;

TEST(ScriptTools, OnlyUnconditionalCallsAreRequired)
{
    for (const auto& [script, tools] :
         {std::pair{"a x | b 'c; d' \"e; f\"; X=1 g # h", "a b g"},
          {"v=$(a | b)\necho \"now $(c) ${v:-d e} $((f + 1))\"", "a b c"},
          {"if a; then b; else\n c\nfi\nfor i in x; do\n d\ndone\ne", "a e"},
          {"case $v in\n x) a ;;\n y | z) b ;;\nesac\nc", "c"},
          {"a || b\nc 2>/dev/null\nd || exit 1\ne &&\n f", "d e"},
          {"command -v a || exit 0\nb", ""},
          {"own() {\n a\n}\nown\nb <<end\nc\nend\nd \\\n e", "b d"},
          {"\"$tool\" x\n\"$unset\" y\ntimeout 5 a", "/opt/t a"},
          {"PATH=/opt:$PATH\na\n/opt/b", "/opt/b"},
          {"service_property Id", "systemctl"}}) {
        const QString linked = systems::Library::standard().linked(test::text(script));
        EXPECT_EQ(systems::toolsOf(linked, {{u"tool"_s, u"/opt/t"_s}}).certain.join(u' '),
                  test::text(tools))
            << script;
    }
    EXPECT_TRUE(systems::toolsOf(uR"("$package" --silent)"_s, {}).runsPackage);
    EXPECT_FALSE(systems::toolsOf(uR"(sh "$package")"_s, {}).runsPackage);
}

TEST(CertificateCheck, AnExpiredAuthorityCountsOnlyWhileItIsNeeded)
{
    const auto expired = [](test::CertificateWish wish) {
        wish.toDays = -1;
        return wish;
    };
    const auto outcomeWith = [](const test::Forged& leaf, const QByteArray& authorities) {
        return checkCertificates({}, {{.known = leaf.pem()}, {.known = authorities}}, test::kForged)
            .outcome;
    };
    const test::Forged old = test::forge(expired(test::authorityWish(u"Old"_s)));
    const test::Forged current = test::forge(test::authorityWish(u"New"_s));
    const QByteArray both = old.pem() + current.pem();
    EXPECT_EQ(outcomeWith(test::forge(test::serverWish(), &current), both), CheckOutcome::Passed);
    EXPECT_EQ(outcomeWith(test::forge(test::serverWish(), &old), both), CheckOutcome::Failed);
    EXPECT_EQ(outcomeWith(test::forge(expired(test::serverWish()), &current), both),
              CheckOutcome::Failed);
    EXPECT_EQ(outcomeWith(test::forge(test::serverWish(), &current), {}),
              CheckOutcome::NotVerified);
}

class HostPreflight : public LocalHosts {
protected:
    using Outcomes = std::map<QString, CheckOutcome>;

    /// Without the standard checks that depend on this computer.
    void define(const QByteArray& checks)
    {
        m_platform =
            open(definitionText("preflight:\n  packages: ~\n  space: ~\n  inventory: ~\n" + checks)
                     .replace("format: 1", "format: 2"));
    }
    Async<procedure::Inspection> start(const std::vector<Act>& acts)
    {
        return m_platform->offered<Inspections>().value()->inspect({.node = a, .acts = acts}, {});
    }
    Outcomes outcomes(const std::vector<Act>& acts)
    {
        Outcomes found;
        m_last = test::waitFor(start(acts)).value();
        for (const procedure::CheckResult& result : m_last.checks) {
            found[result.id] = result.outcome;
        }
        return found;
    }

    std::unique_ptr<Platform> m_platform;
    procedure::Inspection m_last;
};

TEST_F(HostPreflight, TheExitStatusDecides)
{
    define(R"(
  bad: {title: T, run: 'echo "line 3 is wrong" >&2; false; true'}
  good: {title: T, run: 'test "$actions:$package" = drain:'}
  open: {title: T, run: not_verified why}
  moot: {title: T, run: not_applicable}
  other: {title: T, run: 'false', before: install}
  later: {title: T, run: 'false', after: restart}
)");
    ASSERT_EQ(outcomes({act::Drain{}}), (Outcomes{{u"configuration"_s, CheckOutcome::NotVerified},
                                                  {u"bad"_s, CheckOutcome::Failed},
                                                  {u"good"_s, CheckOutcome::Passed},
                                                  {u"open"_s, CheckOutcome::NotVerified}}));
    EXPECT_EQ(m_last.checks.front().text.english(), u"line 3 is wrong"_s);
}

TEST_F(HostPreflight, ASlowCheckDoesNotHoldUpPolls)
{
    define("  slow: {title: T, run: 'cd " + path("a").toUtf8()
           + "; echo >begun; until [ -e go ]; do sleep 0.1; done'}\n");
    const auto asked = start({act::Drain{}});
    ASSERT_TRUE(test::waitUntil([this] { return !read("a/begun").isEmpty(); }));
    EXPECT_TRUE(test::waitFor(m_platform->observe(a, {})).has_value());
    EXPECT_FALSE(asked.isFinished());
    write("a/go", {});
    EXPECT_EQ(test::waitFor(asked).value().checks.at(0).outcome, CheckOutcome::Passed);
}

TEST_F(HostPreflight, AMissingToolBlocksUnlessAnEarlierStepMayInstallIt)
{
    define({});
    const act::Command use{.run = {u"no-such-tool drain"_s}};
    const act::Command install{.run = {u"true"_s}, .installs = true};
    EXPECT_EQ(outcomes({use, install}).at(u"tools"_s), CheckOutcome::Failed);
    EXPECT_EQ(outcomes({install, use}).at(u"tools"_s), CheckOutcome::NotVerified);
}

TEST_F(HostPreflight, AnActionsCheckCanGiveUp)
{
    const act::Command gate{.check = {systems::Library::standard().linked(u"give_up"_s)},
                            .checkSeconds = 3600};
    EXPECT_EQ(codeOf(carryOut(*open(), gate)), u"check-failed"_s);
}

TEST(StandardHostChecks, ApplyToFormatOneAndSpareAServiceThatALaterStepStarts)
{
    const act::Command start{.run = {u"systemctl start \"$name\""_s},
                             .variables = {{u"name"_s, u"mydb"_s}}};
    const auto isSpared = [](const std::vector<Act>& acts) {
        const auto due =
            systems::dueChecks(*definitionOf(definitionText()), {.acts = acts}, {}, {});
        return due.checks.at(0).run.text.contains(u"mydb");
    };
    EXPECT_TRUE(isSpared({act::Reboot{}, start}));
    EXPECT_FALSE(isSpared({start, act::Reboot{}}));
}

} // namespace
} // namespace quorate::platform::described
