// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "Nginx.h"
#include "health/wording/summary/ActivityStates.h"
#include "platform/SystemClock.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "watch/Watch.h"

#include <QCoreApplication>
#include <cstdio>
#include <malloc.h>

// Metrics as large as those of a busy Mattermost server: what they cost, and that new labels do not pile up.

namespace rollcall::bench {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

void addHistogram(QByteArray &page, const QByteArray &name, const QByteArray &labels, int count)
{
    for (const char *limit : {"0.005", "0.01", "0.025", "0.05", "0.1", "0.25", "0.5", "1", "2.5", "5", "10", "+Inf"})
        page += name + "_bucket{" + labels + ",le=\"" + limit + "\"} " + QByteArray::number(count) + '\n';
    page += name + "_sum{" + labels + "} " + QByteArray::number(count * 0.0041, 'g', 17) + '\n';
    page += name + "_count{" + labels + "} " + QByteArray::number(count) + '\n';
}

/// 150 handlers with three clients each, 300 store methods and 20 hooks. All made-up names contain `generation`.
QByteArray metricsPage(int round, int generation)
{
    const QByteArrayList known{"login",   "createPost",        "getPostsForChannel", "getPost", "uploadFileStream",
                               "getFile", "searchPostsInTeam", "executeCommand"};
    const auto madeUp = [generation](int i) { return u"Thing%1Of%2"_s.arg(i).arg(generation).toLatin1(); };
    QByteArray page = "go_goroutines 500\nmattermost_http_requests_total " + QByteArray::number(round * 10000) + '\n';
    for (int i = 0; i < 150; ++i) {
        for (const char *client : {"desktop", "mobile", "web"})
            addHistogram(page, "mattermost_api_time",
                         "handler=\"" + known.value(i, "get" + madeUp(i)) + R"(",method="GET",origin_client=")" +
                             client + R"(",page_load_context="",status_code="200")",
                         round * (10 + i % 25));
    }
    for (int i = 0; i < 300; ++i)
        addHistogram(page, "mattermost_db_store_time", "method=\"PostStore.Get" + madeUp(i) + R"(",success="true")",
                     round * (1 + i));
    for (int i = 0; i < 20; ++i)
        addHistogram(page, "mattermost_plugin_hook_time",
                     R"(hook_name="MessageWillBePosted",plugin_id=")" + madeUp(i) + R"(",success="true")", round * 33);
    return page;
}

ClusterFile meteredCluster(const Nginx &nginx, int nodes)
{
    ClusterFile file;
    file.name = u"benchmark"_s;
    file.metrics = MetricsSettings{.port = nginx.port()};
    for (int i = 0; i < nodes; ++i) {
        Node &node = file.nodes.emplace_back();
        node.name = u"app%1"_s.arg(i + 1);
        node.url = QUrl(nginx.urlOf(i));
    }
    return file;
}

Watch::Options pingAndMetrics()
{
    Watch::Options options;
    options.filter = [](const ProbeSpec &spec) { return spec.id == "ping"_L1 || spec.id == "metrics"_L1; };
    options.seed = 1;
    return options;
}

/// A watch that does not understand the metrics would be cheap, so its figure is a miss.
double ifUnderstood(const Watch &watch, double figure)
{
    const ClusterStatePtr state = watch.state();
    const auto isCounted = [](const TargetStatePtr &node) {
        return current(node->facts.metrics) && node->facts.traffic;
    };
    if (std::ranges::all_of(state->targets, isCounted) &&
        std::ranges::any_of(activitiesOf(*state), [](const ActivityState &each) { return each.perMinute > 0; }))
        return figure;
    std::fprintf(stderr, "benchmarks: the metrics of some nodes were not read\n");
    return 1e9;
}

Figure processorFigure(Nginx &nginx)
{
    constexpr int WarmingRounds = 2;
    constexpr int Rounds = 4;
    SystemClock clock;
    const auto http = HttpClient::make(clock);
    const ClusterFile file = meteredCluster(nginx, 50);
    Watch watch(file, clock, *http, {}, pingAndMetrics());
    watch.start();
    std::chrono::duration<double> spent{};
    for (int round = 1; round <= WarmingRounds + Rounds; ++round) {
        nginx.setMetrics(metricsPage(round, 0));
        const auto before = processorTime();
        runFor(file.interval);
        spent += round > WarmingRounds ? processorTime() - before : 0ns;
    }
    return {u"50 nodes with 150 handlers each, part of a core"_s,
            ifUnderstood(watch, 100 * spent / (Rounds * file.interval)), u"%"_s, 5,
            u"%1 kB a page, sent with gzip"_s.arg(metricsPage(Rounds, 0).size() / 1000)};
}

Figure churnFigure(const ClusterFile &file)
{
    test::FakeClock clock;
    QByteArray page;
    test::FakeHttp http(clock, [&page](const HttpRequest &request) {
        return request.url.path() == u"/metrics" ? test::FakeHttp::answer(200, page, "Content-Type: text/plain\r\n")
                                                 : test::FakeHttp::answer(200, R"({"status":"OK"})");
    });
    Watch::Options options = pingAndMetrics();
    options.parsesInPlace = true;
    Watch watch(file, clock, http, {}, options);
    watch.start();
    int round = 0;
    const auto megabytesAfterAnHour = [&] {
        for (const TimePoint end = clock.now() + 1h; clock.now() < end;) {
            ++round;
            page = metricsPage(round, round / 4); // names last long enough to get a rate
            clock.advance(file.interval);
            http.requests = {};
            QCoreApplication::processEvents();
        }
        return double(mallinfo2().uordblks + mallinfo2().hblkhd) / 1024 / 1024;
    };
    const double before = megabytesAfterAnHour();
    const double after = megabytesAfterAnHour();
    return {u"memory gained in an hour of new labels, three nodes"_s, ifUnderstood(watch, after - before), u"MB"_s, 0.5,
            u"%1 MB in use"_s.arg(after, 0, 'f', 2)};
}

} // namespace

std::vector<Figure> metricsFigures()
{
    Nginx nginx;
    if (!nginx.start())
        return {};
    return {processorFigure(nginx), churnFigure(meteredCluster(nginx, 3))};
}

} // namespace rollcall::bench
