// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/JumpRoute.h"
#include "setup/Recognition.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::string shown(const std::vector<PastedNode> &nodes)
{
    QStringList all;
    for (const PastedNode &node : nodes)
        all += u"%1 %2 %3:%4%5 %6"_s
                   .arg(node.name, node.scheme, node.host, QString::number(node.port), node.path,
                        node.isOff ? u"off"_s : QString())
                   .simplified();
    return all.join(u", ").toStdString();
}

TEST(PastedNodes, ReadsEachFormat)
{
    const std::pair<const char *, const char *> cases[] = {
        {"upstream b {\n server 10.0.0.2:8065 backup; # server 10.0.0.5:8065;\n server unix:/run/m.sock;\n"
         " server [fd00::13]:8065 down; server app4;\n}\nserver {\n server_name chat.test;\n}",
         "10.0.0.2:8065, 10.0.0.5:8065 off, fd00::13:8065 off, app4:80"},
        {"backend m\n default-server port 1\n server a 10.0.0.2:443 ssl\n server b 10.0.0.3:8065 disabled",
         "a https 10.0.0.2:443, b 10.0.0.3:8065 off"},
        {R"([{"targets":["10.0.0.2:8067","db:9100"],"labels":{"env":"p"}}])", "10.0.0.2:0"},
        {"- targets:\n  - app1:8067\n  # - app2:8067", "app1:0"},
        {"NAME   READY   RESTARTS   IP   NODE\nmm-1   1/1   1 (3h ago)   10.244.1.17   w1\nmm-2   0/1   0   <none>   "
         "w2",
         "mm-1 10.244.1.17:0"},
        {"NAME   READY   AGE\nmm-1   1/1   12d", ""},
        {"127.0.0.1 localhost\n10.0.0.2 app1.test app1 # chat\nff02::1 ip6-allnodes", "app1 10.0.0.2:0"},
        {"app1:8065, 10.0.0.2 10.0.0.3\r\nfd00::1\nAPP1:8065", "app1:8065, 10.0.0.2:0, 10.0.0.3:0, fd00::1:0"},
        {"https://me:secret@chat.test/team?token=secret", "https chat.test:0/team"},
        {"here are the nodes\nfile:///etc/passwd\napp1:99999\n<b>x</b>", ""},
    };
    for (const auto &[text, expected] : cases)
        EXPECT_EQ(shown(readPastedNodes(QString::fromUtf8(text))), expected) << text;
    EXPECT_EQ(readPastedNodes(u"targets: [a:9067]"_s).at(0).metricsPort, 9067);
}

TEST(PastedNodes, IsBounded)
{
    QString text;
    for (int i = 0; i < 1000; ++i)
        text += u"app%1\n"_s.arg(i);
    EXPECT_EQ(readPastedNodes(text).size(), MostPastedNodes);
    EXPECT_TRUE(readPastedNodes(QString(LongestPaste, u' ') + u"app1").empty());
}

TEST(PastedSecrets, AreNotTakenForHostNames)
{
    for (const QString &text : {u"abcdefghij0123456789abcdef"_s, u"glpat-not-a-real-one"_s, u"eyJhbGci.e30.c2ln"_s,
                                QString(40, u'A'), u"-----BEGIN KEY-----\nAAAA1\n"_s})
        EXPECT_EQ(shown(readPastedNodes(text)), "") << qPrintable(text);
}

TEST(Recognition, ReadsWhatABalancerGivesAway)
{
    HttpResult answer;
    answer.head = "X-Upstream: 10.0.0.2:8065, backend\r\nSet-Cookie: BIGipServerchat=375537930.544.0000\r\n";
    EXPECT_EQ(shown(nodesBehind(answer)), "10.0.0.2:8065, 10.65.98.22:8194");
    EXPECT_TRUE(showsBalancer(answer, false));
}

TEST(Recognition, ARemoteServerCannotPointAtThisComputer)
{
    for (const QString &host : {u"127.0.0.1"_s, u"::1"_s, u"localhost"_s, u"0.0.0.0"_s, u"169.254.169.254"_s})
        EXPECT_FALSE(mayFollow(u"chat.test"_s, host)) << qPrintable(host);
    EXPECT_TRUE(mayFollow(u"chat.test"_s, u"10.0.0.2"_s));
    EXPECT_TRUE(mayFollow(u"127.0.0.1"_s, u"127.0.0.2"_s));
}

TEST(JumpHosts, TheOneConfiguredForTheTargetComesFirst)
{
    const QTemporaryDir folder;
    const auto write = [&](const QString &name, const char *text) {
        QFile file(folder.filePath(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(text);
    };
    write(u"config"_s, "Include *.conf\nHost nas bastion -oBad\nHost *\n ProxyJump none\n");
    write(u"work.conf"_s, "Host 10.7.*\n ProxyJump=ops@door:2222\n");
    EXPECT_EQ(suggestJumpHosts(folder.filePath(u"config"_s), u"10.7.0.2"_s).join(u' ').toStdString(),
              "ops@door:2222 bastion nas");
}

} // namespace

} // namespace rollcall
