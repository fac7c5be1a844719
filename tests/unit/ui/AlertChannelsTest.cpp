// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ExtraSettings.h"
#include "platform/SavedFile.h"
#include "secrets/SecretVault.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "support/PrintTo.h"
#include "support/ScriptedPrompts.h"
#include "support/Settle.h"
#include "support/WaitFor.h"
#include "ui/Notifications.h"
#include "ui/alerts/ChannelForm.h"
#include "ui/alerts/ChannelSettings.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/setup/ClusterSecrets.h"
#include <QApplication>
#include <QComboBox>
#include <QSettings>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class AlertChannelsTest : public testing::Test
{
protected:
    void SetUp() override
    {
        ClusterFile file;
        file.name = u"production"_s;
        file.product = u"generic"_s;
        file.nodes.emplace_back().name = u"app1"_s;
        file.nodes.back().url = QUrl(u"http://127.0.0.2:8065"_s);
        ASSERT_TRUE(file.save(path).ok());
        clusters.sendAlerts({clock, http, {&vault}, agreements, folder.path()});
        key = clusters.open(path).value();
        page.showCluster(key);
        page.show();
    }
    void click(const QString &name) { page.findChild<QPushButton *>(name)->click(); }
    void enter(const QString &url) { page.findChild<QLineEdit *>(u"url"_s)->setText(url); }
    bool says(const QString &name, const QString &text)
    {
        return test::waitFor([&] {
            clock.advance(Milliseconds(200));
            const auto *label = page.findChild<QLabel *>(name);
            return label && label->isVisible() && label->text().contains(text);
        });
    }

    QTemporaryDir folder;
    QString path = folder.filePath(u"cluster.json"_s);
    QSettings settings{folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    test::FakeClock clock;
    test::FakeClock stopped; ///< so that the command cannot time out
    int status = 200;
    test::FakeHttp http{clock, [this](const HttpRequest &) { return test::FakeHttp::answer(status, "ok"); }};
    SecretVault vault;
    Agreements agreements;
    Watches watches{clock, http, {&vault}, {}, &agreements};
    WatchedClusters clusters{watches};
    ClusterKey key;
    test::ScriptedPrompts prompts;
    Notifications notifications{stopped, settings, theme, QDBusConnection(u"there is none"_s)};
    ClusterSecrets secrets{clusters, vault, [] { return QStringList(); }};
    ChannelSettings page{theme, clusters, prompts, secrets, &notifications};
};

TEST_F(AlertChannelsTest, APastedUrlIsTestedSavedAndUsed)
{
    click(u"add"_s);
    EXPECT_TRUE(says(u"status"_s, u"Enter something like"_s));
    enter(u"http://127.0.0.2:8065/hooks/hidden"_s);
    EXPECT_TRUE(says(u"warning"_s, u"cannot report an outage"_s));
    enter(u"http://127.0.0.1/hooks/hidden"_s);
    status = 404;
    click(u"test"_s);
    EXPECT_TRUE(says(u"status"_s, u"failed: HTTP 404"_s));
    EXPECT_TRUE(ClusterFile::load(path).value().extras->notify.empty());
    status = 200;
    click(u"test"_s);
    EXPECT_TRUE(says(u"channelResult"_s, u"accepted: HTTP 200: ok"_s));
    EXPECT_TRUE(says(u"channelName"_s, u"Chat to 127.0.0.1, warnings too"_s));

    status = 500;
    ASSERT_TRUE(says(u"channelTroubles"_s, u"is failing: HTTP 500"_s));
    EXPECT_TRUE(clusters.secretErrors(key).join(u' ').contains("is failing"_L1));
    EXPECT_FALSE(ClusterFile::load(path).value().toJson().contains("hidden"));

    notifications.setChoices({.isCommandOn = true, .command = u"false"_s});
    notifications.clusterChanged(key, clusters.state(key), {});
    click(u"testChannels"_s);
    EXPECT_TRUE(says(u"channelResult"_s, u"failed: HTTP 500"_s));
    EXPECT_TRUE(says(u"commandResult"_s, u"ended with 1"_s));
}

TEST_F(AlertChannelsTest, AHandWrittenFileKeepsItsLayout)
{
    const QByteArray written = R"({"name": "production", "schema": 1, "product": "generic",
        "nodes": [ {"url": "http://127.0.0.2:8065",   "name": "app1"} ]})";
    ASSERT_TRUE(saveFile(path, written));
    for (const QString &kind : {u"Chat"_s, u"Heartbeat"_s, u"JSON webhook"_s}) {
        click(u"addChannel"_s);
        page.findChild<QComboBox *>(u"kind"_s)->setCurrentText(kind);
        enter(u"http://127.0.0.1/hooks/hidden"_s);
        click(u"add"_s);
        ASSERT_TRUE(test::waitFor([this] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            return !page.findChild<QLineEdit *>();
        }));
    }
    EXPECT_EQ(clusters.state(key)->file->extras->notify.size(), 2U);
    EXPECT_TRUE(clusters.state(key)->file->extras->heartbeat);
    for (int i = 0; i < 3; ++i) {
        click(u"removeChannel"_s);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    QFile file(path);
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    EXPECT_EQ(file.readAll().toStdString(), written.toStdString());
}

TEST_F(AlertChannelsTest, PagerDutyTakesItsKey)
{
    page.findChild<QComboBox *>(u"kind"_s)->setCurrentText(u"PagerDuty"_s);
    enter(u"0123hidden"_s);
    click(u"add"_s);
    status = 500;
    ASSERT_TRUE(says(u"channelTroubles"_s, u"is failing: HTTP 500"_s));
    EXPECT_TRUE(std::ranges::any_of(http.requests, [](const auto &request) {
        return request->url.host() == "events.pagerduty.com"_L1 &&
               request->body.contains(R"("routing_key":"0123hidden")");
    }));
    EXPECT_FALSE(ClusterFile::load(path).value().toJson().contains("hidden"));
}

TEST_F(AlertChannelsTest, APagingTestIsCriticalAndStaysOpen)
{
    page.findChild<QComboBox *>(u"kind"_s)->setCurrentText(u"PagerDuty"_s);
    enter(u"0123hidden"_s);
    click(u"add"_s);
    ASSERT_TRUE(says(u"channelName"_s, u"PagerDuty"_s));
    click(u"testPaging"_s);
    ASSERT_TRUE(says(u"channelResult"_s, u"accepted"_s));
    const auto count = [this](const char *text) {
        return std::ranges::count_if(http.requests,
                                     [text](const auto &request) { return request->body.contains(text); });
    };
    EXPECT_EQ(prompts.questions.size(), 1);
    EXPECT_EQ(count(R"("severity":"critical")"), 1);
    EXPECT_EQ(count(R"("resolve")"), 0);
}

TEST_F(AlertChannelsTest, AChannelFromAnotherEditorIsTakenUp)
{
    clock.advance(std::chrono::seconds(20));
    test::settle();
    ClusterFile file = ClusterFile::load(path).value();
    file.extras->notify.push_back({u"chat"_s, SecretReference{SecretReference::Kind::Environment, u"HOOK"_s}});
    ASSERT_TRUE(file.save(path).ok());
    EXPECT_TRUE(says(u"channelTroubles"_s, u"nobody has agreed"_s));
    EXPECT_EQ(clusters.state(key)->file->extras->notify, file.extras->notify);
}

} // namespace

} // namespace rollcall
