// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tidy/Texts.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::tidy {
namespace {

struct NoText {
    const char* path; ///< pattern; empty: every file
    const char* text; ///< pattern; empty: all of the file
};

/// Several words that no person reads: they are for other programs, or for us.
constexpr NoText kNoTexts[] = {
    {"^core/(base/Assert|run/Effects|simulate/(Driver|Model|Operator|Scenarios|Looks))", ""},
    {"^core/(metering/(TableHead|Packed)|procedure/Words)", ""}, // lists of words and fields
    // The log and the support bundle are in English.
    {"^core/(base/Log|service/runner/RunLog)", ""},
    {"^core/service/SupportBundle", "^Created: |Not included: |^The store %1 does not exist"},
    {"^core/(net/Handshake|store/Activity|platform/described/action/Jobs)", R"(^\[%1|^start job )"},
    {"^core/procedure/plan/PlanRead", "^(id|format|freshness) [a-z0-9 -]+$"},
    {"^core/procedure/check/Checks", "^bytes-min "},
    {"^core/(procedure|run|system)/",
     "^(node nodes |all first |operation-failed |url method |Bearer )"},
    {"^core/system/(StandardProcedures|check/)", // lists of fields and variables
     "^(like |ok status |found settings |service seconds$|package package_dir|first_node |address "
     "user )"},
    {"^core/system/(Jq|check/Scripts)", "^1:1: |^%1:%2:1: "}, // places in files
    {"^core/(system/Library|platform/described/|run/View)",
     R"(^set -[eu]$|\bq_main\b|^\[ -z |^# ssh )"}, // shell
    {"^core/platform/",
     R"(^ count=1 |\| (map|tonumber)|^not supported for learner$)"}, // dd, jq, etcd
    {"^app/quoratectl/commands/", "^quoratectl (run (confirm|discard)|task) |^cancel --now$"},
    {"^app/quoratectl/commands/answer/", "^(cleanup|issue|maintenance) [a-z]+$"}, // their names
    {"^app/quoratectl/commands/recovery/", "^quoratectl [a-z]|^%1:? --"},
    {"^core/(domain/Updates|system/)", "^(ready held|file-name file-text|service key) "},
    {"^core/platform/described/", "^(sed -n|sh -ec|rm -rf|list_updates|/old-key) "}, // shell
    {"^core/platform/described/certificate/HostCertificateFiles",
     "^(upload|remove unused) certificate"}, // log
    {"^core/run/detail/Cancelling", "^cspctl "},
    {"^core/platform/described/query/HostLogs",
     "^when did it end: $"},                                     // a command's name in the log
    {"^core/product/LogText", R"(^\]: Stopped $)"},              // what systemd writes
    {"^core/service/cluster/Doors", "^#!/bin/sh\n|^ && exec $"}, // shell
    {"^core/os/LoginEnvironment", "^printf "},
    {"^core/base/ShellQuote", "^set -u$"},
    {"^core/system/(HostChecks|check/Scripts)",
     "^(dd readlink|restart install|host_inventory|leader leaving) "},
    {"^core/system/read/Components", "\\| sed "},
    {"^core/platform/described/query/Inspector", "^Not verified: $"}, // what a definition's jq says
    {"^core/platform/described/trial/StepReader", // what jq and shells say, and shell
     R"(^(Not verified: |parameter not set\|unbound variable|set \+e\n)$)"},
    {"^core/platform/described/host/Tape", R"(\| flatten \|)"}, // jq
    {"^core/service/trial/ClusterTest", "^The recording has no response$"},
    {"^core/system/(Shape|check/ClusterRecording)", // lists of fields, and a comment in the file
     "^(string number |understood finds-fault |status text |format system |# The responses of )"},
    {"^core/system/check/Pseudonyms", // patterns, words that stay, and a marker in the file
     R"(\[ _-\]\?|^_-\]\?name|^ localhost localdomain |^\[redacted %1\]$)"},
    {"^app/quoratectl/commands/ClusterTrial", "^quoratectl system test --cluster $"},
    {"^core/metering/report/Sheet", ""},         // PDF
    {"^core/report/PdfWriter", "begin|endcmap"}, // a character map
    {"^core/(metering/)?store/",
     "\\b(SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER|PRAGMA|BEGIN|FROM|WHERE|ORDER BY|AND|JOIN|"
     "VALUES|LIMIT|LOCK TABLE|TEXT|INTEGER|BIGINT|SET)\\b| = \\?|^[a-z_]+(, [a-z_]+){3}"},
    {"^core/store/(Migrations|RunIndex)",
     R"( ON run_index |\bNEW\.|instr\(|[<=] \?$| IN \()"}, // SQL
    {"^core/domain/Updates", "^ low "},                    // severities of advisories
    {"^core/service/(alert/ActivityFeed|estate/GroupHints)", R"(^\^.*\$$)"}, // patterns
    {"^core/platform/.*/KubeClient", "'GMT'"},
    {"^core/(ssh/|platform/described/)",
     R"(\bq_[a-z]|\b(eval|exec|printf|exit)\b[ ;]|\$[?(Q]|^[;&| ]+[a-z]+ )"}, // shell
    {"^core/(package/Gpgv|ssh/Client)", R"(^--homedir |^; fi)"},
    {"^app/quoratectl/", "^(VIOLATION|(run|rollout|cert|meter|alerts) [a-z-]+$|--set \"%1\"$)"},
    {"^app/quoratectl/commands/", // their names
     "^(clusters?|system|node|package|product|service|backup|replication|member) [a-z-]+$"},
    // Documents and tools that are always in English.
    {"^core/report/(ChangeRequest|Incidents|PlanParts|Runbook|RunDocument|LinkedRuns|document/|"
     "change/)",
     ""},
    {"^core/(report/(Html|PackageChanges|VotersChart|History|Evidence|released/)|procedure/plan/"
     "PlanText|certificate/"
     "BoardFiles)",
     ""},
    {"^(app/quorate/(DemoDriver|RolloutDemo|main)|ui/common/SceneRenderer|core/service/alert/"
     "Metrics)",
     ""},
    // Names, formats and commands.
    {"", "^(CipherTrust Manager|Sentinel RMS|Microsoft Teams|Sans Serif|Quorate evidence, %1)$"},
    {"^core/product/Activation", "^(Automated Sign-On|Advanced Authentication|Terminal ID)"},
    {"", "yyyy|HH:mm|^%1 (min|h %2 min)$|^%1/system.yaml:|^(ingress|ConfigMap) %1/|^%1: client-"},
    {"^app/quoratectl/",
     R"(^quoratectl(: %1| %1\n%2\n| run %1: %2| cluster lease-namespace NAME| cert request -o FILE)$|^ *--[a-z])"},
    {"^app/quoratectl/Help", "^(node|backup) [a-z]+$|^[a-z0-9@-]+ --"}, // names and examples
    {"^app/quoratectl/Output", "^quoratectl upgrade --"},
    {"^app/quoratectl/Arguments", "^(system|product|backup|replication) [a-z-]+$"},
    {"^ui/cluster/ChangeQuestion", "^%1: no. %2$"},                              // the log
    {"^core/service/certificate/ExchangeRestore", "^the previous certificate$"}, // JSON
    {"^core/service/change/StepEntries", "^: "}, // how the releases worded activity entries
    // Stored words, and what is matched in a server's response.
    {"", "^(cut off|not ready|not serving|rule broken|out of reach|licence log|table of "
         "events|control plane)$"},
    {"^core/(run/Machine|service/runner/Runner)", "^%1, (run|home) %2$"},
    {"^core/service/alert/WorkAlerts", "^cert renew$"},
    {"^core/service/team/OtherRunWatch", "^, home $"},
    {"^core/(certificate/X509|procedure/(Paths|load/LoaderSteps))",
     R"(^(\(no name\)|, one minor at a time|start-service stop-service)$)"},
    {"^core/(net/CurlError|run/EventJson)",
     "^(unknown ca|alert protocol version|so this output may be incomplete.)$"},
    {"^core/platform/kubernetes/(act/DrainPlan|observe/(Merge|NodeRoles))",
     "^(because it is|disruption budget$|connection |transport is|no leader$|deadline |timed "
     "out$|etcd member $)"},
    {"", "^\\s*<|</|=\"%"}, // HTML and SVG
    {"", "^(Authorization|Content-Type|Tus-Resumable): |^(POST|DELETE) /|^etcd: |^\\(\\["},
};

bool isForPrograms(const QString& path, const QString& text)
{
    static const auto patterns = [] {
        std::vector<std::pair<QRegularExpression, QRegularExpression>> made;
        for (const NoText& each : kNoTexts) {
            made.emplace_back(QLatin1String(each.path), QLatin1String(each.text));
        }
        return made;
    }();
    return std::ranges::any_of(patterns, [&](const auto& each) {
        return each.first.match(path).hasMatch() && each.second.match(text).hasMatch();
    });
}

bool isProse(const QString& text)
{
    static const QRegularExpression word(QStringLiteral("[a-z]{2}"));
    return text.trimmed().contains(QLatin1Char(' ')) && word.match(text).hasMatch();
}

QString unescaped(QString text)
{
    return text.replace(QLatin1String("\\\""), QLatin1String("\""))
        .replace(QLatin1String("\\n"), QLatin1String("\n"))
        .replace(QLatin1String("\\t"), QLatin1String("\t"))
        .replace(QLatin1String("\\\\"), QLatin1String("\\"));
}

} // namespace

