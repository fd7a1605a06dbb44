// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Selection.h"

#include "tests/support/Environment.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <iostream>

namespace quorate::test {
namespace {

std::vector<CasePlace> casesOfProgram()
{
    std::vector<CasePlace> cases;
    const testing::UnitTest& all = *testing::UnitTest::GetInstance();
    for (int suiteAt = 0; suiteAt < all.total_test_suite_count(); ++suiteAt) {
        const testing::TestSuite& suite = *all.GetTestSuite(suiteAt);
        for (int at = 0; at < suite.total_test_count(); ++at) {
            cases.push_back(
                {QString::fromUtf8(suite.name()),
                 QDir::fromNativeSeparators(QString::fromUtf8(suite.GetTestInfo(at)->file()))});
        }
    }
    return cases;
}

} // namespace

std::optional<QStringList> otherSuites(const std::vector<CasePlace>& cases,
                                       const QStringList& sources)
{
    QSet<QString> own;
    QStringList others;
    for (const CasePlace& place : cases) {
        const bool isOwn = std::ranges::any_of(
            sources, [&place](const QString& source) { return place.file.endsWith(source); });
        if (isOwn) {
            own.insert(place.suite);
        } else {
            others.append(place.suite);
        }
        if (!place.file.endsWith(u".cpp")
            || (own.contains(place.suite) && others.contains(place.suite))) {
            std::cerr << place.file.toStdString() << ": the suite " << place.suite.toStdString()
                      << " must be in the .cpp files of a single quorate_test\n";
            return std::nullopt;
        }
    }
    if (own.isEmpty()) {
        std::cerr << "There is no case in " << sources.join(u' ').toStdString() << '\n';
        return std::nullopt;
    }
    others.removeDuplicates();
    return others;
}

bool selectOwnSuites(const QString& program)
{
    QFile list(
        buildPath(QStringLiteral("generated/test-sources/") + QFileInfo(program).baseName()));
    if (!list.open(QFile::ReadOnly | QFile::Text)) {
        return true; // The program was started by its own name.
    }
    const std::optional<QStringList> others = otherSuites(
        casesOfProgram(), QString::fromUtf8(list.readAll()).split(u'\n', Qt::SkipEmptyParts));
    if (!others) {
        return false;
    }
    std::string filter = GTEST_FLAG_GET(filter);
    for (const QString& suite : *others) {
        filter += filter.find('-') == std::string::npos ? '-' : ':';
        filter += suite.toStdString() + ".*";
    }
    GTEST_FLAG_SET(filter, filter);
    return true;
}

} // namespace quorate::test
