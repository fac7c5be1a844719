// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/VerdictWording.h"
#include "health/wording/Phrases.h"

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using test::Bench;
using test::lines;

HealthFact deep(bool healthy, std::vector<Component> components)
{
    HealthFact fact;
    fact.healthy = healthy;
    fact.isDeep = true;
    fact.components = std::move(components);
    return fact;
}

TEST(Verdict, NothingKnownYet)
{
    Bench bench(3);
    EXPECT_EQ(bench.verdict(), u"Nothing is known yet: no target has answered."_s);
    bench.ping(1);
    EXPECT_EQ(bench.verdict(), u"Nothing is known yet of app2 and app3; app1 is healthy on 10.11.2."_s);
}

TEST(Verdict, AllHealthy)
{
    Bench bench(3);
    bench.pingAll();
    EXPECT_EQ(bench.verdict(), u"All 3 nodes are healthy on 10.11.2."_s);
    Bench one(1);
    one.pingAll();
    EXPECT_EQ(one.verdict(), u"app1 is healthy on 10.11.2."_s);
}

TEST(Verdict, AllHealthyWithoutAToken)
{
    Bench bench(2);
    bench.file.token.reset();
    bench.pingAll();
    EXPECT_EQ(bench.verdict(), u"Both nodes are healthy on 10.11.2; without a token their member lists, configurations "
                               "and plugins cannot be compared."_s);
}

TEST(Verdict, OfNodesWithoutVersions)
{
    Bench bench(2);
    bench.file.product = u"generic"_s;
    for (const int node : {1, 2}) {
        HealthFact health;
        health.healthy = true;
        bench.answer(node, u"ping"_s, {health});
    }
    EXPECT_EQ(bench.verdict(), u"Both nodes are healthy."_s);
}

TEST(Verdict, ANodeDown)
{
    Bench bench(3);
    bench.pingAll();
    bench.fail(3, NetFailure::Refused);
    EXPECT_EQ(bench.verdict(),
              u"app3 did not answer and is being asked again; app1 and app2 are healthy on 10.11.2."_s);
    bench.at(15);
    bench.fail(3, NetFailure::Refused);
    EXPECT_EQ(bench.verdict(),
              u"app3 is down: connection refused, twice in 15 s; app1 and app2 are healthy on 10.11.2."_s);
}

TEST(Verdict, DownInOtherWays)
{
    const std::pair<NetFailure, QString> table[] = {
        {NetFailure::Timeout, u"app1 cannot be reached: no answer within 5 s; app2 is healthy on 10.11.2."_s},
        {NetFailure::NameNotFound, u"app1 cannot be reached: its name does not resolve; app2 is healthy on 10.11.2."_s},
        {NetFailure::Reset, u"app1 cannot be reached: connection reset; app2 is healthy on 10.11.2."_s},
        {NetFailure::Closed,
         u"app1 cannot be reached: connection closed before the answer was complete; app2 is healthy on 10.11.2."_s},
        {NetFailure::NoRoute, u"app1 cannot be reached: no route to host; app2 is healthy on 10.11.2."_s},
    };
    for (const auto &[failure, expected] : table) {
        Bench bench(2);
        bench.options.attempts = 1;
        bench.ping(2);
        bench.fail(1, failure);
        EXPECT_EQ(bench.verdict(), expected);
    }
}

TEST(Verdict, DownByTimeoutTwice)
{
    Bench bench(2);
    bench.pingAll();
    bench.down(1, NetFailure::Timeout);
    bench.ping(2);
    EXPECT_EQ(bench.verdict(), u"app1 cannot be reached: no answer within 5 s, twice; app2 is healthy on 10.11.2."_s);
}

TEST(Verdict, ManyDownAreFiveNames)
{
    Bench bench(9);
    bench.options.attempts = 1;
    bench.ping(9);
    for (int i = 1; i <= 8; ++i)
        bench.fail(i, NetFailure::Refused);
    EXPECT_EQ(bench.verdict(), u"app1, app2, app3, app4, app5 and 3 more are down: connection refused; app9 is healthy "
                               "on 10.11.2."_s);
}

