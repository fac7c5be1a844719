// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Outages in which every node answers and calls itself healthy, from the questions to the verdict and the audit.
#include "Cluster.h"

#include "audit/Audit.h"
#include "diagnosis/Report.h"
#include "diagnosis/VerdictWording.h"
#include "history/recording/FlightRecorder.h"
#include "watch/replay/Replay.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

namespace rollcall::test {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

const QString Public = u"http://127.0.0.99"_s;

/// Three current servers behind a proxy.
class QuietOutages : public WatchTest
{
protected:
    QuietOutages()
    {
        m_cluster.publicUrl = QUrl(Public + u":80/"_s);
        m_cluster.httpProxy = u"none"_s;
        m_cluster.metrics = MetricsSettings{.enabled = false};
        m_cluster.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        m_environment.secrets[u"TOKEN"_s] = "abcdefghijklmnopqrstuvwxyz";
        m_sockets.wishFor = [this](const WebSocketRequest &request) {
            FakeSockets::Wish wish;
            const auto origin = std::ranges::find(request.headers, QByteArray("Origin"), &HttpHeader::name);
            const bool isForeign = origin != request.headers.end() && origin->value != m_siteUrl.toLatin1();
            wish.refusal = isForeign || (m_blocksUpgrades && request.url.host() == QUrl(Public).host()) ? 400 : 0;
            return wish;
        };
    }

    QJsonValue bodyOf(const HttpRequest &request) const
    {
        const QString path = request.url.path().mid(8);
        const auto text = [](bool value) { return value ? u"true"_s : u"false"_s; };
        QJsonArray members;
        QJsonArray plugins;
        for (int i = 0; i < 3; ++i) {
            const QString id = u"id%1"_s.arg(i);
            members.append(QJsonObject{{u"id"_s, id},
                                       {u"version"_s, u"10.11.2"_s},
                                       {u"config_hash"_s, u"e"_s},
                                       {u"ipaddress"_s, hostOf(i)},
                                       {u"hostname"_s, u"app%1"_s.arg(i + 1)}});
            plugins.append(QJsonObject{{u"plugin_id"_s, u"playbooks"_s},
                                       {u"cluster_id"_s, id},
                                       {u"version"_s, u"2.3.0"_s},
                                       {u"state"_s, m_pluginError.isEmpty() ? 2 : 3},
                                       {u"error"_s, m_pluginError}});
        }
        if (path == u"system/ping")
            return QJsonObject{{u"status"_s, u"OK"_s}};
        if (path == u"config/client") {
            QJsonObject config{
                {u"Version"_s, u"10.11.2"_s}, {u"SiteURL"_s, m_siteUrl}, {u"BuildHashEnterprise"_s, m_commit}};
            if (!request.secretHeaders.empty())
                config.insert(u"EnableCluster"_s, text(m_isLicensed && m_isOn));
            return config;
        }
        if (path == u"license/client")
            return QJsonObject{{u"IsLicensed"_s, text(m_isLicensed)}, {u"Cluster"_s, text(m_isLicensed)}};
        if (path == u"cluster/status")
            return m_isFormed ? members : QJsonArray();
        return path == u"plugins/statuses" ? QJsonValue(plugins) : QJsonValue();
    }
    void passOn(const HttpRequest &request, FakeHttp::Reply &answer) override
    {
        const QJsonValue body = bodyOf(request);
        const QJsonDocument document = body.isArray() ? QJsonDocument(body.toArray()) : QJsonDocument(body.toObject());
        answer = FakeHttp::answer(body.isNull() ? 404 : 200, document.toJson(),
                                  "Content-Type: application/json\r\nX-Version-Id: 10.11.2.10.11.2." +
                                      QByteArray(32, 'a') + (m_isLicensed ? ".true\r\n" : ".false\r\n"));
        if (m_down.contains(request.url.host()))
            answer = FakeHttp::failure(NetFailure::Refused);
    }

    /// The state and the verdict of a whole check.
    std::string check(bool retries = true)
    {
        m_finishedAt.reset();
        runRound(m_cluster, retries);
        return QString(stateName(m_watch->state()->state) + u": "_s + verdictOf(*m_watch->state())).toStdString();
    }
    std::string firstAdvice() const
    {
        return Wording().advice(m_cluster, m_watch->state()->findings.at(0)).at(0).text.toStdString();
    }
    Check audited(const QString &id) const
    {
        const std::vector<Check> checks = auditCluster(*m_watch->state(), {});
        const auto found = std::ranges::find(checks, id, &Check::id);
        return found == checks.end() ? Check() : *found;
    }

