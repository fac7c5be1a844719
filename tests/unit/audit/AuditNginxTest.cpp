// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Configurations of nginx as they are pasted.
#include "AuditScenario.h"

#include <QRandomGenerator>
#include <ctime>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// What the high-availability document shows: it lacks what a WebSocket needs.
constexpr auto VendorExample = R"(upstream backend {
      server 10.10.10.2:8065;
      server 10.10.10.4:8065;
      keepalive 256;
  }

  server {
      listen 80;
      server_name mattermost.example.com;

      location / {
          proxy_pass http://backend;
          proxy_cache mattermost_cache;
          client_max_body_size 100M;
      }

      location ~ /api/v[0-9]+/(users/)?websocket$ {
          proxy_pass http://backend;
          proxy_set_header Connection "upgrade";
      }
  }
)"_L1;

NginxRoute routeOf(const QString &text, const QString &path, const QString &host = u"chat.example.com"_s)
{
    const Result<NginxSite> site = NginxSite::read(text);
    EXPECT_TRUE(site.ok()) << (site.ok() ? std::string() : site.error().message.toStdString());
    const auto route = site.ok() ? site.value().route(host, path) : std::nullopt;
    EXPECT_TRUE(route) << path.toStdString();
    return route.value_or(NginxRoute{});
}

std::string faultOf(const QString &text)
{
    const Result<NginxFile> file = readNginx(text);
    return file.ok() ? std::string() : file.error().message.toStdString();
}

QStringList wordsOf(const QString &text)
{
    const Result<NginxFile> file = readNginx(text);
    if (!file.ok())
        return {file.error().message};
    QStringList words;
    for (const NginxDirective &each : file.value().directives)
        words += QStringList{each.name} + each.arguments;
    return words;
}

} // namespace

