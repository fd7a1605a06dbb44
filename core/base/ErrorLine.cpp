// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ErrorLine.h"

#include <QRegularExpression>

#include <array>

namespace quorate {
namespace {

constexpr qsizetype kErrorLineMax = 320; ///< as in service_error (resources/standard/service.sh)

QRegularExpression linePattern(const char* pattern)
{
    return QRegularExpression(QLatin1String(pattern), QRegularExpression::MultilineOption);
}

} // namespace

ErrorLine errorLineIn(const QString& output)
{
    static const QRegularExpression reported = linePattern(R"(^It reported: \K.+)");
    static const QRegularExpression ofHost = linePattern(
        R"(^(?!debconf:).*(?i:No.space.left|quota.exceeded|Read-only.file|Cannot.allocate|Input/output.error|Address.already.in.use).*)");
    // Package managers end with a summary, long after the line that names the cause.
    static const std::array byRank{
        linePattern(R"(^( |E: |dpkg).*No.space.left.*)"), // the service may have been down before
        reported, ofHost, linePattern(R"(^(?!debconf:).*is.not.installed.*)"),
        linePattern(R"(^.*(unmet|Failed).dependencies:\n\K.+)"),
        // A package's script says what is wrong just before the package manager reports its
        // failure.
        linePattern(
            R"(^(?!Setting.up |Unpacking |Preparing.to |dpkg: |\s).+(?=\n(dpkg:.error.processing|.*scriptlet.failed)))"),
        linePattern(R"(^dpkg:.error.processing.*\n\K.+)"), linePattern(R"(^.*\S(?=\s*\z))")};
    const QString lines = QString(output).remove(u'\r');
    for (const QRegularExpression& pattern : byRank) {
        if (const QString line = pattern.match(lines).captured().simplified(); !line.isEmpty()) {
            const QString mark = line.size() > kErrorLineMax ? QStringLiteral("…") : QString();
            return {line.left(kErrorLineMax) + mark, pattern == reported, line.contains(ofHost)};
        }
    }
    return {};
}

} // namespace quorate