TEST(Verdict, AllDown)
{
    Bench bench(2);
    bench.options.attempts = 1;
    for (const int i : {1, 2})
        bench.fail(i, NetFailure::Refused);
    EXPECT_EQ(bench.verdict(), u"app1 and app2 are down: connection refused; no node can serve users."_s);
}

TEST(Verdict, NoMoreThanFiveCriticalNodesInAll)
{
    Bench bench(8);
    bench.options.attempts = 1;
    for (int i = 1; i <= 4; ++i)
        bench.fail(i, NetFailure::Refused);
    bench.fail(5, NetFailure::Timeout);
    for (int i = 6; i <= 7; ++i) {
        HealthFact health;
        health.healthy = false;
        bench.answer(i, u"ping"_s, {health});
    }
    bench.ping(8);
    EXPECT_EQ(bench.verdict(),
              u"app1, app2, app3 and app4 are down: connection refused; app5 cannot be reached: no answer within "
              "5 s; 2 more are critical; app8 is healthy on 10.11.2."_s);
}

TEST(Verdict, OddVersion)
{
    Bench bench(5);
    bench.pingAll();
    bench.ping(4, u"10.10.1"_s);
    EXPECT_EQ(bench.verdict(), u"app4 runs 10.10.1, the other four run 10.11.2."_s);
    bench.ping(5, u"10.10.2"_s);
    EXPECT_EQ(bench.verdict(), u"app4 runs 10.10.1, app5 10.10.2, the other three run 10.11.2."_s);
}

TEST(Verdict, OddVersionBesideADeadNode)
{
    Bench bench(4);
    bench.pingAll();
    bench.ping(2, u"10.10.1"_s);
    bench.down(1, NetFailure::Refused);
    EXPECT_EQ(bench.verdict(),
              u"app1 is down: connection refused, twice in 15 s; app2 runs 10.10.1, two others run 10.11.2."_s);
}

TEST(Verdict, VersionsWithoutAMajority)
{
    Bench bench(4);
    bench.pingAll();
    bench.ping(1, u"10.10.1"_s);
    bench.ping(3, u"10.10.1"_s);
    EXPECT_EQ(bench.verdict(), u"app1 and app3 run 10.10.1, app2 and app4 10.11.2."_s);
}

TEST(Verdict, OddVersionThatFailsRequestsIsOneClause)
{
    Bench bench(3);
    bench.pingAll();
    bench.ping(3, u"10.10.1"_s);
    for (const int node : {1, 2, 3})
        bench.requests(node, 5000, 20);
    bench.at(15);
    bench.requests(1, 6000, 20);
    bench.requests(2, 6000, 20);
    bench.requests(3, 6000, 360);
    EXPECT_EQ(bench.findings(), lines("critical version.mismatch app3", "warning errors.above_peers app3"));
    EXPECT_EQ(bench.verdict(), u"app3 runs 10.10.1, the other two run 10.11.2; app3 answers 34 % of its API requests "
                               "with an error (the others 0 %); requests fail seemingly at random."_s);
}

TEST(Verdict, OddVersionWithGoroutinesIsOneClause)
{
    Bench bench(3);
    bench.pingAll();
    bench.ping(3, u"10.10.1"_s);
    bench.goroutines(1, 400);
    bench.goroutines(2, 400);
    bench.goroutines(3, 1900);
    EXPECT_EQ(bench.verdict(), u"app3 runs 10.10.1, the other two run 10.11.2; app3 has 1900 goroutines (the others "
                               "about 400)."_s);
}

TEST(Verdict, SharedDatabase)
{
    Bench bench(2);
    bench.pingAll();
    for (const int node : {1, 2})
        bench.answer(node, u"ping.enhanced"_s, {deep(false, {{u"database"_s, false, {}}})});
    EXPECT_EQ(bench.verdict(), u"The database fails on app1 and app2."_s);
}

