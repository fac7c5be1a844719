// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What is too much to read is named. tests/run large-files runs the program itself under a limit.
#include "MemoryContent.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/findings/Judging.h"
#include "logs/LogIndexer.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

TEST(ReadingLimits, VeryShortLinesEndTheIndexEarly)
{
    LogIndexer indexer({});
    indexer.beginFile(u"a.log"_s, u"app1"_s);
    const QByteArray chunk = QByteArray("x\n").repeated(LogIndexer::MostShortEntries / 2 + 1);
    EXPECT_TRUE(indexer.take(chunk));
    EXPECT_TRUE(indexer.take(chunk));
    EXPECT_FALSE(indexer.take(chunk));
    EXPECT_EQ(indexer.limitReached(), u"beyond the limit of 1000000 very short entries"_s);
}

TEST(ReadingLimits, ADocumentWithTooManyValuesIsNamed)
{
    test::MemoryContent content;
    content.add(u"app1/sanitized_config.json"_s, "{\"a\":[" + QByteArray("0,").repeated(MostDocumentValues) + "0]}");
    content.add(u"app1/diagnostics.yaml"_s, QByteArray("a: b\n").repeated(60'000));
    EXPECT_THAT(
        judgeContent(content).unread,
        testing::ElementsAre(u"app1/diagnostics.yaml: it is longer than 250000 bytes"_s,
                             u"app1/sanitized_config.json: it is longer than 8 MB or holds more than 400000 values"_s));
}

TEST(ReadingLimits, AFailedAllocationBecomesAnError)
{
    const Result<int> read = unlessOutOfMemory([]() -> Result<int> { throw std::bad_alloc(); });
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().code, u"bundle.too_large"_s);
}

} // namespace
} // namespace rollcall
