// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ClusterMark.h"
#include "setup/JumpRoute.h"
#include "setup/Recognition.h"

#include <QRandomGenerator>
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

TEST(Recognition, EveryPortOfMicroIntegratorLeadsToItsHealthPort)
{
    for (const QString &address : {u"https://mi1:8253"_s, u"mi1:8253"_s, u"http://mi1:8290"_s, u"https://mi1:9164"_s})
        EXPECT_EQ(urlsToTry(readPastedAddress(address).value(), {}).first(), QUrl(u"http://mi1:9201"_s));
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
        EXPECT_EQ(shown(readPastedList(QString::fromUtf8(text)).nodes), expected) << text;
    EXPECT_EQ(readPastedList(u"targets: [a:9067]"_s).nodes.at(0).metricsPort, 9067);
}

using Format = PastedList::Format;
using Cases = std::initializer_list<std::pair<const char *, const char *>>;

/// Each case is also read as Windows and a wiki would hand it over.
void expectAll(Format format, Cases cases)
{
    for (const auto &[bytes, expected] : cases) {
        const QString text = QString::fromUtf8(bytes);
        const QString saved = u'\ufeff' + QString(text).replace(u'\n', u"\r\n"_s).replace(u' ', u'\u00a0') + u"\r\n";
        for (const QString &each : {text, saved}) {
            const PastedList list = readPastedList(each);
            EXPECT_EQ(shown(list.nodes), expected) << bytes;
            EXPECT_EQ(list.format, format) << bytes;
        }
    }
}

constexpr const char *Two = "app1 10.0.0.2:8065, app2 10.0.0.3:8065";
constexpr const char *TwoWithoutPort = "app1 10.0.0.2:0, app2 10.0.0.3:0";

TEST(PastedTable, IsReadByItsHeader)
{
    expectAll(
        Format::Table,
        {
            {"Name,IP,Port,Role\napp1,10.0.0.2,8065,app\napp2,10.0.0.3,8065,app", Two},
            {"Name\tIP\tPort\tRole\napp1\t10.0.0.2\t8065\tapp\napp2\t10.0.0.3\t8065\tapp", Two},
            {"sep=;\nChat server list;;\n;;\nServername;IP-Adresse;Port\napp1;10.0.0.2;8065\napp2;10.0.0.3;8065", Two},
            {"chat.example.com\nName, IP address, Port\napp1, 10.0.0.2, 8065\n\napp2, 10.0.0.3, 8065", Two},
            {"\"Note\",\"Port\",\"PrivateIpAddress\",\"Name\"\n\"was 10.9.9.9, \"\"old\"\"\nserver "
             "a;\",8065,10.0.0.2,app1\n"
             "{x},8065,\"10.0.0.3/24\",app2",
             Two},
            {"| Name | IP | Port |\n|---|:--|---|\n| app1 | `10.0.0.2` | 8065 |\n| app2 | 10.0.0.3 | 8065/tcp |", Two},
            {"NAME   IP ADDRESS   PORT   NOTE\napp1   10.0.0.2     8065   the first\napp2   10.0.0.3     8065   new",
             Two},
            {"name ip port\napp1 10.0.0.2 8065\napp2 10.0.0.3 8065", Two},
            {"#,Name,iLO IP,Gateway,IP,SSH "
             "Port\n1,app1,10.9.0.2,10.0.0.1,10.0.0.2,2222\n2,app2,10.9.0.3,10.0.0.1,10.0.0.3,22",
             TwoWithoutPort},
            {"Name,LAN,Port\napp1,10.0.0.2,22\napp2,10.0.0.3,22\nName,LAN,Port", TwoWithoutPort},
            {"名前,IPアドレス,ポート\napp1,10.0.0.2,8065\napp2,10.0.0.3,8065", Two},
            {"Hostname,IP\napp1,10.0.0.2\napp2.test,\nDatabases,\nn/a,TBD", "app1 10.0.0.2:0, app2.test app2.test:0"},
            {"Host,Port,Admin,Mail\napp1,8065,j.smith,j@example.com\nTBD,8065,a.jones,", "app1:8065"},
            {"Server,Role,Version\napp1,app,10.11.2\napp2,app,10.11.2", "app1:0, app2:0"},
            {"Name,URL,Password\nchat,https://me:pw@chat.test/mm,hunter2.x", "chat https chat.test:0/mm"},
            {"Name,IP,Protocol\napp1,fd00::2,HTTPS", "app1 https fd00::2:0"},
            {"hosts:\n\"app1:8065\"\n\"app2:8065\"", "app1:8065, app2:8065"},
            {"Hostname\napp1\napp2", "app1:0, app2:0"},
            {"Name,IP,Port,Role", ""},
            {"Name,IP\napp1,\napp2,DHCP", ""},
        });
}

