// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogIndexer.h"
#include "logs/LogTime.h"

#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

LogIndexPtr postgresLogIn(const QByteArray &zone)
{
    LogIndexer indexer({});
    indexer.beginFile(u"postgresql.log"_s, u"db1"_s);
    indexer.take(QByteArray("2026-11-03 10:00:00.000 " + zone + " [812] FATAL:  sorry, too many clients already\n"));
    return indexer.finish();
}

TEST(LogZone, IsConvertedIfItsNameIsClear)
{
    for (const auto &[zone, utc] : {std::pair("MST", "17:00"), {"BST", "09:00"}, {"AEST", "00:00"}, {"NST", "13:30"}}) {
        const LogIndexPtr index = postgresLogIn(zone);
        EXPECT_EQ(logtime::textOf(index->end()).mid(11, 5).toStdString(), utc) << zone;
        EXPECT_TRUE(index->filesWithoutZone().isEmpty()) << zone;
    }
}

TEST(LogZone, IsNamedIfItStandsForSeveral)
{
    for (const char *zone : {"CST", "CDT", "IST", "PST"})
        EXPECT_EQ(postgresLogIn(zone)->filesWithoutZone().keys(), QStringList{QLatin1StringView(zone)});
}

} // namespace
} // namespace rollcall::test