TEST(Verdict, UnhealthyAndThreshold)
{
    Bench bench(3);
    bench.file.rules->goroutineThreshold = 500;
    bench.pingAll();
    bench.goroutines(1, 900);
    HealthFact health;
    health.healthy = false;
    bench.answer(2, u"ping"_s, {health});
    EXPECT_EQ(bench.verdict(),
              u"app1 has 900 goroutines, over the threshold of 500; app2 reports itself unhealthy; app3 "
              "is healthy on 10.11.2."_s);
}

TEST(Verdict, Configurations)
{
    Bench bench(3);
    bench.pingAll();
    for (const int node : {1, 2, 3})
        bench.list(node, {bench.member(1), bench.member(2), bench.member(3, u"odd"_s)});
    EXPECT_EQ(
        bench.verdict(),
        u"The configuration hash differs on app3, and the settings were not read: either one differs, or the "
        "hash only dates from a node's start, as it can before Mattermost 12.1; app1 and app2 are healthy on 10.11.2."_s);
    ConfigFact config;
    config.digests.insert(u"SqlSettings.MaxIdleConns"_s, "1");
    bench.answer(1, u"config"_s, {config});
    bench.answer(2, u"config"_s, {config});
    config.digests[u"SqlSettings.MaxIdleConns"_s] = "2";
    bench.answer(3, u"config"_s, {config});
    EXPECT_EQ(bench.verdict(),
              u"app3 has a different configuration from the other two (SqlSettings.MaxIdleConns); app1 and "
              "app2 are healthy on 10.11.2."_s);
    config.digests[u"SqlSettings.MaxIdleConns"_s] = "1";
    bench.answer(3, u"config"_s, {config});
    EXPECT_EQ(bench.verdict(),
              u"The configuration hash differs on app3, but all readable settings are equal: either a masked value "
              "differs, or the hash only dates from a node's start, as it can before Mattermost 12.1; app1 and "
              "app2 are healthy on 10.11.2."_s);
}

TEST(Verdict, Membership)
{
    Bench bench(3);
    bench.options.confirmViews = false;
    bench.pingAll();
    bench.listNodes(1, {1, 2});
    bench.listNodes(2, {1, 2});
    bench.listNodes(3, {3});
    EXPECT_EQ(
        bench.verdict(),
        u"app3 is missing from the cluster: app1 and app2 do not list it; app1 and app2 are healthy on 10.11.2."_s);

    Bench split(3);
    split.file.retryAfter = 0s;
    split.pingAll();
    split.listNodes(1, {1, 2});
    split.listNodes(2, {1, 2});
    split.listNodes(3, {3});
    EXPECT_EQ(split.verdict(), u"app3 is split off from app1 and app2: it sees nobody, nobody sees it, and it elects "
                               "itself leader and runs the scheduled jobs a second time."_s);
}

TEST(Verdict, Proxy)
{
    Bench bench(2, true);
    bench.pingAll();
    bench.down(0, NetFailure::Refused);
    EXPECT_EQ(
        bench.verdict(),
        u"The public address does not answer: connection refused, twice in 15 s; both nodes are healthy on 10.11.2."_s);
    Bench error(2, true);
    error.pingAll();
    error.observe(0, u"ping"_s, error.outcome(Outcome::Kind::Unexpected, 502));
    EXPECT_EQ(error.verdict(), u"The proxy reaches no node (HTTP 502); both nodes are healthy on 10.11.2."_s);
}

TEST(Verdict, Certificates)
{
    Bench bench(2);
    bench.ping(2);
    bench.fail(1, NetFailure::TlsUntrusted);
    EXPECT_EQ(bench.verdict(), u"The certificate of app1 is not trusted; app2 is healthy on 10.11.2."_s);
}

