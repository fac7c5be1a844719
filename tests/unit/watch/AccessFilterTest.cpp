// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/access/AccessFollower.h"

#include <QDateTime>
#include <QFile>
#include <QLocale>
#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class AccessFilter : public testing::Test
{
protected:
    /// A request each second, of which every twentieth is refused. Returns how many errors were counted.
    int follow(int seconds, std::optional<int> statusOfOthers)
    {
        QFile log(folder.filePath(u"access.log"_s));
        EXPECT_TRUE(log.open(QIODevice::Append));
        for (const qint64 end = now + seconds; now < end; ++now) {
            const QString at =
                QLocale::c().toString(QDateTime::fromSecsSinceEpoch(now).toUTC(), u"dd/MMM/yyyy:HH:mm:ss");
            if (const std::optional<int> status = now % 20 == 0 ? 403 : statusOfOthers)
                log.write(u"192.0.2.1 - - [%1 +0000] \"POST /api/v4/posts HTTP/1.1\" %2 9 \"-\" \"a\"\n"_s
                              .arg(at, QString::number(*status))
                              .toUtf8());
        }
        log.close();
        LogGrowth growth = LogGrowth::ofFile(log.fileName(), follower.cursor(), 1'000'000);
        growth.hostTime = now * 1000;
        int errors = 0;
        follower.take(growth, now * 1000,
                      [&errors](const AccessEntry &entry) { errors += entry.status >= 400 ? 1 : 0; });
        return errors;
    }

    QTemporaryDir folder;
    AccessFollower follower{AccessParser::Options()};
    qint64 now = 1'793'696'401;
};

TEST_F(AccessFilter, ThatIsSwitchedOnDuringAWatchIsNoOutage)
{
    EXPECT_EQ(follow(600, 201), 30);
    EXPECT_EQ(follow(600, std::nullopt), 0);
    EXPECT_TRUE(follower.hasOnlyErrors() && follower.saysNothing());
    EXPECT_EQ(follow(20, 502), 19);
    EXPECT_FALSE(follower.saysNothing());
    follow(20, 201);
    EXPECT_FALSE(follower.hasOnlyErrors());
}

TEST_F(AccessFilter, IsNotAssumedWhenErrorsMultiply)
{
    follow(600, 201);
    EXPECT_EQ(follow(600, 403), 600);
    EXPECT_FALSE(follower.hasOnlyErrors());
}

} // namespace
} // namespace rollcall::test
