// SPDX-License-Identifier: GPL-3.0-or-later
// Reads our PDFs back with Poppler's programs.
#include "core/metering/report/Sheet.h"

#include "core/base/PlainFile.h"
#include "core/report/ChangeRequest.h"
#include "core/system/Definition.h"
#include "core/system/Folders.h"
#include "tests/support/ChildProcess.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/Samples.h"
#include "tests/unit/report/Runs.h"

namespace quorate::report {
namespace {

using testing::HasSubstr;
using testing::Not;

class Pdf : public testing::Test {
protected:
    /// A report with a row for each user.
    void write(const QStringList& users, const Cover& cover = {})
    {
        const Sheet sheet{.heads = {test::text("User"), test::text("Start")},
                          .count = std::size_t(users.size()),
                          .row = [&users](std::size_t row) {
                              return QVariantList{users.at(qsizetype(row)), moment(86'400'000)};
                          }};
        writeSheets({sheet}, cover);
    }
    void writeSheets(const std::vector<Sheet>& sheets, const Cover& cover = {})
    {
        m_file = m_folder.write(test::text("report.pdf"),
                                toPdf(cover, sheets, metering::Zone()).value());
    }
    /// The text of each page, without white space and continuation marks.
    QStringList pagesOf(const doc::Document& document)
    {
        m_file = m_folder.write(test::text("document.pdf"), doc::toPdf(document).value());
        QStringList pages = QString::fromStdString(copiedText()).split(u'\f');
        std::ranges::transform(pages, pages.begin(), dense);
        return pages;
    }
    static QString dense(const QString& text)
    {
        return text.simplified().remove(u' ').remove(u'↪');
    }
    /// What a reader finds when it searches or copies.
    std::string copiedText()
    {
        return poppler("pdftotext", {test::text("-layout"), m_file, test::text("-")});
    }
    /// The first page as pixels.
    std::string picture() { return poppler("pdftoppm", {test::text("-gray"), m_file}); }
    /// The left edge of the first `word` on the page.
    double leftOf(const char* word)
    {
        const QString boxes = QString::fromStdString(
            poppler("pdftotext", {test::text("-bbox"), m_file, test::text("-")}));
        return boxes.split(u'\n')
            .filter(test::text(">%1<").arg(test::text(word)))
            .value(0)
            .section(u'"', 1, 1)
            .toDouble();
    }
    std::string fonts() { return poppler("pdffonts", {m_file}); }

private:
    static std::string poppler(const char* program, const QStringList& arguments)
    {
        const test::ProgramOutcome outcome = test::runProgram(test::text(program), arguments);
        EXPECT_EQ(outcome.exitCode, 0);
        EXPECT_EQ(outcome.errors.toStdString(), "") << "the PDF is malformed";
        return outcome.output.toStdString();
    }