TEST(Verdict, WarningsWhenNothingIsCritical)
{
    Bench bench(3);
    bench.pingAll();
    for (const int node : {1, 2, 3})
        bench.observe(node, u"cluster.status"_s, bench.outcome(Outcome::Kind::Rejected, 401));
    EXPECT_EQ(bench.verdict(), u"app1, app2 and app3 reject the credentials; the member list is unknown."_s);
}

TEST(Verdict, ManySlowNodesAreOneClause)
{
    Bench bench(3);
    bench.pingAll();
    for (const int node : {1, 2}) {
        Outcome slow = bench.outcome();
        slow.latency = node * 2500ms;
        bench.observe(node, u"cluster.status"_s, slow);
    }
    EXPECT_EQ(bench.verdict(),
              u"app1 and app2 answer slowly (5 s for GET /cluster.status); app3 is healthy on 10.11.2."_s);
}

TEST(Verdict, CriticalGoesBeforeWarning)
{
    Bench bench(3);
    bench.pingAll();
    bench.observe(1, u"cluster.status"_s, bench.outcome(Outcome::Kind::RateLimited, 429));
    bench.down(3, NetFailure::Refused);
    EXPECT_EQ(
        bench.verdict(),
        u"app3 is down: connection refused, twice in 15 s; app1 is rate-limiting requests; app2 is healthy on 10.11.2."_s);
}

TEST(Verdict, NotAllowedIsUnknown)
{
    Bench bench(2);
    bench.pingAll();
    bench.at(1);
    bench.observe(1, u"ping"_s, bench.outcome(Outcome::Kind::NotAllowed, 404));
    EXPECT_EQ(bench.verdict(), u"app1 refuses monitoring requests from this computer's address; app2 is healthy on "
                               "10.11.2."_s);
}

TEST(Verdict, StrangerHasNoNode)
{
    Bench bench(2);
    bench.pingAll();
    for (const int node : {1, 2})
        bench.listNodes(node, {1, 2, 9});
    EXPECT_EQ(bench.verdict(),
              u"The cluster lists app9, which is no node of the file; both nodes are healthy on 10.11.2."_s);
}

TEST(Verdict, Offline)
{
    Bench bench(3);
    for (const int node : {1, 2, 3})
        bench.fail(node, NetFailure::NoRoute);
    EXPECT_EQ(bench.verdict(), u"This workstation has no network: nothing can be said of the 3 nodes."_s);
}

TEST(Verdict, HostileVersionsStayText)
{
    Bench bench(3);
    bench.pingAll();
    bench.ping(3, u"<b>\u202E%1\n10"_s);
    EXPECT_EQ(bench.verdict(), u"app3 runs <b><U+202E>%1<U+000A>10, the other two run 10.11.2."_s);
}

TEST(Verdict, IsTranslatable)
{
    Bench bench(3);
    bench.pingAll();
    bench.down(3, NetFailure::Refused);
    const auto state = bench.state();
    const Wording german({[](const char *source, int) {
        static const QMap<QByteArray, QString> words{
            {"{nodes} is down", u"ausgefallen ist {nodes}"_s},
            {"{clause}: {why}, twice in {retryAfterMs}", u"{clause}, zweimal in {retryAfterMs}: {why}"_s},
            {"connection refused", u"Verbindung abgelehnt"_s},
            {"{nodes} is healthy on {version}", u"mit {version} sind {nodes} gesund"_s},
            {"{list} and {last}", u"{list} und {last}"_s},
        };
        return words.value(source); // null: English
    }});
    EXPECT_EQ(verdictOf(*state, german),
              u"Ausgefallen ist app3, zweimal in 15 s: Verbindung abgelehnt; mit 10.11.2 sind app1 und app2 gesund."_s);
}

