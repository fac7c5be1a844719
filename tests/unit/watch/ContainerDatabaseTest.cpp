// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/ContainerDatabase.h"

#include "trust/HostAgreement.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

Result<ClusterFile> composeSiteWith(const QByteArray &database, const QByteArray &files = R"("/opt/mm/compose.yml")")
{
    return ClusterFile::parse(R"({"schema": 1, "name": "chat", "install": {"composeFiles": [)" + files +
                                  R"(]}, "nodes": [{"name": "app", "url": "https://chat.test", "ssh": "me@chat.test"}],
                                  "database": {)" +
                                  database + "}}",
                              {});
}

TEST(ContainerDatabase, AServiceNeedsComposeButNoHost)
{
    const QByteArray servers = R"("servers": [{"name": "db1", "service": "postgres"}])";
    const ClusterFile file = composeSiteWith(servers).value();
    EXPECT_EQ(ClusterFile::parse(file.toJson(), {}).value(), file);
    const TargetSettings server = file.settings(file.databaseId(0));
    EXPECT_TRUE(server.isReadInContainer());
    EXPECT_EQ(server.ssh, u"me@chat.test"_s);
    EXPECT_THAT(composeSiteWith(servers, {}).error().message.toStdString(), testing::HasSubstr("composeFiles"));
    EXPECT_THAT(composeSiteWith(R"("servers": [{"name": "db1"}])").error().message.toStdString(),
                testing::HasSubstr("host: this key is required"));
}

TEST(ContainerDatabase, PsqlNeedsConsentUnlessThereIsALogin)
{
    const QByteArray servers = R"("servers": [{"name": "db1", "service": "postgres"}])";
    Agreements agreed;
    agreed.agreeForThisRun(hostAgreementsFor(composeSiteWith({}).value()));
    const std::vector<Agreement> awaited = awaitedHostAgreements(composeSiteWith(servers).value(), agreed);
    ASSERT_EQ(awaited.size(), 1U);
    EXPECT_THAT(awaited[0].name.toStdString(), testing::HasSubstr(R"(-c "BEGIN READ ONLY")"));
    const ClusterFile withLogin =
        composeSiteWith(servers + R"(, "login": {"user": "rollcall", "password": {"env": "P"}})").value();
    EXPECT_TRUE(awaitedHostAgreements(withLogin, agreed).empty());
    EXPECT_EQ(withLogin.settings(withLogin.databaseId(0)).url.authority(), u"chat.test:5432"_s);
}

TEST(ContainerDatabase, OnlyWhatTheContainerSaysCountsAgainstTheServer)
{
    const auto running = [](const QByteArray &printed, int status) -> QByteArray {
        return "Container=running\n" + printed + "\nStatus=" + QByteArray::number(status) + '\n';
    };
    const QByteArray failed = "psql: error: connection to server on socket \"/run/s\" failed: ";
    const std::vector<std::tuple<QByteArray, NetFailure, QString>> cases{
        {"", NetFailure::ProxyFailed, {}},
        {"Container=\n", NetFailure::ProxyFailed, {}},
        {"Container=running\n{\"monitor\": true}\n", NetFailure::ProxyFailed, {}},
        {running("{\"monitor\": tr", 0), NetFailure::ProxyFailed, {}},
        {running("sh: psql: not found", 127), NetFailure::ProxyFailed, {}},
        {running("psql:<stdin>:1: FATAL:  57P01: terminating connection", 2), NetFailure::ProxyFailed, {}},
        {running(failed + "timeout expired", 2), NetFailure::Timeout, {}},
        {"Container=restarting\n", NetFailure::None, u"57P03"_s},
        {running(failed + "No such file or directory", 2), NetFailure::None, u"57P03"_s},
        {running(failed + "FATAL:  the database system is starting up", 2), NetFailure::None, u"57P03"_s},
        {running(failed + "FATAL:  sorry, too many clients already", 2), NetFailure::None, u"53300"_s},
        {running(failed + "fe_sendauth: no password supplied", 2), NetFailure::None, u"28000"_s},
        {running("psql:<stdin>:9: ERROR:  55P03: canceling statement", 3), NetFailure::None, u"55P03"_s}};
    for (const auto &[output, failure, code] : cases) {
        const postgres::Link::Reply reply = readPsqlOutput(output, {});
        EXPECT_EQ(reply.failure, failure) << output.toStdString();
        EXPECT_EQ(reply.code, code) << output.toStdString();
    }
    EXPECT_EQ(readPsqlOutput(running("on|3750ms|250ms|off\n{\"monitor\": true}", 0), {}).values,
              (QJsonObject{{u"monitor"_s, true}}));
}

} // namespace
} // namespace rollcall
