// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a watch does once a server has refused a password, a role or a gossip query.
#include "Cluster.h"

#include "health/wording/Wording.h"
#include "support/WaitFor.h"
#include "watch/WatchBundleSource.h"

#include <QTcpServer>
#include <QTcpSocket>

namespace rollcall::test {

namespace {

using testing::HasSubstr;
using testing::Not;

const QString LoginPath = u"/api/v4/users/login"_s;

class Refusals : public WatchTest
{
protected:
    ClusterFile withLogin(int nodes = 3)
    {
        ClusterFile file = makeFile(nodes);
        file.login = Login{u"anna"_s, {SecretReference::Kind::Environment, u"PASSWORD"_s}};
        m_environment.secrets[u"PASSWORD"_s] = "outdated-password";
        return file;
    }
    void startCanary(const QByteArray &id = "api.user.login.invalid_credentials_email_username")
    {
        ClusterFile file = withLogin();
        file.canary = Canary{u"lab"_s, u"probe"_s};
        m_replies[LoginPath] = FakeHttp::answer(401, R"({"id":")" + id + "\"}");
        make(std::move(file)).start();
    }
    int askedOfAll(const QString &path) const { return asked(0, path) + asked(1, path) + asked(2, path); }
    int passwordsSentTo(const QString &path) const
    {
        return static_cast<int>(std::ranges::count_if(m_http.requests, [&path](const auto &request) {
            return request->url.path() == path && !request->secretHeaders.empty();
        }));
    }
    /// The sentence and the advice of the first finding with this code.
    std::string said(Code code) const
    {
        for (const Finding &finding : m_watch->state()->findings) {
            if (finding.code != code)
                continue;
            QString text = Wording().message(m_file, finding);
            for (const Step &step : Wording().advice(m_file, finding))
                text += u'\n' + step.text;
            return text.toStdString();
        }
        return "no such finding";
    }
};

TEST_F(Refusals, TheCanarySendsAWrongPasswordOnce)
{
    startCanary();
    m_clock.advance(30min);
    EXPECT_EQ(askedOfAll(LoginPath), 1);
    EXPECT_THAT(said(Code::AuthRejected), HasSubstr("its password was refused and is not sent again"));
    EXPECT_THAT(said(Code::AuthRejected), Not(HasSubstr("token")));

    m_watch->probeNow(); // as the guide does it
    m_watch->setFile(m_file);
    m_clock.advance(10min);
    EXPECT_EQ(askedOfAll(LoginPath), 1);
    EXPECT_TRUE(has(Code::AuthRejected));

    m_watch->retryLogins();
    m_clock.advance(10min);
    EXPECT_EQ(askedOfAll(LoginPath), 2);

    m_environment.secrets[u"PASSWORD"_s] = "corrected-password";
    m_replies[LoginPath] = withoutDate(FakeHttp::recorded(readData(u"mattermost/5.35.4/login-ok.http"_s)));
    m_watch->setFile(m_file);
    m_clock.advance(2min);
    EXPECT_EQ(askedOfAll(LoginPath), 5);
    EXPECT_FALSE(has(Code::AuthRejected));
}

TEST_F(Refusals, ALockedAccountIsNamed)
{
    startCanary("api.user.check_user_login_attempts.too_many.app_error");
    m_clock.advance(2min);
    EXPECT_THAT(said(Code::AuthRejected), HasSubstr("its account is locked"));
}

TEST_F(Refusals, ALoginThatFailsWithTheDatabaseIsRepeated)
{
    m_replies[Ping] = withoutDate(FakeHttp::recorded(readData(u"mattermost/5.35.4/ping-database-unhealthy.http"_s)));
    startCanary();
    m_clock.advance(50s);
    EXPECT_FALSE(has(Code::AuthRejected));
    const int during = askedOfAll(LoginPath);
    EXPECT_GT(during, 0);
    m_replies.erase(Ping);
    m_clock.advance(30min);
    EXPECT_EQ(askedOfAll(LoginPath), during + 1);
}

TEST_F(Refusals, Wso2GetsAWrongPasswordOnce)
{
    for (const auto &[product, path] : {std::pair{u"wso2-mi"_s, u"/management/login"_s},
                                        {u"wso2-apim"_s, u"/api/am/gateway/v2/server-startup-healthcheck"_s}}) {
        SCOPED_TRACE(product.toStdString());
        ClusterFile file = withLogin(1);
        file.product = product;
        m_replies[path] = FakeHttp::answer(401, {});
        make(std::move(file), {.filter = [](const ProbeSpec &spec) { return spec.isHttp(); }}).start();
        m_clock.advance(10min);
        m_watch->probeNow();
        m_clock.advance(10min);
        EXPECT_EQ(passwordsSentTo(path), 1);
        EXPECT_THAT(said(Code::AuthRejected), HasSubstr("Check the user and password"));
        m_watch->retryLogins();
        m_clock.advance(40min);
        EXPECT_EQ(passwordsSentTo(path), 2);
    }
}

TEST_F(Refusals, AProbeOfTheFileSendsAWrongPasswordOnce)
{
    ClusterFile file = withLogin(1);
    GenericProbe probe;
    probe.name = u"admin"_s;
    probe.node = u"app1"_s;
    probe.path = u"/admin"_s;
    probe.auth = GenericProbe::Auth::Login;
    file.probes.push_back(probe);
    m_replies[probe.path] = FakeHttp::answer(401, {});
    make(std::move(file)).start();
    m_clock.advance(40min);
    EXPECT_EQ(passwordsSentTo(probe.path), 1);
    EXPECT_FALSE(has(Code::ProbeFailed)) << "it is not checked any more";
    EXPECT_THAT(said(Code::SelfPath), HasSubstr("the password was refused and is not sent again"));

    m_environment.secrets[u"PASSWORD"_s] = "corrected-password";
    m_replies[probe.path] = FakeHttp::answer(200, {});
    m_watch->setFile(m_file);
    m_clock.advance(2min);
    EXPECT_GT(passwordsSentTo(probe.path), 1);
    EXPECT_FALSE(has(Code::SelfPath));
}

TEST_F(Refusals, ABundleSendsAWrongPasswordOncePerNode)
{
    const QString path = u"/management/login"_s;
    ClusterFile file = withLogin(1);
    file.product = u"wso2-mi"_s;
    m_replies[path] = FakeHttp::answer(401, {});
    make(std::move(file), {.filter = [](const ProbeSpec &spec) { return spec.isPrimary; }}).start();
    m_clock.advance(5s);
    WatchBundleSource source(*m_watch);
    ASSERT_GE(source.offers().size(), 3U);
    for (std::size_t offer = 0; offer < source.offers().size(); ++offer) {
        if (!source.offers()[offer].isExtra)
            continue; // needs no login
        int status = 0;
        std::unique_ptr<BundleSource::Exchange> exchange;
        exchange = source.ask({.offer = offer,
                               .sink = [](std::size_t, QByteArrayView) { return true; },
                               .finished =
                                   [&](std::size_t, HttpResult &&result) {
                                       status = result.status;
                                       exchange.reset();
                                   }});
        m_clock.advance(1s);
        EXPECT_EQ(status, 401);
    }
    EXPECT_EQ(passwordsSentTo(path), 1);
}

TEST_F(Refusals, RestrictedAdministratorsAreToldTheSetting)
{
    ClusterFile file = makeFile();
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    m_environment.secrets[u"TOKEN"_s] = "a-test-token";
    const auto advice = [&](const QByteArray &id, const QByteArray &isRestricted) {
        m_replies[Status] = FakeHttp::answer(403, R"({"id":")" + id + "\"}");
        m_replies[u"/api/v4/config"_s] =
            FakeHttp::answer(200, R"({"ExperimentalSettings":{"RestrictSystemAdmin":)" + isRestricted + "}}");
        m_finishedAt.reset();
        runRound(file);
        return said(Code::AuthForbidden);
    };
    for (const std::string &text :
         {advice("api.restricted_system_admin", "null"), advice("api.context.permissions.app_error", "true")}) {
        EXPECT_THAT(text, HasSubstr("ExperimentalSettings.RestrictSystemAdmin is on"));
        EXPECT_THAT(text, Not(HasSubstr("the Viewer role")));
    }
    EXPECT_THAT(advice("api.context.permissions.app_error", "false"), HasSubstr("the Viewer role"));
}

TEST_F(Refusals, EncryptedGossipIsNotAskedAgainWithoutAKey)
{
    QTcpServer port;
    ASSERT_TRUE(port.listen(QHostAddress(hostOf(0))));
    int queries = 0;
    QObject::connect(&port, &QTcpServer::newConnection, &port, [&] {
        ++queries;
        QTcpSocket *socket = port.nextPendingConnection();
        QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket] {
            socket->write(QByteArray::fromHex(
                readData(u"memberlist/error-plain-request-to-encrypted-server.response.hex"_s).trimmed()));
            socket->disconnectFromHost();
        });
    });
    ClusterFile file = makeFile(1);
    file.gossip = GossipSettings{.port = port.serverPort()};
    make(std::move(file)).start();
    ASSERT_TRUE(waitFor([&] { return m_clock.advance(10ms), has(Code::GossipEncrypted); }));
    for (int i = 0; i < 5; ++i) {
        m_clock.advance(1min);
        m_watch->probeNow();
        m_clock.advance(10ms);
        QCoreApplication::processEvents();
    }
    EXPECT_EQ(queries, 1);
    EXPECT_TRUE(has(Code::GossipEncrypted));
}

} // namespace

} // namespace rollcall::test