TEST(Wording, PlainMakesTextSafe)
{
    EXPECT_EQ(Wording::plain(u"10.11.2"_s), u"10.11.2"_s);
    EXPECT_EQ(Wording::plain(u"Zürich 日本 😀"_s), u"Zürich 日本 😀"_s);
    EXPECT_EQ(Wording::plain(u"a\tb\r\n"_s), u"a<U+0009>b<U+000D><U+000A>"_s);
    EXPECT_EQ(Wording::plain(u"\u202Eabc\u202C\u2066\u200B\uFEFF"_s), u"<U+202E>abc<U+202C><U+2066><U+200B><U+FEFF>"_s);
    EXPECT_EQ(Wording::plain(QString(QString(QChar(0xD800)) + u'x')), u"<U+D800>x"_s);
    EXPECT_EQ(Wording::plain(u"\U000E0041"_s), u"<U+E0041>"_s);
    EXPECT_EQ(Wording::plain(QString(200, u'a')).size(), 160);
    EXPECT_EQ(Wording::plain(QString(200, u'a')).back(), QChar(u'…'));
    EXPECT_EQ(Wording::plain(QString(160, u'a')), QString(160, u'a'));
    EXPECT_EQ(Wording::plain(QString(160, u'ä')), QString(160, u'ä'));
    EXPECT_EQ(Wording::plain(u"abcdef"_s, 4), u"abc…"_s);
}

TEST(Wording, FiguresAreWrittenAsTheReadersDo)
{
    Bench bench(2);
    const QLocale german(QLocale::German);
    const Wording wording({[](const char *, int) { return QString(); },
                           [german](double value, int decimals) { return german.toString(value, 'f', decimals); }});
    const auto both = [&](Code code, const Evidence &evidence) {
        const Finding finding{code, Severity::Warning, {TargetId{0}}, evidence, {}};
        return QStringList{Wording().message(bench.file, finding), wording.message(bench.file, finding)};
    };
    EXPECT_EQ(
        both(Code::NodeGoroutinesOverThreshold, {.figures = {.goroutines = 12345}, .details = {{"threshold", 10000}}}),
        (QStringList{u"app1 has 12345 goroutines, over the threshold of 10000."_s,
                     u"app1 has 12.345 goroutines, over the threshold of 10.000."_s}));
    EXPECT_EQ(both(Code::ErrorsAbovePeers, {.details = {{"ratio", 0.0624}, {"median", 0.31}}}),
              (QStringList{u"app1 answers 6.2 % of its API requests with an error (the others 31 %)."_s,
                           u"app1 answers 6,2 % of its API requests with an error (the others 31 %)."_s}));
    EXPECT_EQ(both(Code::ClockSkew, {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, -4540}}}}}),
              (QStringList{u"The clock of app1 is off by 4.5 s."_s, u"The clock of app1 is off by 4,5 s."_s}));
    EXPECT_EQ(
        both(Code::GoroutinesRising, {.figures = {.perMinute = 2600,
                                                  .timeToThreshold = 12,
                                                  .earliestSeconds = 9.5,
                                                  .latestSeconds = std::optional(9e6)}}),
        (QStringList{u"The goroutines of app1 rise by 2600 a minute and reach the threshold in about 12 s (between "
                     "9.5 s and 104 days)."_s,
                     u"The goroutines of app1 rise by 2.600 a minute and reach the threshold in about 12 s (between "
                     "9,5 s and 104 days)."_s}));
    EXPECT_EQ(both(Code::TlsExpires, {.figures = {.daysLeft = 1234}}),
              (QStringList{u"The certificate of app1 expires in 1234 days."_s,
                           u"The certificate of app1 expires in 1.234 days."_s}));
    // What only looks like a number stays: a status, a version.
    EXPECT_EQ(both(Code::ProxyError, {.answer = {.status = 1502}})[1], u"The proxy itself answers with HTTP 1502."_s);
    const Finding rising{Code::GoroutinesAbovePeers,
                         Severity::Warning,
                         {TargetId{0}},
                         Evidence{.figures = {.goroutines = 12345}, .details = {{"median", 1100}}},
                         {}};
    EXPECT_EQ(Wording().shortReason(rising), u"12345 goroutines, peers 1100"_s);
    EXPECT_EQ(wording.shortReason(rising), u"12.345 goroutines, peers 1.100"_s);
}