QStringList untranslatedIn(const SourceText& source)
{
    static const QRegularExpression asked(QStringLiteral(
        R"((\btr\(|_TR_NOOP\(|(\btr|\btranslate|TRANSLATE_NOOP)\((\s*"\s*")+,)\s*$)"));
    const QString code = source.code.join(QLatin1Char('\n'));
    const QString written = source.uncommented.join(QLatin1Char('\n'));
    QStringList texts;
    qsizetype end = 0; // of the literal before
    for (qsizetype open = code.indexOf(QLatin1Char('"')); open >= 0;
         open = code.indexOf(QLatin1Char('"'), end)) {
        const QString before =
            code.mid(std::max<qsizetype>(open - 600, 0), std::min<qsizetype>(open, 600));
        QString text;
        // Literals that follow each other are one.
        for (qsizetype next = open; next >= 0;) {
            const qsizetype close = code.indexOf(QLatin1Char('"'), next + 1);
            text += written.mid(next + 1, close - next - 1);
            end = close + 1;
            const qsizetype after = code.indexOf(QLatin1Char('"'), end);
            next = after >= 0 && code.mid(end, after - end).trimmed().isEmpty() ? after : -1;
        }
        if (before.endsWith(QLatin1Char('R'))
            || before.trimmed().endsWith(QLatin1String("include"))) {
            continue;
        }
        text = unescaped(text);
        if (isProse(text) && !asked.match(before).hasMatch() && !isForPrograms(source.path, text)) {
            texts.append(text);
        }
    }
    return texts;
}

} // namespace quorate::tidy