TEST(PastedTable, IsReadByItsContentWithoutAHeader)
{
    expectAll(Format::Table,
              {
                  {"app1,10.0.0.2,8065,app\napp2,10.0.0.3,8065,app", Two},
                  {"Our chat;;\nKiste;Wo;Tür\napp1;10.0.0.2;8065\napp2;10.0.0.3;8065", Two},
                  {"10.0.0.2\tapp1\t8065\n10.0.0.3\tapp2\t8065", Two},
                  {"app1 10.0.0.2 8065\napp2 10.0.0.3 8065", Two},
                  {"1,app1,255.255.255.0,10.0.0.2,8192,2024\n2,app2,255.255.255.0,10.0.0.3,8192,2025", TwoWithoutPort},
                  {"app1,10.0.0.2", "app1 10.0.0.2:0"},
                  {"server 1;10.0.0.2;8065", "server 1 10.0.0.2:8065"},
                  {"a.test,10.0.0.2\nb.test,10.0.0.3", "a.test 10.0.0.2:0, b.test 10.0.0.3:0"},
                  {"app1,8065,web\napp2,8065,web", "app1:8065, app2:8065"},
                  {"app1,web\napp2,web", "app1:0, app2:0"},
              });
}

TEST(PastedTable, KeepsGroupsAndOtherPortsAndCountsWhatItSkips)
{
    const PastedList list =
        readPastedList(u"IP;Role;Env;Metrics port;Gossip Port\n10.0.0.2;app;prod;9067;9074\n?;db;prod;;"_s);
    ASSERT_EQ(list.nodes.size(), 1U);
    EXPECT_EQ(list.nodes[0].groups, (QStringList{u"app"_s, u"prod"_s}));
    EXPECT_EQ(std::tuple(list.nodes[0].port, list.nodes[0].metricsPort, list.nodes[0].gossipPort),
              std::tuple(0, 9067, 9074));
    EXPECT_EQ(list.skipped, 1);
}

TEST(PastedNodes, APlainListIsNoTable)
{
    expectAll(Format::Addresses,
              {
                  {"node-1, node-2, node-3", "node-1:0, node-2:0, node-3:0"},
                  {"app-server,db-server", "app-server:0, db-server:0"},
                  {"10.0.0.2;10.0.0.3\n10.0.0.4;10.0.0.5", "10.0.0.2:0, 10.0.0.3:0, 10.0.0.4:0, 10.0.0.5:0"},
                  {"app1, 10.0.0.2, 10.0.0.3", "app1:0, 10.0.0.2:0, 10.0.0.3:0"},
                  {"app1.test, 10.0.0.2", "app1.test:0, 10.0.0.2:0"},
                  {"- app1\n- app2", "app1:0, app2:0"},
                  {"8065\n10.11.2\n27.12.2026\n010.0.0.2", ""},
              });
}

TEST(PastedNodes, ReadsAHostsFileWithoutTheMachineItself)
{
    expectAll(
        Format::HostsFile,
        {
            {"# name, address\n127.0.0.1\tlocalhost\n127.0.1.1\tdesk\n127.0.0.53 dns\n255.255.255.255 broadcasthost\n"
             "::1 localhost ip6-loopback\nfe00::0 ip6-localnet\n0.0.0.0 ads.test\n10.0.0.2\tapp1.test\tapp1\tchat # a, "
             "b\n"
             "#10.0.0.9 old\n10.0.0.3 app2",
             TwoWithoutPort},
            {"127.0.0.1 localhost\n127.0.0.2 app1", "app1 127.0.0.2:0"},
        });
}

