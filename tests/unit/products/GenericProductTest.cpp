// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "unit/products/Asking.h"
#include "unit/products/VendorBench.h"

#include <set>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = Outcome::Kind;

namespace {

ClusterFile generic(const QString &url)
{
    ClusterFile file;
    file.product = u"generic"_s;
    Node node;
    node.name = u"one"_s;
    node.url = QUrl(url);
    file.nodes.push_back(node);
    return file;
}

std::vector<ProbeSpecPtr> probesOf(const ClusterFile &file)
{
    return productNamed(u"generic"_s)->probes(file, TargetId{0}, withToken());
}

Observation readStatus(int status, const QByteArray &head = {})
{
    const ProbeSpecPtr probe = probesOf(generic(u"http://one.example.com/"_s)).at(0);
    return productNamed(u"generic"_s)->read(answerTo(probe, FakeHttp::answer(status, "x", head).result));
}

} // namespace

TEST(GenericProduct, AsksItsUrlOnce)
{
    ClusterFile file = generic(u"https://one.example.com:8443/health?key=1"_s);
    file.timeout = 2s;
    file.interval = 30s;
    const std::vector<ProbeSpecPtr> probes = probesOf(file);
    ASSERT_EQ(probes.size(), 1U);
    EXPECT_EQ(probes[0]->id, u"http"_s);
    EXPECT_TRUE(probes[0]->isPrimary);
    EXPECT_EQ(probes[0]->endpoint, u"GET /health"_s);
    EXPECT_EQ(probes[0]->http().url.toString(), u"https://one.example.com:8443/health?key=1"_s);
    EXPECT_TRUE(probes[0]->http().secretHeaders.empty());
    EXPECT_EQ(probes[0]->interval, 30s);
    EXPECT_EQ(probes[0]->timeout(), 2s);
    EXPECT_FALSE(productNamed(u"generic"_s)->wanted(*probes[0], file, {}));
}

TEST(GenericProduct, ConnectsToATcpTarget)
{
    ClusterFile file = generic(u"tcp://db.example.com:5432"_s);
    const std::vector<ProbeSpecPtr> probes = probesOf(file);
    ASSERT_EQ(probes.size(), 1U);
    EXPECT_FALSE(probes[0]->isHttp());
    EXPECT_TRUE(probes[0]->isPrimary);
    EXPECT_EQ(probes[0]->id, u"tcp"_s);
    EXPECT_EQ(probes[0]->endpoint, u"connect db.example.com:5432"_s);
    EXPECT_EQ(probes[0]->tcp().host, u"db.example.com"_s);
    EXPECT_EQ(probes[0]->tcp().port, 5432);
    EXPECT_EQ(probes[0]->timeout(), 5s);
    file.nodes[0].connectTo = u"[::1]:6000"_s;
    EXPECT_EQ(probesOf(file)[0]->tcp().host, u"::1"_s);
    EXPECT_EQ(probesOf(file)[0]->tcp().port, 6000);
}

TEST(GenericProduct, IsHealthyFrom200To399)
{
    for (const int status : {200, 204, 299, 301, 399}) {
        const Observation observation = readStatus(status);
        EXPECT_EQ(observation.outcome.kind, Kind::Answered);
        EXPECT_EQ(factOf<HealthFact>(observation)->healthy, true) << status;
        EXPECT_EQ(observation.outcome.detail, QString());
    }
    for (const int status : {100, 400, 401, 403, 404, 500, 501, 503}) {
        const Observation observation = readStatus(status);
        EXPECT_EQ(observation.outcome.kind, Kind::Answered);
        EXPECT_EQ(factOf<HealthFact>(observation)->healthy, false) << status;
        EXPECT_EQ(observation.outcome.detail, u"HTTP %1"_s.arg(status));
    }
}

