// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes repeat the secrets that they are sent, wherever an answer has a place for words and in every form: nothing that
// a watch shows or keeps holds one.
#include "Cluster.h"
#include "base/ChildEnvironment.h"
#include "cluster/ExtraSettings.h"
#include "diagnosis/Report.h"
#include "diagnosis/VerdictWording.h"
#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "history/recording/FlightRecorder.h"
#include "support/RepeatedSecret.h"
#include "support/SecretForms.h"
#include "support/StoredText.h"
#include "support/TestSecrets.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QTemporaryDir>

namespace rollcall::test {

namespace {

class RepeatedSecretsTest : public WatchTest
{
protected:
    /// Everything that the window, the commands and the notifications take their words from.
    QByteArray shown() const
    {
        const ClusterState &state = *m_watch->state();
        QByteArray all = QJsonDocument(toReport(state)).toJson() + verdictOf(state).toUtf8() + '\n';
        for (const Finding &finding : state.findings)
            all += Wording().message(*state.file, finding).toUtf8() + '\n';
        for (const TargetStatePtr &target : state.targets) {
            for (const auto &[probe, outcome] : target->facts.outcomes)
                all += outcome.detail.toUtf8() + ' ' + outcome.firstBytes + '\n';
            for (const ShownAnswer &answer : m_watch->lastAnswers(target->id)) {
                all += answer.command.toUtf8() + '\n';
                if (const HttpResult *http = answer.http())
                    all += http->head + http->body + http->detail.toUtf8() + http->redirectTo.toUtf8() + '\n';
                else if (const WebSocketResult *socket = answer.webSocket())
                    all += socket->message + socket->detail.toUtf8() + '\n';
            }
        }
        return all;
    }
    QByteArray kept() const
    {
        QByteArray all;
        QDirIterator files(m_folder.path(), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            all += everythingIn(files.next());
        return all;
    }

    static void expectNone(std::vector<QByteArray> texts, const QByteArray &all)
    {
        EXPECT_EQ(formsIn(all, SecretCore), QStringList());
        texts.push_back(SecretCore);
        for (const QByteArray &text : texts) {
            const qsizetype at = all.indexOf(text);
            EXPECT_EQ(at, -1) << text.toStdString() << " in "
                              << all.mid(std::max<qsizetype>(0, at - 80), 250).toStdString();
        }
    }

    /// What the nodes of the file say, three by three.
    void repeat(const std::vector<QByteArray> &texts)
    {
        for (std::size_t i = 0; i < texts.size() * RepeatedSecret::Kinds; ++i)
            m_said[hostOf(static_cast<int>(i))] = {static_cast<RepeatedSecret::Kind>(i % RepeatedSecret::Kinds),
                                                   texts[i / RepeatedSecret::Kinds]};
    }
    void passOn(const HttpRequest &request, FakeHttp::Reply &reply) override
    {
        const auto said = m_said.find(request.url.host());
        if (said == m_said.end())
            return;
        const auto &[kind, text] = said->second;
        const RepeatedSecret answer = RepeatedSecret::of(kind, request.url.path().toLatin1(), text);
        reply = FakeHttp::answer(answer.status, answer.body, answer.head);
        if (answer.status / 100 == 3)
            reply.result.redirectTo = QString::fromUtf8(reply.result.header("Location"));
        if (kind == RepeatedSecret::Kind::Page && request.url.path() == u"/page"_s) {
            reply = FakeHttp::failure(NetFailure::NotHttp);
            reply.result.detail = QString::fromUtf8("status line: HTTP/1.1 200 " + text);
        }
    }

    std::map<QString, std::pair<RepeatedSecret::Kind, QByteArray>> m_said; ///< by host
    QTemporaryDir m_folder;
};

TEST_F(RepeatedSecretsTest, ASiteUrlThatDiffersIsQuotedWithoutItsKey)
{
    m_replies[hostOf(1) + u"/api/v4/config/client"_s] =
        FakeHttp::answer(200, R"({"Version":"5.35.4","BuildNumber":"5.35.4","SiteURL":"https://odd.example/#madeUp"})");
    m_replies[u"/api/v4/config/client"_s] =
        FakeHttp::answer(200, R"({"Version":"5.35.4","BuildNumber":"5.35.4","SiteURL":"https://chat.example"})");
    runRound(makeFile());
    const QByteArray report = QJsonDocument(toReport(*m_watch->state())).toJson();
    EXPECT_TRUE(report.contains("odd.example"));
    EXPECT_FALSE(report.contains("madeUp"));
}

TEST_F(RepeatedSecretsTest, AVariableThatNoProbeUsesIsKeptFromPrograms)
{
    qputenv("CHAT_HOOK", "set");
    ASSERT_TRUE(userEnvironment().contains(u"CHAT_HOOK"_s));
    ClusterFile file = makeFile();
    file.extras->notify = {{u"chat"_s, SecretReference{SecretReference::Kind::Environment, u"CHAT_HOOK"_s}}};
    runRound(file);
    EXPECT_FALSE(userEnvironment().contains(u"CHAT_HOOK"_s));
    qunsetenv("CHAT_HOOK");
}

TEST_F(RepeatedSecretsTest, AreNeitherShownNorKept)
{
    const QByteArray token = secretNamed("-T/k+n=&<é> in words");
    std::vector<QByteArray> texts;
    for (const auto &[name, text] : formsOf(token))
        texts.push_back(text);
    texts.push_back(token.first(16)); // cut short
    ClusterFile file = makeFile(static_cast<int>(texts.size()) * RepeatedSecret::Kinds);
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    file.interval = 60s; // once is enough
    GenericProbe probe;
    probe.name = u"page"_s;
    probe.path = u"/page"_s;
    probe.components = u"rows"_s;
    for (const Node &node : file.nodes) {
        probe.node = node.name;
        file.probes.push_back(probe);
    }
    m_environment.secrets[u"TOKEN"_s] = token;
    repeat(texts);

    {
        ClusterHistory history(m_folder.filePath(u"history"_s), file, m_clock);
        make(file, {.shortestSnapshot = 5s, .history = &history}).start();
        m_clock.advance(21s);
        const QByteArray all = shown();
        EXPECT_TRUE(all.contains("«hidden:")) << "nothing was looked at";
        expectNone(texts, all);
        m_watch.reset();
    }
    const QByteArray all = kept();
    EXPECT_TRUE(all.contains("«hidden:") && all.contains("you sent"));
    expectNone(texts, all);
}

TEST_F(RepeatedSecretsTest, WhatIsComparedStaysComparable)
{
    ClusterFile file = makeFile(3);
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    const QByteArray token = secretNamed("token");
    m_environment.secrets[u"TOKEN"_s] = token;
    const auto said = [&](int node, const QByteArray &backend) {
        m_replies[hostOf(node) + Ping] = FakeHttp::answer(
            200, R"({"status":"OK","database_status":"OK","filestore_status":"OK","ActiveSearchBackend":")" + backend +
                     "\"}");
    };
    for (int i = 0; i < 3; ++i)
        said(i, token);
    make(file).start();
    m_clock.advance(40s);
    EXPECT_FALSE(has(Code::SettingMismatch));
    said(1, "other");
    m_clock.advance(60s);
    EXPECT_TRUE(has(Code::SettingMismatch));
}

TEST_F(RepeatedSecretsTest, APasswordThatIsAWordOfTheAnswersTakesNothingFromThem)
{
    ClusterFile file = makeFile(3);
    file.login = Login{u"canary"_s, SecretReference{SecretReference::Kind::Environment, u"PASSWORD"_s}};
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    m_environment.secrets[u"TOKEN"_s] = secretNamed("token");
    for (const char *password : {"mattermost", "goroutines", "database_status", "127.0.0.2:8065", "Content-Type"}) {
        SCOPED_TRACE(password);
        m_environment.secrets[u"PASSWORD"_s] = password;
        make(file).start();
        m_clock.advance(40s);
        EXPECT_EQ(m_watch->state()->state, State::Ok);
        for (const TargetStatePtr &target : m_watch->state()->targets) {
            EXPECT_TRUE(target->goroutines);
            EXPECT_EQ(target->version, u"5.35.4"_s);
        }
    }
}

} // namespace

} // namespace rollcall::test