TEST(AnsibleInventory, IsReadAsIni)
{
    expectAll(Format::Inventory,
              {
                  {"; chat\n[chat]\napp1 ansible_host=10.0.0.2 ansible_port=2222 note=\"a b # c\"\n"
                   "app2:2222 ansible_ssh_host='10.0.0.3' # ansible_host=10.9.9.9\n#app3\n[jobs]\napp1\n"
                   "[chat:vars]\ndb=db.test\nurl = {{ x }}\n[prod:children]\nchat",
                   TwoWithoutPort},
                  {"app1 ansible_host=10.0.0.2\napp2 ansible_host=10.0.0.3\nlocalhost ansible_connection=local",
                   TwoWithoutPort},
                  {"[a]\napp[09:10].test\ndb-[a:c:2]\n10.0.0.[2:3]:22\nfd00::2",
                   "app09.test:0, app10.test:0, db-a:0, db-c:0, 10.0.0.2:0, 10.0.0.3:0, fd00::2:0"},
                  {"app[1:2].test", "app1.test:0, app2.test:0"},
                  {"[a]\napp1 ansible_host=\"{{ address }}\"", ""},
                  {"[server]\nhostname = \"gw.test\"\noffset=1", ""},
              });
    EXPECT_EQ(readPastedList(u"[prod:children]\nchat\n[chat]\napp1\n[all:children]\nprod"_s).nodes.at(0).groups,
              (QStringList{u"chat"_s, u"prod"_s}));
}

TEST(AnsibleInventory, IsReadAsYaml)
{
    expectAll(
        Format::Inventory,
        {
            {"---\nall:\n  vars:\n    hosts: [db.test]\n    targets: [x:8067]\n  children:\n    chat:\n      hosts:\n"
             "        app1:\n          ansible_host: 10.0.0.2\n          ansible_port: 2222\n          key: !vault |\n"
             "            $ANSIBLE_VAULT;1.1;AES256\n        app2: {ansible_host: \"10.0.0.3\"}\n    jobs:\n      "
             "hosts:\n"
             "        app1:\n",
             TwoWithoutPort},
            {"chat:\n  hosts:\n    app[1:2].test:\n  vars:\n    a: b", "app1.test:0, app2.test:0"},
            {"    hosts:\n      app1.test:\n    vars:\n      a: b", "app1.test:0"},
            {"app1:\n  ansible_host: 10.0.0.2\napp2:\n  ansible_host: 10.0.0.3", TwoWithoutPort},
            {R"({"_meta": {"hostvars": {"app1": {"ansible_host": "10.0.0.2"}}}, "all": {"children": ["chat"]},
            "chat": {"hosts": ["app1", "app2.test"]}})",
             "app1 10.0.0.2:0, app2.test:0"},
            {"- hosts: chat\n  tasks:\n    - ping:", ""},
        });
    EXPECT_EQ(readPastedList(u"prod:\n  children:\n    chat:\n      hosts:\n        app1:"_s).nodes.at(0).groups,
              (QStringList{u"chat"_s, u"prod"_s}));
    const PastedList broken = readPastedList(u"all:\n  hosts:\n    app1:\n   app2:\n    x: y"_s);
    EXPECT_EQ(shown(broken.nodes), "");
    EXPECT_EQ(broken.brokenLine, 4);
}

