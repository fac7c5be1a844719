// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/DemoCluster.h"
#include "demo/HttpServer.h"
#include "demo/ServedNode.h"
#include "live/setup/SetupFixture.h"

#include <QClipboard>
#include <QComboBox>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QStringEncoder>
#include <QTreeWidget>

namespace rollcall {

using namespace Qt::StringLiterals;

using testing::HasSubstr;

namespace {

/// A server outside the cluster that notes what it is sent. With an ID it plays Mattermost.
struct Stranger
{
    explicit Stranger(const QByteArray &id = {})
        : server([this, id](const std::shared_ptr<demo::HttpServer::Exchange> &exchange) {
              ++requests;
              hasSeenToken = hasSeenToken || !exchange->question().header("Authorization").isEmpty();
              exchange->answer(id.isEmpty() ? demo::madeAnswer("200 OK", {}, "hello")
                                            : demo::madeAnswer("200 OK", {{"X-Version-Id", "10.11.2.1.abc.true"}},
                                                               R"({"status":"OK","DiagnosticId":")" + id + "\"}"));
          })
    {
        EXPECT_TRUE(server.listen(QHostAddress(u"127.0.0.50"_s), 0));
    }
    QString row(const QString &name) const { return u"%1,http://127.0.0.50,%2,app\n"_s.arg(name).arg(server.port()); }

    int requests = 0;
    bool hasSeenToken = false;
    demo::HttpServer server;
};

class PastedLists : public SetupFixture
{
protected:
    void SetUp() override
    {
        SetupFixture::SetUp();
        if (IsSkipped() || HasFailure())
            return;
        DemoCluster::Options options;
        options.gossip = u"encrypted"_s;
        cluster = std::make_unique<DemoCluster>(options);
        ASSERT_TRUE(cluster->start().ok());
    }
    std::string chosen()
    {
        QStringList names;
        for (const Node &node : found().file().nodes)
            names += node.name;
        return names.join(u' ').toStdString();
    }
    QTreeWidget &understood() { return *dialog->findChild<QTreeWidget *>(u"understood"_s); }

    const QString header = u"Name,IP,Port,Role\n"_s;
    const QString members = u"app1,127.0.0.2,8065,app\napp2,127.0.0.3,8065,app\n"_s;
    std::unique_ptr<DemoCluster> cluster;
};

TEST_F(PastedLists, AreShownBeforeAnybodyIsContacted)
{
    Stranger leftOut;
    open();
    setup->enter(header + members + leftOut.row(u"wiki"_s) + u"db1,,5432,database");
    EXPECT_THAT(text(), HasSubstr("Read as a table. Entries without a usable address: 1."));
    ASSERT_EQ(understood().topLevelItemCount(), 3);
    EXPECT_EQ(understood().topLevelItem(1)->text(0), u"127.0.0.3"_s);
    EXPECT_EQ(found().count(), 0);
    understood().topLevelItem(2)->setCheckState(0, Qt::Unchecked);
    picture("table");
    press("find");
    EXPECT_EQ(found().count(), 2);
    EXPECT_EQ(chosen(), "app1 app2");
    EXPECT_EQ(leftOut.requests, 0);
    EXPECT_FALSE(understood().isVisible());
}

TEST_F(PastedLists, OnlyMembersAreTickedAndGetTheToken)
{
    Stranger staging("another");
    Stranger wiki;
    open(header + staging.row(u"staging"_s) + wiki.row(u"wiki"_s) + members + u"gone,127.0.0.60,8065,app");
    ASSERT_EQ(found().count(), 5);
    EXPECT_EQ(chosen(), "app1 app2");
    EXPECT_EQ(found().at(0).doubt, FoundServer::Doubt::OtherCluster);
    picture("strangers");
    press("next");
    type("token", contentOf(ClusterFile::parse(cluster->clusterFile(), {}).value().token->name));
    press("testCredential");
    EXPECT_EQ(chosen(), "app1 app2 127.0.0.4"); // its peers list it by its address
    press("testCredential");
    EXPECT_FALSE(staging.hasSeenToken || wiki.hasSeenToken);

    found().choose(0, true);
    press("testCredential");
    EXPECT_TRUE(staging.hasSeenToken) << "the user has the last word";
}

TEST_F(PastedLists, AServerOfNoKnownProductIsUntickedOnceThereIsACluster)
{
    Stranger wiki;
    open(header + wiki.row(u"wiki"_s));
    EXPECT_EQ(chosen(), "wiki");
    paste(header + members);
    EXPECT_EQ(chosen(), "app1 app2");
    EXPECT_EQ(found().at(0).doubt, FoundServer::Doubt::OtherProduct);
    found().choose(0, true);
    EXPECT_THAT(text(), testing::HasSubstr("3 nodes of different products"));
}

TEST_F(PastedLists, ALaterListDoesNotReplaceTheCluster)
{
    Stranger first("another");
    open(header + first.row(u"first"_s));
    paste(header + members);
    EXPECT_EQ(chosen(), "first");
    found().choose(0, false);
    press("again");
    EXPECT_EQ(chosen(), "");
}

TEST_F(PastedLists, AGroupIsPickedFromALargeInventory)
{
    open();
    setup->enter(u"[web]\n127.0.9.[1:200]\n[chat]\napp1 ansible_host=127.0.0.2 ansible_port=2222\n"
                 "app2 ansible_host=127.0.0.3"_s);
    press("find");
    EXPECT_THAT(text(), HasSubstr("at most 100 servers"));
    EXPECT_EQ(found().count(), 0);
    picture("inventory");
    ASSERT_TRUE(usable<QComboBox>("group"));
    usable<QComboBox>("group")->setCurrentText(u"chat"_s);
    press("find");
    EXPECT_EQ(chosen(), "app1 app2");
    EXPECT_EQ(found().at(0).node.url, QUrl(u"http://127.0.0.2:8065"_s));
}

TEST_F(PastedLists, AFileInUtf16IsReadAndBrokenYamlIsExplained)
{
    QFile file(folder.filePath(u"servers.csv"_s));
    ASSERT_TRUE(file.open(QFile::WriteOnly));
    file.write(QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(QString(header + members)));
    file.close();
    open();
    auto *dropped = new QMimeData;
    dropped->setUrls({QUrl::fromLocalFile(file.fileName())});
    dropped->setText(file.fileName());
    QGuiApplication::clipboard()->setMimeData(dropped);
    usable<QPlainTextEdit>("address")->paste();
    EXPECT_EQ(understood().topLevelItemCount(), 2);

    open(u"all:\n  hosts:\n    app1:\n   app2:"_s);
    EXPECT_THAT(text(), HasSubstr("line 4 is not valid YAML"));
    EXPECT_EQ(found().count(), 0);
}

} // namespace

} // namespace rollcall
