// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MattermostFixture.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct NodeTrafficTest : MattermostFixture
{
    double posts(int number, const QByteArray &status) const
    {
        return sample(number, R"(mattermost_api_time_count{handler="createPost",method="POST",origin_client="web",)"
                              R"(page_load_context="",status_code=")" +
                                  status + "\"}");
    }
};

} // namespace

TEST_F(NodeTrafficTest, PostsFailOnAllNodesOnlyWhileTheTableIsLocked)
{
    make();
    EXPECT_EQ(posts(1, "500"), -1);
    clock.advance(300s);
    ASSERT_TRUE(cluster->inject(u"database-posts-locked"_s).ok());
    const double saved = posts(2, "201");
    clock.advance(300s);
    EXPECT_EQ(posts(2, "201"), saved);
    EXPECT_EQ(ping(2, true).statusLine(), "HTTP/1.1 200 OK");
    EXPECT_TRUE(ask(3, "/api/v4/logs/download", bearer()).body.contains("canceling statement"));
    ASSERT_TRUE(cluster->mend().ok());
    clock.advance(300s);
    EXPECT_NEAR(posts(1, "500"), 300 * 86 * 0.024, 1);
    EXPECT_GT(posts(2, "201"), saved);
}

TEST_F(NodeTrafficTest, NoUserGetsPastABrokenProxy)
{
    make(3, {u"proxy-502"_s});
    const double saved = posts(1, "201");
    clock.advance(60s);
    ASSERT_TRUE(cluster->mend().ok());
    EXPECT_EQ(posts(1, "201"), saved);
    clock.advance(10s);
    EXPECT_GT(posts(1, "201"), saved);
}
