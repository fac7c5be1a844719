// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Refusals are everyday life, and many proxies log nothing else.
#include "MemoryContent.h"
#include "bundle/findings/Judging.h"
#include "diagnosis/Report.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class HealthyLogs : public testing::Test
{
protected:
    struct Series
    {
        int from, every, count; ///< in seconds
        int clients;            ///< that take turns; negative: only that one
    };

    void add(const QString &request, int status, const Series &series)
    {
        for (int i = 0; i < series.count; ++i) {
            const int second = series.from + i * series.every;
            const QString at = QLocale::c().toString(QDateTime::fromSecsSinceEpoch(1793696400 + second).toUTC(),
                                                     u"dd/MMM/yyyy:HH:mm:ss");
            lines.emplace(second, u"198.51.100.%1 - - [%2 +0000] \"%3 HTTP/1.1\" %4 9 \"-\" \"a\"\n"_s.arg(
                                      QString::number(series.clients < 0 ? -series.clients : i % series.clients), at,
                                      request, QString::number(status)));
        }
    }
    /// The exit status, the first line and the notes.
    std::string judged()
    {
        QString log;
        for (const auto &[second, line] : lines)
            log += line;
        MemoryContent content;
        content.add(u"proxy/access.log"_s, log.toUtf8());
        const BundleJudgement judgement = judgeContent(content);
        return u"%1 %2 %3"_s
            .arg(QString::number(exitStatus(judgement.state)), judgement.atEnd.text, judgement.notes.join(u' '))
            .toStdString();
    }
    void addOrdinaryErrors()
    {
        for (const int status : {400, 401, 403, 404, 499})
            add(post, status, {status % 60, 70, 50, 40});
        add(post, 500, {100, 1500, 2, 40});
        add(u"GET /api/v4/websocket"_s, 101, {0, 200, 18, 40});
    }

    const QString post = u"POST /api/v4/posts"_s;
    std::multimap<int, QString> lines;
};

TEST_F(HealthyLogs, ScatteredRefusalsAndOneRefusedClientAreNoFault)
{
    add(u"GET /a/b/-/issues"_s, 200, {0, 150, 144, 9});
    add(u"POST /users/password"_s, 422, {3000, 4200, 4, 4});
    add(u"POST /oauth/token"_s, 401, {3000, 2000, 9, 9});
    add(u"GET /a/b.git/info/refs"_s, 200, {100, 900, 8, 8});
    add(u"GET /a/c.git/info/refs"_s, 403, {12'000, 180, 50, -77});
    add(u"POST /a/c.git/git-receive-pack"_s, 400, {12'000, 180, 50, -78});
    EXPECT_THAT(judged(), testing::StartsWith("0 Working when collected"));
    add(u"POST /users/password"_s, 422, {20'000, 60, 20, 20});
    EXPECT_THAT(judged(), testing::StartsWith("1 Still failing when collected"));
}

TEST_F(HealthyLogs, ALogOfErrorsAloneIsNoOutage)
{
    addOrdinaryErrors();
    EXPECT_THAT(judged(), testing::MatchesRegex("0 .*Cannot tell.*may hold only errors.*"));
    add(u"GET /"_s, 301, {0, 60, 60, 40});
    add(u"GET /.well-known/acme-challenge/a"_s, 200, {5, 1, 3, 3});
    EXPECT_THAT(judged(), testing::MatchesRegex("0 .*may hold only errors.*"));
}

TEST_F(HealthyLogs, NorIsAFilterThatIsSwitchedOnHalfway)
{
    add(post, 201, {0, 1, 1500, 40});
    addOrdinaryErrors();
    add(u"GET /api/v4/users/me"_s, 500, {30, 100, 35, 40});
    EXPECT_THAT(judged(), testing::MatchesRegex(". .*no successes after 2026-11-03 09:24:59 UTC.*"));
    EXPECT_THAT(judged(), testing::Not(testing::ContainsRegex("^2|Not working")));
    add(post, 403, {3500, 1, 300, 40});
    EXPECT_THAT(judged(), testing::MatchesRegex("2 (Not working|Still failing) when collected.*"));
}

TEST_F(HealthyLogs, AnEverydayErrorThatMultipliesIsAnOutage)
{
    add(post, 201, {0, 1, 3500, 40});
    addOrdinaryErrors();
    add(post, 403, {3500, 1, 300, 40});
    EXPECT_THAT(judged(), testing::MatchesRegex("2 (Not working|Still failing) when collected.*"));
    EXPECT_THAT(judged(), testing::Not(testing::HasSubstr("only errors")));
}

TEST_F(HealthyLogs, ItsRunsOfServerErrorsStillCount)
{
    addOrdinaryErrors();
    add(post, 502, {1200, 1, 300, 40});
    EXPECT_THAT(judged(), testing::MatchesRegex("1 .*Cannot tell.*"));
    add(post, 502, {3700, 1, 300, 40});
    EXPECT_THAT(judged(), testing::MatchesRegex("2 Still failing when collected, since 2026-11-03 10:01.*"));
    EXPECT_THAT(judged(), testing::Not(testing::HasSubstr("of the last")));
}

} // namespace
} // namespace rollcall::test
