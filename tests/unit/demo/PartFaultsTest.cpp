// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MattermostFixture.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct PartFaultsTest : MattermostFixture
{
    static QByteArray failures(const QByteArray &handler, const QByteArray &method)
    {
        return "api_time_count{handler=\"" + handler + "\",method=\"" + method +
               R"(",origin_client="web",page_load_context="",status_code="500"})";
    }
    bool rises(int number, const QByteArray &series)
    {
        const double before = sample(number, "mattermost_" + series);
        clock.advance(10s);
        return sample(number, "mattermost_" + series) > before;
    }
};

} // namespace

TEST_F(PartFaultsTest, CountersMoveOnOneNodeOrOnAllUntilTheFaultIsMended)
{
    make();
    const std::map<QString, QByteArray> series{
        {u"s3-down"_s, failures("uploadFileStream", "POST")},
        {u"redis-down"_s, failures("createPost", "POST")},
        {u"sso-down"_s, failures("completeOAuth", "GET")},

        {u"push-down"_s, R"(notifications_error{platform="ios",reason="push_proxy_send_error",type="push"})"}};
    for (const auto &[fault, name] : series) {
        SCOPED_TRACE(fault.toStdString());
        ASSERT_TRUE(cluster->inject(fault, u"node2"_s).ok());
        EXPECT_TRUE(rises(2, name));
        EXPECT_FALSE(rises(1, name));
        ASSERT_TRUE(cluster->inject(fault).ok());
        EXPECT_TRUE(rises(1, name) && rises(3, name));
        ASSERT_TRUE(cluster->mend().ok());
        EXPECT_FALSE(rises(2, name));
    }
}

TEST_F(PartFaultsTest, SomeFailuresLookLikeUsersMistakes)
{
    make();
    const std::array<const char *, 4> rows[] = {{"ldap-down", "login", "POST", "401"},
                                                {"database-primary-down", "login", "POST", "401"},
                                                {"filestore-unhealthy:node2", "getFile", "GET", "404"}};
    for (const auto &[fault, handler, method, status] : rows) {
        SCOPED_TRACE(fault);
        const QByteArray successes = failures(handler, method).replace("500", "200");
        ASSERT_TRUE(cluster->injectAll({QString::fromLatin1(fault)}).ok());
        EXPECT_TRUE(rises(2, failures(handler, method).replace("500", status)));
        EXPECT_FALSE(rises(2, failures(handler, method)));
        EXPECT_FALSE(rises(2, successes));
        ASSERT_TRUE(cluster->mend().ok());
        EXPECT_TRUE(rises(2, successes));
    }
}

TEST_F(PartFaultsTest, TheLogKeepsPaceWithRequestsAndOutlastsTheFault)
{
    make();
    ASSERT_TRUE(cluster->inject(u"mail-down"_s).ok());
    clock.advance(9s);
    ASSERT_TRUE(cluster->mend().ok());
    clock.advance(5min);
    EXPECT_EQ(ask(1, "/api/v4/logs/download", bearer()).body.count("Error while sending the email"), 10);
}

TEST_F(PartFaultsTest, TheLogNamesEachRefusedAddressButThatOfLdap)
{
    make(3, u"s3-down redis-down search-down ldap-down sso-down mail-down push-down"_s.split(u' '));
    const QRegularExpression refused(uR"(dial tcp 192\.0\.2\.(\d+):\d+: connect: connection refused$)"_s);
    QStringList hosts;
    for (const QByteArray &line : ask(1, "/api/v4/logs/download", bearer()).body.trimmed().split('\n')) {
        ASSERT_TRUE(json(line)["msg"_L1].isString()) << line.toStdString();
        hosts << refused.match(json(line)["error"_L1].toString()).capturedTexts().mid(1);
    }
    hosts.removeDuplicates();
    hosts.sort();
    EXPECT_EQ(hosts.join(u' '), u"11 12 13 15 16 17"_s);
}

TEST_F(PartFaultsTest, AllNodesSwitchToS3AndStayThere)
{
    make();
    const auto hash = [this](int node) { return row(1, All[node]).value(u"config_hash").toString(); };
    const QString before = hash(0);
    ASSERT_TRUE(cluster->inject(u"s3-down"_s, u"node2"_s).ok());
    EXPECT_EQ(hash(0), before) << "it is that of the start";
    EXPECT_EQ(hash(0), hash(1));
    EXPECT_TRUE(ping(2, true).body.contains(R"("filestore_status":"UNHEALTHY")"));
    ASSERT_TRUE(cluster->mend().ok());
    EXPECT_TRUE(ask(1, "/api/v4/config", bearer()).body.contains("amazons3"));
    ASSERT_TRUE(cluster->inject(u"filestore-unhealthy"_s).ok());
    EXPECT_FALSE(ask(1, "/api/v4/config", bearer()).body.contains("amazons3"));
}

TEST_F(PartFaultsTest, TheLdapTestAndThePingAnswerForTheirOwnNode)
{
    make(3, {u"ldap-down:node2"_s, u"search-down:node2"_s});
    EXPECT_EQ(Client(url(1)).ask("POST", "/api/v4/ldap/test", bearer()).body, R"({"status":"OK"})");
    EXPECT_TRUE(Client(url(2)).ask("POST", "/api/v4/ldap/test", bearer()).body.contains("unable_to_connect"));
    EXPECT_EQ(Client(url(2)).ask("POST", "/api/v4/ldap/test").statusLine(), "HTTP/1.1 401 Unauthorized");
    EXPECT_TRUE(ping(1).body.contains(R"("ActiveSearchBackend":"elasticsearch")"));
    EXPECT_TRUE(ping(2).body.contains(R"("ActiveSearchBackend":"database")"));
}