TEST(NginxSyntax, ReadsWordsAsNginxDoes)
{
    EXPECT_EQ(wordsOf(u"a b\tc;\n# x; y\nd;"_s), (QStringList{u"a"_s, u"b"_s, u"c"_s, u"d"_s}));
    EXPECT_EQ(wordsOf(uR"(a "b; {c}" 'd "e"' "f\"g" h#i "";)"_s),
              (QStringList{u"a"_s, u"b; {c}"_s, u"d \"e\""_s, u"f\"g"_s, u"h#i"_s, u""_s}));
    EXPECT_EQ(wordsOf(uR"(set ${x} a\.b${y}z;)"_s), (QStringList{u"set"_s, u"${x}"_s, u"a\\.b${y}z"_s}));
    EXPECT_EQ(wordsOf(u"location /{ a; }"_s), (QStringList{u"location"_s, u"/"_s}));
    EXPECT_EQ(wordsOf(u"content_by_lua_block { if x then t = {\"}\"} -- }\n end } a;"_s),
              (QStringList{u"content_by_lua_block"_s, u"a"_s}));
    EXPECT_EQ(wordsOf(u"a;\nuser@proxy:~$ "_s), QStringList{u"a"_s}); // the prompt after it
}

TEST(NginxSyntax, NamesTheLineOfAFault)
{
    EXPECT_EQ(faultOf(u"a {\n b;\n"_s), "line 2: the text ends within a directive");
    EXPECT_EQ(faultOf(u"a;\n}\n"_s), "line 2: unexpected }");
    EXPECT_EQ(faultOf(u"a;\n;\n"_s), "line 2: unexpected ;");
    EXPECT_EQ(faultOf(u"\n\na \"b\"c;"_s), "line 3: text right after a quote");
    EXPECT_NE(faultOf(u"a 'b;"_s), "");
}

TEST(NginxSyntax, PutsIncludedFilesInTheirPlaces)
{
    const QString text = u"nginx version: nginx/1.22.1\n"
                         "nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n"
                         "# configuration file /etc/nginx/nginx.conf:\n"
                         "events {}\nhttp {\n  include mime.types;\n  include /etc/nginx/sites-enabled/*;\n"
                         "  include conf.d/*.conf;\n}\n\n"
                         "# configuration file /etc/nginx/mime.types:\ntypes { text/html html; }\n\n"
                         "# configuration file /etc/nginx/sites-enabled/mattermost:\nserver { listen 80; }\n"_s;
    const Result<NginxFile> file = readNginx(text);
    ASSERT_TRUE(file.ok()) << file.error().message.toStdString();
    EXPECT_EQ(file.value().version, u"1.22.1"_s);
    EXPECT_FALSE(file.value().lacksIncludes); // the last pattern has no file
    ASSERT_EQ(file.value().directives.size(), 2U);
    const NginxDirective &http = file.value().directives[1];
    EXPECT_NE(http.find("types"_L1), nullptr);
    EXPECT_NE(http.find("server"_L1), nullptr);
    const Result<NginxFile> alone = readNginx(u"http { include /etc/nginx/sites-enabled/*; }"_s);
    ASSERT_TRUE(alone.ok());
    EXPECT_TRUE(alone.value().lacksIncludes);
    EXPECT_THAT(faultOf(QString(text).replace(u"listen 80; }"_s, u"listen 80; "_s)), testing::HasSubstr("line 15"));
}

TEST(NginxSyntax, HostileTextEndsSoon)
{
    const std::clock_t begin = std::clock(); // of the processor: other programs may slow down this one
    EXPECT_NE(faultOf(QString(u"a{"_s).repeated(100000)), "");
    EXPECT_NE(faultOf(QString(u"a;"_s).repeated(100000)), "");
    const QString self = u"# configuration file /etc/nginx/nginx.conf:\n"_s;
    EXPECT_NE(faultOf(self + QString(u"include nginx.conf;\n"_s).repeated(50)), "");
    EXPECT_NE(faultOf(self + u"include nginx.conf; include n*x.conf;\n"_s), "");
    const QString evil =
        u"server { server_name ~(a*)*(a*)*(a*)*b; location ~ (.*)*(.*)*(.*)*x { proxy_pass http://a; } }\n"_s;
    const Result<NginxSite> site = NginxSite::read(evil.repeated(500));
    ASSERT_TRUE(site.ok());
    site.value().route(QString(60, u'a'), u"/api/v4/websocket"_s);
    QRandomGenerator random(3);
    const QString whole = AuditScenario().nginx;
    for (int i = 0; i < 300; ++i) {
        QString text = whole;
        for (int change = 0; change < 5; ++change)
            text[random.bounded(text.size())] = u"{};\"'\\#$ ~x"_s[random.bounded(11)];
        const Result<NginxSite> changed = NginxSite::read(text);
        if (changed.ok())
            changed.value().route(u"chat.example.com"_s, u"/api/v4/websocket"_s);
    }
    EXPECT_LT((std::clock() - begin) / CLOCKS_PER_SEC, 20); // takes less than a second with the sanitizers
}

TEST(NginxSite, ChoosesTheLocationAsNginxDoes)
{
    const QString text = uR"(server {
  server_name chat.example.com;
  location = /exact { proxy_pass http://one:1; }
  location / { proxy_pass http://two:2; }
  location /api/ { proxy_pass http://three:3; location /api/deep { proxy_pass http://four:4; } }
  location ^~ /static/ { proxy_pass http://five:5; }
  location ~ \.(js|css)$ { proxy_pass http://six:6; }
  location ~* WEBSOCKET$ { proxy_pass http://seven:7; }
  location /files { try_files $uri @app; }
  location @app { proxy_pass http://eight:8; }
})"_s;
    const auto portOf = [&text](const QString &path) {
        const NginxRoute route = routeOf(text, path);
        return route.servers.empty() ? 0 : route.servers.front().port;
    };
    EXPECT_EQ(portOf(u"/exact"_s), 1);
    EXPECT_EQ(portOf(u"/exact/more"_s), 2);
    EXPECT_EQ(portOf(u"/api/v4"_s), 3);
    EXPECT_EQ(portOf(u"/api/deep/er"_s), 4);
    EXPECT_EQ(portOf(u"/static/a.js"_s), 5);
    EXPECT_EQ(portOf(u"/other/a.js"_s), 6);
    EXPECT_EQ(portOf(u"/api/v4/websocket"_s), 7);
    EXPECT_EQ(portOf(u"/files/x"_s), 8);
}

TEST(NginxSite, PrefersTheSiteThatIsAskedFor)
{
    const QString text = uR"(http {
  client_max_body_size 5m;
  proxy_set_header X-A b;
  server { listen 80; server_name chat.example.com; return 301 https://$host$request_uri; }
  server { server_name wiki.example.com; location / { proxy_pass http://10.0.0.9:80; } }
  server { listen 443 ssl; server_name *.example.com; location / { proxy_pass http://10.0.0.1:8065; } }
})"_s;
    const NginxRoute route = routeOf(text, u"/"_s);
    ASSERT_EQ(route.servers.size(), 1U);
    EXPECT_EQ(route.servers[0], (NginxServer{.host = u"10.0.0.1"_s, .port = 8065}));
    EXPECT_EQ(route.maxBody, 5 * 1024 * 1024);
    EXPECT_EQ(route.headers.value(u"x-a"_s), u"b"_s);
}

TEST(NginxSite, ReadsTheServersOfAnUpstream)
{
    const NginxRoute route = routeOf(uR"(upstream mm {
  server 10.0.0.1:8065 weight=5 down; server [2001:db8::1]:8065 backup; server app3 max_fails=0; server unix:/run/mm.sock;
}
server { location / { proxy_pass https://mm/; } })"_s,
                                     u"/"_s);
    EXPECT_EQ(route.servers, (std::vector<NginxServer>{{.host = u"10.0.0.1"_s, .port = 8065, .isDown = true},
                                                       {.host = u"2001:db8::1"_s, .port = 8065, .isBackup = true},
                                                       {.host = u"app3"_s, .port = 80, .isWatched = false},
                                                       {.host = u"unix:/run/mm.sock"_s, .port = 80}}));
    EXPECT_FALSE(routeOf(u"server { location / { set $up x; proxy_pass http://$up; } }"_s, u"/"_s).areServersKnown);
}

TEST(NginxAudit, TheDocumentsOwnExampleLacksWhatWebSocketsNeed)
{
    AuditScenario scenario;
    scenario.bench.file.nodes.pop_back();
    scenario.answers.erase(3);
    scenario.ways[3] = AuditScenario::Way::Unasked;
    scenario.bench.file.nodes[0].url = QUrl(u"http://10.10.10.2:8065"_s);
    scenario.bench.file.nodes[1].url = QUrl(u"http://10.10.10.4:8065"_s);
    scenario.bench.file.publicUrl = QUrl(u"https://mattermost.example.com"_s);
    scenario.nginx = VendorExample;
    scenario.reached = {1, 2};
    const ClusterStatePtr state = scenario.state();
    std::map<QString, Check> checks;
    for (const Check &check : auditCluster(*state, scenario.hostAnswers()))
        checks[check.id] = check;
    EXPECT_EQ(checks[u"nginx.upstream"_s].result, Check::Result::Pass)
        << checks[u"nginx.upstream"_s].message.toStdString();
    EXPECT_EQ(checks[u"nginx.body_size"_s].result, Check::Result::Pass);
    EXPECT_EQ(checks[u"nginx.websocket"_s].result, Check::Result::Fail);
    EXPECT_THAT(checks[u"nginx.websocket"_s].message.toStdString(), testing::HasSubstr("$http_upgrade"));
    EXPECT_EQ(checks[u"nginx.keepalive"_s].result, Check::Result::Warn);
}

TEST(NginxAudit, TellsMarksAndStrangersInTheUpstream)
{
    AuditScenario down;
    down.nginxSays("10.0.0.2:8065;", "10.0.0.2:8065 down;");
    EXPECT_EQ(down.check(u"nginx.upstream"_s).result, Check::Result::Warn);
    EXPECT_THAT(down.check(u"nginx.upstream"_s).message.toStdString(), testing::HasSubstr("app2 (down)"));
    AuditScenario stranger;
    stranger.nginxSays("keepalive 32;", "keepalive 32; server 10.0.0.7:8065;");
    EXPECT_EQ(stranger.check(u"nginx.upstream"_s).result, Check::Result::Warn);
    EXPECT_THAT(stranger.check(u"nginx.upstream"_s).message.toStdString(), testing::HasSubstr("10.0.0.7:8065"));
    // Under a name that nobody knows it may be there all the same.
    AuditScenario renamed;
    renamed.nginxSays("10.0.0.2:8065;", "chat-b.internal:8065;");
    EXPECT_EQ(renamed.check(u"nginx.upstream"_s).result, Check::Result::Unknown);
}

TEST(NginxAudit, KnowsWhatNewerVersionsDoByThemselves)
{
    AuditScenario old;
    old.nginxSays("proxy_http_version 1.1;", "");
    EXPECT_EQ(old.check(u"nginx.websocket"_s).result, Check::Result::Warn); // the version is not known
    AuditScenario known;
    known.nginx = u"nginx version: nginx/1.22.1\n"_s + old.nginx;
    EXPECT_EQ(known.check(u"nginx.websocket"_s).result, Check::Result::Warn); // it forwards the upgrade all the same
    AuditScenario recent;
    recent.nginx = u"nginx version: nginx/1.29.7\n"_s + old.nginx;
    EXPECT_EQ(recent.check(u"nginx.websocket"_s).result, Check::Result::Pass);
    EXPECT_EQ(recent.check(u"nginx.keepalive"_s).result, Check::Result::Pass);
}

TEST(NginxAudit, BlamesNothingThatAnIncludedFileMayMend)
{
    AuditScenario whole;
    whole.nginxSays("proxy_http_version 1.1;", "");
    ASSERT_EQ(whole.check(u"nginx.websocket"_s).result, Check::Result::Warn);
    AuditScenario partial;
    partial.nginxSays("proxy_http_version 1.1;", "include proxy_params;");
    EXPECT_EQ(partial.check(u"nginx.websocket"_s).result, Check::Result::Unknown);
    EXPECT_THAT(partial.check(u"nginx.websocket"_s).message.toStdString(), testing::HasSubstr("nginx -T"));
    partial.nginxSays("10.0.0.2:8065;", "10.0.0.2:8065 down;");
    EXPECT_EQ(partial.check(u"nginx.upstream"_s).result, Check::Result::Unknown);
}
