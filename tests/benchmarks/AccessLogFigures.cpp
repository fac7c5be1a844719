// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "cluster/ExtraSettings.h"
#include "health/model/AccessRound.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "watch/access/AccessLogReader.h"

#include <QCoreApplication>
#include <QTemporaryFile>

namespace rollcall::bench {

using namespace Qt::StringLiterals;

/// Ten minutes of nginx's default format, from ever new clients, through the reader of a watch.
std::vector<Figure> accessLogFigures()
{
    constexpr int PerSecond = 2000;
    constexpr int Readings = 40;
    QTemporaryFile log;
    if (!log.open())
        return {};
    ClusterFile file =
        ClusterFile::parse(
            R"({"schema":1,"name":"a","publicUrl":"http://127.0.0.1","nodes":[{"name":"a","url":"http://127.0.0.2"}]})",
            {})
            .value();
    file.extras->accessLog.file = log.fileName();
    test::FakeClock clock;
    test::FakeHttp http(clock, [](const HttpRequest &) { return test::FakeHttp::answer(404, "{}"); });
    Watch watch(file, clock, http, {}, {});
    double counted = 0;
    ReaderRunner runner(watch, clock, {.isOneRound = true}, [&counted](const QString &, const Fact &fact) {
        for (const AccessRound &round : AccessRound::allIn(std::get<AccessFact>(fact).counts)) {
            for (const auto &[way, each] : round.ways)
                counted += each.attempts.count();
        }
    });
    AccessLogReader &reader = runner.add<AccessLogReader>();
    std::chrono::duration<double> cost{0};
    double memory = 0;
    int written = 0;
    for (int reading = 0; reading <= Readings; ++reading) {
        for (int second = 0; reading > 0 && second < 15; ++second) {
            clock.advance(Milliseconds(1000));
            const QString time = clock.utc().toString(u"dd/MMM/yyyy:hh:mm:ss");
            for (int i = 0; i < PerSecond; ++i, ++written) {
                const QString request =
                    i % 4 == 0 ? u"POST /api/v4/posts"_s
                               : u"GET /api/v4/channels/%1/posts?per_page=60"_s.arg(written, 26, 36, QChar(u'a'));
                log.write(
                    uR"(2001:db8::%1 - - [%2 +0000] "%3 HTTP/2.0" 200 2043 "-" "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36"%4)"_s
                        .arg(QString::number(written / 20, 16), time, request, u"\n")
                        .toUtf8());
            }
        }
        log.flush();
        const auto before = processorTime();
        runner.readNow(reader);
        for (clock.advance({}); runner.isBusy(); clock.advance({}))
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        cost += processorTime() - before;
        memory = reading == Readings / 2 ? highestMemory() : memory;
    }
    return {{u"access log: 2,000 requests a second"_s, 100 * cost.count() * PerSecond / written, u"% CPU"_s, 3,
             u"a local file"_s},
            {u"access log: memory gained in the second half"_s, highestMemory() - memory, u"MB"_s, 10,
             u"one reading has 7 MB"_s},
            {u"access log: requests miscounted"_s, std::abs(written - counted), {}, 0, {}}};
}

} // namespace rollcall::bench