    ClusterFile m_cluster = makeFile();
    bool m_isLicensed = true;
    bool m_isOn = true;
    bool m_isFormed = true;
    bool m_blocksUpgrades = false;
    QString m_siteUrl = Public;
    QString m_commit = u"none"_s;
    QString m_pluginError;
    QStringList m_down;
};

TEST_F(QuietOutages, NothingIsSaidOfAWorkingCluster)
{
    EXPECT_THAT(check(), HasSubstr("ok: All 3 nodes are healthy"));
    EXPECT_THAT(codes(), IsEmpty());
}

TEST_F(QuietOutages, NoLicence)
{
    m_isLicensed = m_isFormed = false;
    const std::string expected = "warning: app1, app2 and app3 serve one address but form no cluster (they have no "
                                 "licence for it); new messages reach only people on the same node.";
    for (const bool retries : {true, false}) {
        EXPECT_EQ(check(retries), expected);
        EXPECT_THAT(codes(), ElementsAre(u"cluster.not_formed"_s, u"cluster.disabled"_s));
    }
    EXPECT_EQ(audited(u"cluster.members"_s).result, Check::Result::Fail);
    m_cluster.token.reset();
    EXPECT_EQ(check(), expected) << "the licence needs no token";
    m_commit.clear();
    EXPECT_THAT(check(), testing::StartsWith("ok: ")) << "a build that is not the vendor's may cluster without one";
}

TEST_F(QuietOutages, AllAlone)
{
    m_isFormed = false;
    for (const bool retries : {true, false}) {
        EXPECT_THAT(check(retries), HasSubstr("critical: app1, app2 and app3 serve one address but form no cluster "
                                              "(clustering is on and licensed, yet each is alone)"));
    }
    EXPECT_THAT(firstAdvice(), HasSubstr("gossip port"));
    m_isOn = false;
    EXPECT_THAT(check(), testing::AllOf(testing::StartsWith("warning: "), HasSubstr("clustering is switched off")));
}

TEST_F(QuietOutages, WithoutAProxyTheSiteUrlSaysWhetherTheyServeOneAddress)
{
    m_isFormed = false;
    m_cluster.publicUrl.clear();
    EXPECT_THAT(check(), HasSubstr("form no cluster"));
    m_siteUrl = u"http://localhost:8065"_s;
    EXPECT_THAT(check(), testing::StartsWith("ok: "));
}

TEST_F(QuietOutages, NodesThatFindEachOtherInTimeAreNoFinding)
{
    m_isFormed = false;
    m_onState = [this] { EXPECT_FALSE(has(Code::ClusterNotFormed)); };
    make(m_cluster).start();
    m_clock.advance(10s);
    m_isFormed = true;
    m_clock.advance(60s);
    EXPECT_THAT(codes(), IsEmpty());
}

TEST_F(QuietOutages, ASingleServerNeedsNoCluster)
{
    m_isLicensed = m_isFormed = false;
    m_cluster.nodes.resize(1);
    EXPECT_THAT(check(), testing::StartsWith("ok: "));
    EXPECT_THAT(codes(), IsEmpty());
}

TEST_F(QuietOutages, ALoneSurvivorIsStillClustered)
{
    m_isFormed = false;
    m_down = {hostOf(1), hostOf(2)};
    check();
    EXPECT_THAT(codes(), ElementsAre(u"node.unreachable"_s, u"node.unreachable"_s));
}

TEST_F(QuietOutages, SiteUrlNamesAnotherHost)
{
    m_siteUrl = u"http://127.0.0.2:8065"_s;
    for (const bool retries : {true, false}) {
        EXPECT_THAT(check(retries), HasSubstr("warning: Browsers' WebSockets are refused, because their origin "
                                              "http://127.0.0.99 is not the servers' SiteURL http://127.0.0.2:8065"));
        EXPECT_THAT(codes(), ElementsAre(u"proxy.origin_refused"_s));
    }
    EXPECT_EQ(audited(u"proxy.websocket"_s).result, Check::Result::Warn);
}

TEST_F(QuietOutages, ARefusedOriginIsRecordedAndEnds)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"recording"_s);
    auto recorder = std::make_unique<FlightRecorder>(path, FlightRecorder::Options{});
    m_siteUrl = u"https://127.0.0.99"_s;
    make(m_cluster, {.history = recorder.get()}).start();
    m_clock.advance(3min);
    const QDateTime during = m_clock.utc();
    EXPECT_TRUE(has(Code::ProxyOriginRefused));
    m_siteUrl = Public;
    m_clock.advance(3min);
    EXPECT_THAT(codes(), IsEmpty());
    m_watch.reset();
    recorder.reset();

    auto replay = Replay::open(path);
    ASSERT_TRUE(replay && replay.value()->seek(during));
    ASSERT_EQ(replay.value()->state()->findings.size(), 1U);
    EXPECT_EQ(replay.value()->state()->findings[0].code, Code::ProxyOriginRefused);
}

TEST_F(QuietOutages, AProxyThatRefusesAllWebSocketsNeverBlamesTheOrigin)
{
    m_onState = [this] { EXPECT_FALSE(has(Code::ProxyOriginRefused)); };
    make(m_cluster).start();
    for (int round = 0; round < 20; ++round) {
        m_blocksUpgrades = !m_blocksUpgrades;
        m_clock.advance(187s);
        EXPECT_EQ(has(Code::ProxyWebsocketRefused), m_blocksUpgrades);
    }
}

TEST_F(QuietOutages, APluginFailedEverywhere)
{
    m_pluginError = u"failed to run migrations"_s;
    EXPECT_EQ(check(), "warning: Plugin playbooks failed to start on all nodes (failed to run migrations).");
    EXPECT_THAT(codes(), ElementsAre(u"plugin.failed"_s));
    EXPECT_EQ(audited(u"same.plugins"_s).result, Check::Result::Warn);
}

TEST_F(QuietOutages, APluginsErrorShowsNoPassword)
{
    m_pluginError = u"cannot open postgres://mm:Wint3rPassw0rd@db/chat"_s;
    EXPECT_THAT(check(), HasSubstr("cannot open postgres://"));
    EXPECT_FALSE(QJsonDocument(toReport(*m_watch->state())).toJson().contains("Wint3r"));
}

} // namespace

} // namespace rollcall::test