TEST(PastedNodes, IsBoundedAndSaysSo)
{
    QString text;
    for (std::size_t i = 0; i <= MostListedNodes; ++i)
        text += u"app%1\n"_s.arg(i);
    for (const QString &each : {text, u"[a]\napp[0:999999]-[0:999999]"_s}) {
        const PastedList list = readPastedList(each);
        EXPECT_EQ(list.nodes.size(), MostListedNodes);
        EXPECT_TRUE(list.isCut);
    }
    const PastedList cut = readPastedList(u"app1\n" + QString(LongestPaste - 13, u' ') + u"10.0.0.25");
    EXPECT_EQ(shown(cut.nodes), "app1:0") << "not 10.0.0.2";
    EXPECT_TRUE(cut.isCut);
    EXPECT_EQ(shown(readPastedList(u"a: &a\n  hosts: {x1: }\n  children: {b: *a, c: *a, d: *a}"_s).nodes), "x1:0");
    EXPECT_GT(readPastedList(u"hosts: " + QString(50000, u'[')).brokenLine, 0);
}

TEST(PastedTable, GivesItsServersAndNoOthersInAnyOrderOfColumns)
{
    QRandomGenerator random(8);
    for (int round = 0; round < 200; ++round) {
        QList<QStringList> columns{{u"Name"_s, u"app1"_s, u"app2"_s},
                                   {u"IP"_s, u"10.0.0.2"_s, u"10.0.0.3"_s},
                                   {u"Port"_s, u"8065"_s, u"8065"_s},
                                   {u"Role"_s, u"app"_s, u"jobs"_s},
                                   {u"Comment"_s, u"see wiki.test; or, ask"_s, u""_s},
                                   {u"RAM"_s, u"8"_s, u"16"_s},
                                   {u"Contact"_s, u"a@example.com"_s, u"b.c"_s}};
        std::shuffle(columns.begin(), columns.end(), random);
        const QChar separator = u",;\t"_s.at(random.bounded(3));
        QString text = random.bounded(2) ? u"Servers of the chat\n"_s : QString();
        for (int row = 0; row < 3; ++row) {
            QStringList cells;
            for (const QStringList &column : std::as_const(columns))
                cells +=
                    column[row].contains(separator) || random.bounded(2) ? u"\"%1\""_s.arg(column[row]) : column[row];
            text += cells.join(separator) + u'\n';
        }
        EXPECT_EQ(shown(readPastedList(text).nodes), Two) << qPrintable(text);
    }
}

TEST(ClusterMark, TellsClustersApart)
{
    const auto mattermost = [](const char *config) {
        HttpResult answer;
        answer.status = 200;
        answer.body = config;
        ClusterMark mark{u"mattermost"_s};
        mark.readClientConfig(answer);
        return mark;
    };
    const ClusterMark own = mattermost(R"({"DiagnosticId":"a","SiteURL":"https://chat.test"})");
    const ClusterMark copy = mattermost(R"({"DiagnosticId":"a","SiteURL":"https://staging.test"})");
    EXPECT_TRUE(own.matches(own, false));
    EXPECT_TRUE(own.matches(mattermost(R"({"TelemetryId":"a"})"), false));
    EXPECT_FALSE(own.matches(mattermost(R"({"DiagnosticId":"b","SiteURL":"https://chat.test"})"), true));
    for (const ClusterMark &doubtful : {copy, mattermost("<html>")}) {
        EXPECT_FALSE(own.matches(doubtful, false));
        EXPECT_TRUE(own.matches(doubtful, true));
    }
    const ClusterMark gitlab{.product = u"gitlab"_s, .groups = {u"prod"_s}};
    EXPECT_FALSE(gitlab.matches(own, true));
    EXPECT_TRUE(gitlab.matches(gitlab, false));
    EXPECT_FALSE(gitlab.matches({.product = u"gitlab"_s, .groups = {u"staging"_s}}, false));
}

TEST(PastedSecrets, AreNotTakenForHostNames)
{
    for (const QString &text : {u"abcdefghij0123456789abcdef"_s, u"glpat-not-a-real-one"_s, u"eyJhbGci.e30.c2ln"_s,
                                QString(40, u'A'), u"-----BEGIN KEY-----\nAAAA1\n"_s})
        EXPECT_EQ(shown(readPastedList(text).nodes), "") << qPrintable(text);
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