TEST(Wording, MessageNamesThePermission)
{
    Bench bench(1);
    bench.pingAll();
    Outcome forbidden = bench.outcome(Outcome::Kind::Forbidden, 403);
    forbidden.permission = u"sysconsole_read_plugins"_s;
    bench.observe(1, u"plugins.statuses"_s, forbidden);
    bench.evaluate();
    EXPECT_EQ(Wording().message(bench.file, *bench.find(Code::AuthForbidden)),
              u"app1 refuses some requests: the credentials lack a permission; the state of the plugins is unknown; "
              u"the permission "
              "sysconsole_read_plugins is missing."_s);
}

TEST(Wording, MessageShowsThePins)
{
    Bench bench(1);
    Finding finding;
    finding.targets = {TargetId{0}};
    finding.code = Code::TlsUntrusted;
    finding.evidence = Evidence{.said = {.reason = u"self_signed"_s}, .details = {{"pin", u"sha256//AAAA"_s}}};
    EXPECT_EQ(Wording().message(bench.file, finding),
              u"The certificate of app1 is self-signed; if this is the expected server, pin its key: sha256//AAAA."_s);
    finding.code = Code::TlsPinChanged;
    finding.evidence = Evidence{.details = {{"oldPin", u"sha256//AAAA"_s}, {"newPin", u"sha256//BBBB"_s}}};
    EXPECT_EQ(
        Wording().message(bench.file, finding),
        u"The public key of app1 is not the pinned one; the pin is sha256//AAAA, but the key is now sha256//BBBB."_s);
}

TEST(Wording, ShortReasons)
{
    Bench bench(3);
    bench.pingAll();
    bench.ping(3, u"10.10.1"_s);
    bench.down(2, NetFailure::Refused);
    bench.ping(1);
    bench.evaluate();
    EXPECT_EQ(Wording().shortReason(*bench.find(Code::NodeUnreachable)), u"connection refused"_s);
    EXPECT_EQ(Wording().shortReason(*bench.find(Code::VersionMismatch)), u"versions differ"_s);
    Bench odd(3);
    odd.pingAll();
    odd.ping(3, u"10.10.1"_s);
    odd.evaluate();
    EXPECT_EQ(Wording().shortReason(*odd.find(Code::VersionMismatch)), u"10.10.1 instead of 10.11.2"_s);
}

TEST(Rounding, TenthsAreShownOnlyWhereTheyMatter)
{
    const Wording english;
    const Phrases phrases(english.language(), nullptr);
    for (const auto &[ms, text] : {std::pair{4540, "4.5 s"}, {43900, "44 s"}, {119900, "2 min"}, {179000, "3 min"}})
        EXPECT_EQ(phrases.duration(Milliseconds(ms)).toStdString(), text);
    for (const auto &[part, text] : {std::pair{0.062, "6.2 %"}, {0.07, "7 %"}, {0.6401, "64 %"}, {0.996, "99.6 %"}})
        EXPECT_EQ(phrases.percent(part).toStdString(), text);
}

TEST(Wording, Unknowns)
{
    Bench bench(2);
    bench.file.token.reset();
    EXPECT_EQ(Wording().unknowns(*bench.state(), bench.id(1)),
              QStringList{u"It has not answered yet: nothing is known of it."_s});
    bench.ping(1);
    bench.observe(1, u"schema.version"_s, bench.outcome(Outcome::Kind::Absent, 404));
    EXPECT_EQ(
        Wording().unknowns(*bench.state(), bench.id(1)),
        (QStringList{u"Without a token the member list, the configuration hash, the schema version and the plugins "
                     "are unknown."_s,
                     u"GET /schema.version is not offered by this version or edition."_s}));
}

} // namespace
} // namespace rollcall