    test::TempDir m_folder;
    QString m_file;
};

TEST_F(Pdf, NamesCanBeSearchedAndCopied)
{
    const QStringList names =
        test::text("Иван Ёлкин|Γιώργος Ψυχάρης|Łukasz Żółć|Işıl Çağrı İnce|Nguyễn Thị Hường|a(b\\")
            .split(u'|');
    write(names + QStringList{test::text("Zoe\u0308")}, {.title = test::text("Отчёт")});
    const std::string copied = copiedText();
    for (const QString& name : names) {
        EXPECT_THAT(copied, HasSubstr(name.toStdString()));
    }
    EXPECT_THAT(copied, HasSubstr("Zo\u00eb"));
    EXPECT_THAT(copied, HasSubstr("Отчёт"));
    EXPECT_THAT(copied, Not(HasSubstr("cannot display")));
    EXPECT_THAT(fonts(), testing::ContainsRegex("DejaVuSans.*Identity-H +yes")) << "embedded";
}

TEST_F(Pdf, LettersWithTwoAccentsKeepThem)
{
    write({test::text("Nguyễn")});
    const std::string withAccents = picture();
    write({test::text("Nguyen")});
    EXPECT_TRUE(withAccents != picture());
}

TEST_F(Pdf, MarksAndExplainsWhatItCannotDisplay)
{
    write(test::text("cjk山田|emoji😀|rtlשל|line\nbreak").split(u'|'));
    const std::string copied = copiedText();
    EXPECT_THAT(copied, HasSubstr("cjk\ufffd\ufffd "));
    EXPECT_THAT(copied, HasSubstr("emoji\ufffd "));
    EXPECT_THAT(copied, HasSubstr("rtl\ufffd\ufffd "));
    EXPECT_THAT(copied, HasSubstr("line\\nbreak"));
    EXPECT_THAT(copied, HasSubstr("\ufffd marks a character that this PDF cannot display"));
}

TEST_F(Pdf, LongTextStaysOnThePageAndLeavesOtherColumnsWhole)
{
    const QString endless(100'000, u'ж');
    write({endless}, {.lines = {QString(300, u'щ')}});
    const std::string copied = copiedText();
    EXPECT_THAT(copied, HasSubstr("ж…"));
    EXPECT_THAT(copied, HasSubstr("1970-01-02"));
    EXPECT_EQ(QString::fromStdString(copied).count(u'щ'), 300);
}

TEST_F(Pdf, EveryPageHasTheHeadingsAndItsNumber)
{
    write(QStringList(150, test::text("anna")));
    const QString copied = QString::fromStdString(copiedText());
    EXPECT_EQ(copied.count(test::text("anna")), 150);
    EXPECT_EQ(copied.count(test::text("User")), 3);
    EXPECT_TRUE(QString(copied).remove(u' ').contains(test::text("Page3of3")));
}
TEST_F(Pdf, CentresEachDateUnderItsBar)
{
    UsageChart chart;
    for (qint64 day = 0; day < 3; ++day) { // 31 January to 2 February
        chart.bars.push_back({(day + 30) * metering::kDayMs, (day + 31) * metering::kDayMs, 1});
    }
    writeSheets({}, {.charts = {chart}});
    const double barWidth = leftOf("Feb") - leftOf("Jan");
    ASSERT_GT(barWidth, 0);
    EXPECT_NEAR((leftOf("Jan") - leftOf("0")) / barWidth, 0.5, 0.1);
}

TEST_F(Pdf, OmitsEmptyTablesAndColumnsAndAlignsNumbers)
{
    const Sheet hours{
        .heads = {test::text("User"), test::text("Cluster"), test::text("Hours")},
        .count = 2,
        .row = [](std::size_t row) {
            return QVariantList{test::text("anna"), QString(), row == 0 ? 1234.5 : 7.0};
        }};
    writeSheets({hours, {.title = test::text("Denials"), .heads = {test::text("Reason")}}});
    const QString copied = QString::fromStdString(copiedText());
    EXPECT_THAT(copied.toStdString(), Not(testing::ContainsRegex("Cluster|Denials|Reason")));
    const QStringList rows = copied.split(u'\n').filter(test::text("anna"));
    ASSERT_EQ(rows.size(), 2);
    EXPECT_TRUE(rows[0].endsWith(test::text(" 1,234.50")) && rows[1].endsWith(test::text(" 7.00")));
    EXPECT_LT(rows[0].lastIndexOf(u' '), rows[1].lastIndexOf(u' ')) << "right-aligned";
}

procedure::Plan releasedPlan(const QString& name)
{
    const QString path =
        test::sourcePath(u"tests/golden/procedure/released/%1-3.plan.yaml"_s.arg(name));
    return procedure::planFromYaml(readPlainFile(path, 1'000'000).value(), path).value();
}

TEST_F(Pdf, TheFirstPageOfAChangeRequestHasAllThatABoardNeeds)
{
    std::vector plans{releasedPlan(u"etcd-upgrade"_s), releasedPlan(u"mss-replicated"_s)};
    plans.push_back(
        procedure::makePlan(test::shippedProcedure(u"mss-appliance"_s),
                            test::sampleSnapshot(SystemKind::Mss, 50, test::kOld),
                            test::samplePackage(SystemKind::Mss, test::kOld, test::kNew),
                            test::sampleOptions())
            .value());
    for (procedure::Plan& plan : plans) {
        plan.ticket = u"Заявка <b>%1"_s;
        plan.window.latestEnd = plan.plannedAt;
        plan.steps.front().pointOfNoReturn = true;
        const QStringList pages = pagesOf(changeRequest(plan, plan.plannedAt + Seconds(1)));
        QStringList wanted{plan.ticket,
                           plan.targetVersion.toString(),
                           plan.userImpact.english(),
                           plan.undo.english(),
                           procedure::planHash(plan),
                           u"This window has passed"_s,
                           u"Point of no return Step 0001"_s};
        for (const procedure::CheckSpec& check : plan.checks) {
            wanted.append(check.title.english());
        }
        for (const QString& text : wanted) {
            EXPECT_TRUE(pages.first().contains(dense(text))) << text.toStdString();
        }
        const QString runbook = pages.mid(1).join(QString());
        for (const procedure::PlanStep& step : plan.steps) {
            EXPECT_TRUE(runbook.contains(step.id.value + step.node.value_or(NodeId{}).value));
        }
        EXPECT_TRUE(toHtml(changeRequest(plan, {})).contains(u"Заявка &lt;b&gt;%1</h1>"));
    }
}

TEST_F(Pdf, AChangeRequestUnderstatesNothing)
{
    procedure::Plan plan = releasedPlan(u"etcd-upgrade"_s);
    for (procedure::PlanStep& step : plan.steps) {
        step.expected = {};
    }
    plan.steps.front().expected = Seconds(176);
    plan = procedure::withStart(plan, plan.plannedAt, {}).value();
    const QString notice = u"The configuration was not tested"_s;
    const QString page = pagesOf(changeRequest(plan, {}, {Text(notice)})).first();
    for (const QString& text :
         {notice, u"duration: 3 min"_s, u"3 nodes), reached through"_s, u"Intended start"_s,
          u"loses everything written"_s, u"Not verified"_s, u"not the checksum"_s}) {
        EXPECT_TRUE(page.contains(dense(text))) << text.toStdString();
    }
}

/// Those of a shipped system that can be made for three healthy nodes.
std::vector<procedure::Plan> shippedPlans(const QString& system)
{
    const auto definition = systems::readDefinition(u":/quorate/systems/"_s + system).value();
    std::vector<procedure::Plan> plans;
    for (const auto& read : systems::readProcedures(*definition, nullptr, nullptr)) {
        procedure::Procedure method = read.value();
        method.paths.clear();
        method.requirements = {};
        ClusterSnapshot cluster = test::sampleSnapshot(SystemKind{system}, 3, test::kOld);
        cluster.identity.platform = method.platform;
        cluster.identity.rules = definition->rules;
        cluster.identity.definitionSha256 = definition->sha256;
        const auto package =
            method.needsPackage
                ? std::optional(test::samplePackage(method.system, test::kOld, test::kNew))
                : std::nullopt;
        procedure::PlanOptions options = test::sampleOptions();
        options.variables = {
            {u"scheme"_s, u"https"_s}, {u"port"_s, u"443"_s}, {u"context"_s, u"mss"_s}};
        if (!method.targetFrom.isEmpty()) {
            options.parameters[method.targetFrom] = test::kNew.toString();
        }
        if (const auto plan = procedure::makePlan(method, cluster, package, options)) {
            plans.push_back(*plan);
        }
    }
    return plans;
}

TEST_F(Pdf, TheSummaryOfAVendorsPlanFitsOnOnePageAndItsCommandsStayWhole)
{
    for (const QString& system :
         u"ciphertrust key-manager mss-legacy mss-linux mss-vm pulse-secure"_s.split(u' ')) {
        SCOPED_TRACE(system.toStdString());
        const std::vector<procedure::Plan> plans = shippedPlans(system);
        const auto longest =
            std::ranges::max_element(plans, {}, &procedure::Plan::expectedDuration);
        ASSERT_NE(longest, plans.end());
        const QStringList pages = pagesOf(changeRequest(*longest, {}));
        EXPECT_TRUE(pages.at(1).startsWith(u"Runbook"));
        EXPECT_TRUE(pages.filter(u"[redacted]").isEmpty());
    }
}

TEST_F(Pdf, LongTextsAndCommandsLoseNothingAndLeaveTheDigestOnTheFirstPage)
{
    procedure::Plan plan = releasedPlan(u"etcd-upgrade"_s);
    plan.userImpact = u"щщщ "_s.repeated(2000);
    std::get<act::Command>(*plan.steps.front().act).run.text = QString(9000, u'ж');
    const QStringList pages = pagesOf(changeRequest(plan, {}));
    EXPECT_TRUE(pages.first().contains(dense(plan.undo.english())));
    EXPECT_TRUE(pages.first().contains(procedure::planHash(plan)));
    EXPECT_EQ(pages.join(u' ').count(u'щ'), 6000);
    EXPECT_EQ(pages.join(u' ').count(u'ж'), 9000);
}

TEST_F(Pdf, TheRunReportBeginsWithItsTicketAndIncident)
{
    test::SampleRun run = test::faultyRun(simulate::FaultKind::ReturnsOld);
    run.plan.ticket = u"CHG-7"_s;
    const Replayed made = test::replayed(run);
    EXPECT_THAT(
        pagesOf(runDocument(made.view, run.plan, run.endedAt, made.history)).first().toStdString(),
        testing::ContainsRegex("TicketCHG-7.*IncidentTherunwasstopped"));
}

TEST(ChangeRequest, HidesPasswordsButNotReferencesToThem)
{
    procedure::Plan plan = releasedPlan(u"etcd-upgrade"_s);
    auto& command = std::get<act::Command>(*plan.steps.front().act);
    plan.parameters[u"admin-password"_s] = u"canary one"_s;
    plan.steps.back().title = u"Sign in with canary one or canary3"_s;
    command.variables[u"endpoint"_s] = u"https://root:canary2@db:2379"_s;
    command.run.text = u"tool --password canary3\ntoken=$(cat /run/token)"_s;
    const QString page = toHtml(changeRequest(plan, {}));
    EXPECT_FALSE(page.contains(u"canary"));
    EXPECT_TRUE(page.contains(u"token=$(cat /run/token)"));
    EXPECT_TRUE(page.contains(u"https://root:[redacted]@db:2379"));
}

} // namespace
} // namespace quorate::report
