// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/CertificateText.h"

#include "app/quoratectl/Output.h"
#include "core/base/PlainFile.h"
#include "core/net/TrustStore.h"

namespace quorate::ctl {

using certificate::Certificate;
using certificate::Problem;

namespace {
constexpr int kDaysMax = 100'000; ///< our own limit; anything larger is a typo
} // namespace

QString dayText(TimePoint time) { return toIso(time).left(10); }

QJsonObject certificateJson(const Certificate& certificate, TimePoint now)
{
    return {{QStringLiteral("name"), certificate.name},
            {QStringLiteral("subject"), certificate.subject},
            {QStringLiteral("issuer"), certificate.issuer},
            {QStringLiteral("names"), QJsonArray::fromStringList(certificate.names)},
            {QStringLiteral("notBefore"), toIso(certificate.notBefore)},
            {QStringLiteral("notAfter"), toIso(certificate.notAfter)},
            {QStringLiteral("daysLeft"), certificate::daysUntil(certificate.notAfter, now)},
            {QStringLiteral("authority"), certificate.isAuthority},
            {QStringLiteral("key"), certificate.key},
            {QStringLiteral("signature"), certificate.signature},
            {QStringLiteral("serial"), certificate.serial},
            {QStringLiteral("sha256"), QString::fromLatin1(certificate.sha256.toHex())}};
}

QJsonArray certificatesJson(const std::vector<Certificate>& certificates, TimePoint now)
{
    QJsonArray list;
    for (const Certificate& certificate : certificates) {
        list.append(certificateJson(certificate, now));
    }
    return list;
}

QJsonArray problemsJson(const std::vector<Problem>& problems)
{
    QJsonArray list;
    for (const Problem& problem : problems) {
        list.append(
            QJsonObject{{QStringLiteral("code"), problem.code},
                        {QStringLiteral("text"), problem.text},
                        {QStringLiteral("cure"), problem.cure},
                        {QStringLiteral("severity"),
                         problem.isError ? QStringLiteral("error") : QStringLiteral("warning")}});
    }
    return list;
}

void printProblems(const std::vector<Problem>& problems)
{
    for (const Problem& problem : problems) {
        print(QStringLiteral("  %1  %2. %3")
                  .arg(problem.isError ? QStringLiteral("error  ") : QStringLiteral("warning"),
                       problem.text, problem.cure));
    }
}

void printCertificate(const Certificate& certificate, TimePoint now)
{
    const int left = certificate::daysUntil(certificate.notAfter, now);
    const QString rest =
        left >= 0 ? Text::tr("%1 days left").arg(left) : QStringLiteral("expired");
    printHead(certificate.name);
    print(Text::tr("  subject    %1").arg(certificate.subject));
    print(Text::tr("  issuer     %1").arg(certificate.issuer));
    if (!certificate.names.isEmpty()) {
        print(Text::tr("  for        %1").arg(certificate.names.join(QStringLiteral(", "))));
    }
    print(Text::tr("  valid      %1 to %2 (%3)")
              .arg(dayText(certificate.notBefore), dayText(certificate.notAfter), rest));
    print(Text::tr("  key        %1, signed with %2")
              .arg(certificate.key, certificate.signature));
    print(QStringLiteral("  SHA-256    %1").arg(net::fingerprintText(certificate.sha256)));
}

QJsonObject summaryJson(const certificate::Summary& summary)
{
    return {{QStringLiteral("standing"), toWord(summary.standing())},
            {QStringLiteral("text"), summary.text},
            {QStringLiteral("checked"), summary.checked},
            {QStringLiteral("unchecked"), QJsonArray::fromStringList(summary.unchecked)}};
}

int expiryExitCode(const certificate::Summary& summary, bool hasDays)
{
    return summary.invalid > 0 || (hasDays && summary.expiring > 0) ? kRefused
           : summary.isComplete()                                   ? kDone
                                                                    : kCouldNotTell;
}

Result<std::optional<int>> askedDays(const Arguments& arguments)
{
    if (!arguments.has("--days")) {
        return std::optional<int>();
    }
    bool isNumber = false;
    const int days = arguments.value("--days").toInt(&isNumber);
    if (!isNumber || days < 0 || days > kDaysMax) {
        return fail(usage(Text::tr("--days needs a number of days")));
    }
    return std::optional(days);
}

Result<std::shared_ptr<const Secret>> keyPassword(const Arguments& arguments)
{
    constexpr qint64 kBytesMax = 4096;
    const QString path = arguments.value("--key-password");
    if (path.isEmpty()) {
        return std::make_shared<const Secret>();
    }
    if (auto checked = requirePrivate(QFile(path), "password-exposed"); !checked) {
        return fail(std::move(checked).error());
    }
    return readPlainFile(path, kBytesMax).map([](QByteArray text) {
        while (text.endsWith('\n') || text.endsWith('\r')) {
            text.chop(1);
        }
        auto secret = std::make_shared<const Secret>(text);
        wipeBytes(text);
        return secret;
    });
}

} // namespace quorate::ctl
