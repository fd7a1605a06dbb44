// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Csv.h"

#include "tests/support/Test.h"

namespace quorate {
namespace {

/// The cells are separated by "|".
std::string recordOf(const char* cells)
{
    return csvRecord(test::text(cells).split(u'|')).toStdString();
}

TEST(Csv, QuotesSeparatorsQuotesAndLineBreaks)
{
    EXPECT_EQ(recordOf("plain||Иван"), "plain,,Иван");
    EXPECT_EQ(recordOf("a,b|a\"b|a\nb|a\rb"), "\"a,b\",\"a\"\"b\",\"a\nb\",\"a\rb\"");
}

TEST(Csv, EscapesFormulas)
{
    EXPECT_EQ(recordOf("=A1|+A1|-1+A1|@SUM(A1)|\t=A1|-inf"),
              "'=A1,'+A1,'-1+A1,'@SUM(A1),'\t=A1,'-inf");
    EXPECT_EQ(recordOf("\r=A1|=F(1,2)"), "\"'\r=A1\",\"'=F(1,2)\"");
}

TEST(Csv, KeepsSignedNumbersAndPlaceholders)
{
    EXPECT_EQ(recordOf("-5|-0.25|+3|-1e-05|-"), "-5,-0.25,+3,-1e-05,-");
}

} // namespace
} // namespace quorate
