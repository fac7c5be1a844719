// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/DemoCluster.h"
#include "demo/HttpServer.h"
#include "demo/ServedNode.h"
#include "live/setup/SetupFixture.h"
#include <QTest>

namespace rollcall {

using namespace Qt::StringLiterals;

using testing::HasSubstr;

namespace {

class BuiltInSetup : public SetupFixture
{
protected:
    void serve(const DemoCluster::Options &options = {})
    {
        demo = std::make_unique<DemoCluster>(options);
        ASSERT_TRUE(demo->start().ok());
        served = ClusterFile::parse(demo->clusterFile(), {}).value();
    }
    QByteArray token() const { return contentOf(served.token->name); }

    std::unique_ptr<DemoCluster> demo;
    ClusterFile served;
};

TEST_F(BuiltInSetup, EntryBehindAProxyIsOneServerWithoutAViewerRole)
{
    demo::HttpServer entry([](const std::shared_ptr<demo::HttpServer::Exchange> &exchange) {
        const QByteArray path = exchange->question().path();
        const bool isPublic = path.endsWith("/ping") || path.endsWith("/client");
        exchange->answer(demo::madeAnswer(
            isPublic ? "200 OK" : "403 Forbidden", {{"X-Version-Id", "11.7.8.1.abc.true"}, {"Server", "nginx"}},
            path.contains("license") ? R"({"IsLicensed":"true","SkuShortName":"entry","Cluster":"false"})"
                                     : R"({"status":"OK"})"));
    });
    ASSERT_TRUE(entry.listen(QHostAddress(u"127.0.0.50"_s), 0));
    open(u"http://127.0.0.50:%1"_s.arg(entry.port()));
    ASSERT_EQ(found().file().nodes.size(), 1U);
    press("next");
    press("how");
    picture("entry");
    EXPECT_THAT(text(), HasSubstr("mmctl roles system-admin"));
    press("how");
    type("token", "of-a-plain-bot");
    press("testCredential");
    EXPECT_THAT(found().at(0).report.command.toStdString(), HasSubstr("mmctl roles system-admin"));
    EXPECT_THAT(text(), testing::Not(HasSubstr("Viewer")));
}

TEST_F(BuiltInSetup, OneAddressLeadsToAllNodesAndTheTokenStaysOutOfTheFile)
{
    serve();
    open(u"127.0.0.2"_s);
    EXPECT_THAT(text(), HasSubstr("Mattermost with 3 nodes"));
    picture("nodes");
    press("next");
    press("how");
    picture("help");
    press("how");
    type("token", "mistyped");
    press("testCredential");
    EXPECT_THAT(text(), HasSubstr("rejects the credentials"));
    type("token", token());
    press("testCredential");
    EXPECT_THAT(text(), HasSubstr("May read: member list, schema version, plugins, configuration"));
    press("next");
    picture("save");
    const ClusterFile file = save();
    ASSERT_EQ(file.nodes.size(), 3U);
    EXPECT_EQ(file.nodes[0].name, u"mm-node-1"_s);
    EXPECT_EQ(file.nodes[0].url, QUrl(u"http://127.0.0.2:8065"_s));
    ASSERT_TRUE(file.token);
    EXPECT_TRUE(vault.isInMemory(file.token->name));
    EXPECT_FALSE(contentOf(savedPath).contains(token()));

    open(u"127.0.0.3:8065"_s);
    for (int step = 0; step < 3; ++step)
        press("next");
    EXPECT_THAT(text(), HasSubstr("already exists"));
}

TEST_F(BuiltInSetup, ASingleServerAtAnAddressGetsItsHostName)
{
    serve({.product = u"mattermost-free"_s});
    open(served.nodes[0].url.toString());
    EXPECT_EQ(found().file().nodes.at(0).name, u"127.0.0.2"_s);
    press("next");
    type("token", token());
    press("testCredential");
    EXPECT_THAT(text(), HasSubstr("The token works."));
    EXPECT_THAT(text(), testing::Not(HasSubstr("Nodes in the member list")));
    picture("single");
    EXPECT_EQ(found().file().nodes.at(0).name, u"mm-node-1"_s);
    EXPECT_EQ(found().file().nodes.at(0).url, served.nodes[0].url);
}

TEST_F(BuiltInSetup, EnterTestsATokenAndGoesOnOnceItWorks)
{
    serve();
    open(u"127.0.0.2"_s);
    press("next");
    for (const QByteArray &typed : {"mistyped"_ba, "mistyped"_ba, token(), token()}) {
        ASSERT_NO_FATAL_FAILURE(type("token", typed));
        QTest::keyClick(usable<QLineEdit>("token"), Qt::Key_Return);
        settle();
    }
    EXPECT_THAT(text(), HasSubstr("Name the cluster"));
}

TEST_F(BuiltInSetup, TheBalancerGivesItsNodesAway)
{
    serve({.gossip = u"off"_s});
    open(served.publicUrl.toString() + u"/team/channels/town-square");
    EXPECT_EQ(found().file().publicUrl, served.publicUrl);
    EXPECT_EQ(found().file().nodes.size(), 3U);
}

TEST_F(BuiltInSetup, NodesThatTheTokenRevealsDoNotGetItUnasked)
{
    serve({.gossip = u"encrypted"_s});
    open(u"127.0.0.2:8065"_s);
    ASSERT_EQ(found().count(), 1);
    press("next");
    type("token", token());
    press("testCredential");
    ASSERT_EQ(found().count(), 3);
    EXPECT_EQ(found().at(2).report.lines.back().step, ConnectionReport::Step::Http);

    ASSERT_TRUE(demo->inject(u"token-forbidden"_s).ok());
    press("testCredential");
    EXPECT_THAT(text(), HasSubstr("will stay unknown: member list"));
    EXPECT_THAT(text(), HasSubstr("mmctl permissions role assign"));
    picture("rights");
}

TEST_F(BuiltInSetup, MembersAreListedInTheOrderOfTheirAddresses)
{
    serve({.nodes = 9});
    open(u"127.0.0.2"_s);
    ASSERT_EQ(found().count(), 9);
    EXPECT_EQ(found().at(8).node.url.host(), u"127.0.0.10"_s);
}

TEST_F(BuiltInSetup, RecognisesTheOtherProductsAndTestsTheirCredentials)
{
    for (const QString &product : {u"gitlab"_s, u"portus"_s, u"wso2-apim"_s, u"wso2-mi"_s}) {
        SCOPED_TRACE(qPrintable(product));
        serve({.product = product});
        const TargetSettings node = served.settings(TargetId{0});
        open(node.url.toString());
        if (usable<QPushButton>("remedy"))
            press("remedy");
        EXPECT_EQ(found().product(), product) << text();
        EXPECT_EQ(found().file().nodes.size(), 1U) << text();
        if (product.startsWith(u"wso2"))
            continue;
        found().tryCredential({Secret(contentOf(node.login ? node.login->password.name : node.token->name)),
                               node.login ? node.login->user : QString()});
        settle();
        EXPECT_THAT(text(), HasSubstr("May read: version"));
    }
}

TEST_F(BuiltInSetup, ASecondBuiltInClusterLeavesThePortsOfACrashedNodeAlone)
{
    serve({.nodes = 2});
    EXPECT_EQ(served.nodes[0].metrics->port, 8067);
    const std::unique_ptr<DemoCluster> first = std::move(demo);
    ASSERT_TRUE(first->inject(u"node-crash"_s, served.nodes[0].name).ok());
    serve({.nodes = 2});
    open(u"127.0.0.2:8065"_s);
    EXPECT_THAT(text(), HasSubstr("Port 8065 refuses the connection"));
    EXPECT_FALSE(usable<QPushButton>("next"));
}

} // namespace

} // namespace rollcall