TEST(GenericProduct, AnErrorIsReportedWithItsStatus)
{
    for (const int status : {403, 404, 500, 503}) {
        VendorBench bench(
            R"({"schema":1,"name":"web","product":"generic","nodes":[{"name":"web1","url":"http://web1/up?key=k"}]})");
        bench.replies[u"/up"_s] = FakeHttp::answer(status, "x");
        EXPECT_EQ(bench.round().findings(), QStringList{u"critical node.unhealthy web1 status=%1"_s.arg(status)});
        EXPECT_EQ(bench.verdict(), u"web1 answers with an error (HTTP %1)."_s.arg(status));
        const QString command = Wording().advice(bench.file, bench.evaluation.findings.at(0)).at(0).command;
        EXPECT_TRUE(command.contains(u":80/up"_s) && !command.contains(u"key"_s)) << qPrintable(command);
    }
}

TEST(GenericProduct, ReadsTheVersionThatAnAnswerNames)
{
    const auto named = [](const QByteArray &body, const QByteArray &head = {}) {
        const ProbeSpecPtr probe = probesOf(generic(u"http://one.example.com/"_s)).at(0);
        const Observation seen =
            productNamed(u"generic"_s)->read(answerTo(probe, FakeHttp::answer(200, body, head).result));
        return std::get<HealthFact>(seen.facts.at(0)).release.toStdString();
    };
    EXPECT_EQ(named("ok", "x-app-version: 2.1\r\n"), "2.1");
    EXPECT_EQ(named(R"({"status": "pass", "version": 7})"), "7");
    EXPECT_EQ(named(R"({"version": {"number": "8.1.0"}})"), "8.1.0");
    EXPECT_EQ(named(R"({"database": {"version": "15"}})"), "");
    EXPECT_EQ(named(R"(<meta name="version">)"), "");
}

TEST(GenericProduct, FollowsConnectionsOnlyThroughAProxyThatNamesItsUpstream)
{
    ClusterFile file = generic(u"http://10.0.0.1:8080/"_s);
    file.nodes.push_back(file.nodes.front());
    file.nodes.back().name = u"two"_s;
    file.publicUrl = QUrl(u"http://shop.example.com/"_s);
    const Product &product = *productNamed(file.product);
    const std::vector<ProbeSpecPtr> probes = product.probes(file, file.proxyId(), {});
    ASSERT_EQ(probes.size(), 2U);
    EXPECT_EQ(probes[1]->interval, 0ms);
    const auto read = [&](std::size_t probe, int status, const QByteArray &head) {
        return product.read(answerTo(probes[probe], FakeHttp::answer(status, "x", head).result));
    };
    const QByteArray header = "X-Upstream: 10.0.0.1:8080\r\n";
    EXPECT_FALSE(factOf<UpstreamFact>(read(0, 200, {})));
    EXPECT_TRUE(factOf<UpstreamFact>(read(0, 200, header)));
    EXPECT_EQ(factOf<ProxyConnectionFact>(read(1, 500, header))->hints, QStringList{u"10.0.0.1:8080"_s});
    EXPECT_TRUE(read(1, 502, header).facts.empty());
}

TEST(GenericProduct, SlowsDownWhenAskedTo)
{
    const Observation observation = readStatus(429, "Retry-After: 5\r\n");
    EXPECT_EQ(observation.outcome.kind, Kind::RateLimited);
    EXPECT_EQ(observation.outcome.retryAfter, 5s);
    EXPECT_TRUE(observation.facts.empty());
}

TEST(GenericProduct, AnOpenPortIsHealthy)
{
    Answer answer;
    answer.spec = probesOf(generic(u"tcp://db.example.com:5432"_s)).at(0);
    TcpResult result;
    result.total = 700us;
    result.peerAddress = u"10.0.0.7"_s;
    answer.result = result;
    const Observation open = productNamed(u"generic"_s)->read(answer);
    EXPECT_EQ(open.outcome.kind, Kind::Answered);
    EXPECT_EQ(open.outcome.latency, 700us);
    EXPECT_EQ(open.peerAddress, u"10.0.0.7"_s);
    EXPECT_EQ(factOf<HealthFact>(open)->healthy, true);

    result.failure = NetFailure::Refused;
    result.detail = u"connection refused"_s;
    answer.result = result;
    const Observation closed = productNamed(u"generic"_s)->read(answer);
    EXPECT_EQ(closed.outcome.kind, Kind::Failed);
    EXPECT_EQ(closed.outcome.failure, NetFailure::Refused);
    EXPECT_TRUE(closed.facts.empty());
}

TEST(Registry, EveryProductIsOneOfItsOwn)
{
    std::set<const Product *> all;
    for (const QString &name : ClusterFile::products()) {
        const Product *product = productNamed(name);
        EXPECT_TRUE(product == nullptr || all.insert(product).second) << name.toStdString();
    }
    EXPECT_TRUE(all.contains(productNamed(u"mattermost"_s)));
    EXPECT_TRUE(all.contains(productNamed(u"generic"_s)));
    for (const QString &name : {u""_s, u"Mattermost"_s, u"gitlab "_s})
        EXPECT_EQ(productNamed(name), nullptr);
}

TEST(JumpHost, PortsAreTriedThroughItAndNotThroughAProxyForHttp)
{
    ClusterFile file = threeNodes();
    file.nodes[0].product = u"wso2-apim"_s;
    file.nodes[0].role = u"traffic-manager"_s;
    file.nodes[0].url = QUrl(u"https://10.10.10.1:9443"_s);
    file.nodes[2].product = u"generic"_s;
    file.nodes[2].url = QUrl(u"tcp://10.10.10.3:6379"_s);
    const auto wayTo = [&file](int node, const QString &probe, const QString &proxy) {
        Credentials credentials;
        credentials.proxy = proxy;
        const ProbeSpecPtr spec = probeNamed(file, TargetId{node}, probe, credentials);
        return spec ? spec->tcp().proxy : u"it is not asked"_s;
    };
    const QString tunnel = u"socks5h://localhost/run/user/1000/x/socks"_s;
    EXPECT_EQ(wayTo(0, u"port.9611"_s, tunnel), tunnel);
    EXPECT_EQ(wayTo(2, u"tcp"_s, tunnel), tunnel);
    EXPECT_EQ(wayTo(2, u"tcp"_s, u"http://10.0.0.9:3128"_s), QString());
    file.jumpHost = u"gate"_s;
    EXPECT_TRUE(remarks(file).isEmpty());
}

TEST(Remarks, AreNotMadeOfAPlainFile)
{
    EXPECT_TRUE(remarks(threeNodes()).isEmpty());
}
