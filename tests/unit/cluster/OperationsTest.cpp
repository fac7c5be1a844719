// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Operations.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

Result<ClusterFile> fileWithProxy(const QByteArray &proxy)
{
    return ClusterFile::parse(R"({ "schema": 1, "name": "x", "proxy": )" + proxy +
                                  R"(, "nodes": [{ "name": "a", "url": "http://a", "proxyName": "web1" }] })",
                              u"f"_s);
}

TEST(Operations, NothingFallsBackToSystemdOrNginx)
{
    const Operations &docker = Operations::ofService({.kind = InstallSettings::Kind::Docker});
    EXPECT_EQ(docker.expanded(u"{service.log} | less"_s), u"docker logs --tail 40 {service} | less");
    EXPECT_TRUE(docker.expanded(u"{service.enableAndStart}"_s).isEmpty());
    EXPECT_TRUE(Operations::ofProxy(u"traefik"_s).changing.empty());
    EXPECT_EQ(Operations::ofProxy({}).name, u"nginx");
}

TEST(Operations, EveryServiceHasWhatAdviceAndCollectionRead)
{
    for (const Operations &service : Operations::services())
        EXPECT_EQ(service.reading.keys().join(u' ').remove(u"age.wso2 "_s).remove(u"projects "_s).remove(u"address "_s),
                  u"details log longLog pid process recent root status tail")
            << qPrintable(service.name);
}

TEST(ProxySettings, SurviveSaving)
{
    const ClusterFile file = fileWithProxy(R"({ "kind": "HAProxy", "backend": " chat" })").value();
    EXPECT_TRUE(file.proxy == (ProxySettings{u"haproxy"_s, {{u"backend"_s, u"chat"_s}}}));
    EXPECT_EQ(file.nodes[0].proxyName, u"web1");
    EXPECT_TRUE(ClusterFile::parse(file.toJson(), u"f"_s).value() == file);
}

TEST(ProxySettings, MistakesAreNamed)
{
    for (const auto &[proxy, message] :
         {std::pair<const char *, const char *>{R"({ "backend": "chat" })", "check proxy.kind"},
          {R"({ "kind": "f5" })", "haproxy"},
          {R"({ "kind": "haproxy", "backend": "a; shutdown frontend b" })", "semicolon"}}) {
        const Result<ClusterFile> refused = fileWithProxy(proxy);
        ASSERT_FALSE(refused.ok()) << proxy;
        EXPECT_THAT(refused.error().message.toStdString(), testing::HasSubstr(message));
    }
}

} // namespace
} // namespace rollcall::test
