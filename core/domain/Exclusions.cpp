// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Exclusions.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate {
namespace {

constexpr qsizetype kExclusionLengthMax = 200;

QRegularExpression expressionOfExclusion(const QString& pattern)
{
    return QRegularExpression::fromWildcard(pattern, Qt::CaseSensitive);
}

/// Only what every shell reads alike: names, *, ? and [a-z] or [!a-z].
bool isPackagePattern(const QString& pattern)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(
        QStringLiteral(R"((?!-)(?:[A-Za-z0-9_+.*?-]|\[!?[A-Za-z0-9_+.-]+\])+)")));
    return pattern.size() <= kExclusionLengthMax && form.match(pattern).hasMatch()
           && expressionOfExclusion(pattern).isValid();
}

} // namespace

Result<QStringList> checkedExclusions(const QStringList& typed)
{
    static const QRegularExpression separator(QStringLiteral(R"([\s,]+)"));
    QStringList patterns = typed.join(u' ').split(separator, Qt::SkipEmptyParts);
    if (const auto bad = std::ranges::find_if_not(patterns, isPackagePattern);
        bad != patterns.end()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-pattern"),
                    Text::tr("\"%1\" is not a package name or a pattern")
                        .arg(bad->left(kExclusionLengthMax)),
                    Text::tr("Give a name without version or architecture, such as curl, or a "
                             "pattern such as linux-*"));
    }
    patterns.sort();
    patterns.removeDuplicates();
    return patterns;
}

QString withoutArchitecture(const QString& package) { return package.section(u':', 0, 0); }

bool isExcluded(const QString& package, const QStringList& patterns)
{
    const QString name = withoutArchitecture(package);
    return std::ranges::any_of(patterns, [&name](const QString& pattern) {
        // Most patterns are plain names, and a page asks this for each update of each host.
        const bool isPlain =
            !pattern.contains(u'*') && !pattern.contains(u'?') && !pattern.contains(u'[');
        return isPlain ? pattern == name : expressionOfExclusion(pattern).match(name).hasMatch();
    });
}

} // namespace quorate
