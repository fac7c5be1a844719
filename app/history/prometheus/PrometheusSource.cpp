// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/prometheus/PrometheusSource.h"

#include "base/PlainText.h"
#include "platform/BackgroundTask.h"

#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

QString failureOf(const HttpResult &result)
{
    if (result.failure == NetFailure::TooLarge)
        return u"it has too many series; give every node its \"instance\" in the cluster file"_s;
    if (!result.answered())
        return u"no answer (%1)"_s.arg(result.detail);
    if (result.status == 401 || result.status == 403)
        return u"access refused (%1); check its token or login"_s.arg(result.status);
    if (result.status == 404 || result.status / 100 == 3)
        return u"its API is not at this URL (%1); check the path"_s.arg(result.status);
    if (result.status == 200)
        return {};
    const QString failed = u"the query failed with status %1"_s.arg(result.status);
    const QString reason = QJsonDocument::fromJson(result.body.left(65536))["error"_L1].toString();
    return reason.isEmpty() ? failed : QString(failed + u": "_s + plainText(reason.simplified(), 240));
}

} // namespace

PrometheusSource::PrometheusSource(Clock &clock, HttpClient &http, QObject *parent)
    : SeriesSource(parent), m_clock(clock), m_http(http), m_timer(clock.makeTimer([this] { proceed(); }))
{}

void PrometheusSource::configure(std::shared_ptr<const ClusterFile> file, Result<HttpRequest> access)
{
    const bool hadAny = !trouble().isEmpty() || !m_inventory.nodes.empty();
    m_file = std::move(file);
    m_failure = access ? QString() : access.error().message;
    m_access = access ? std::optional(std::move(access).value()) : std::nullopt;
    m_inventory = {};
    m_call.reset();
    m_parsing = {};
    for (Reading &reading : m_readings)
        reading.ranges.reset();
    m_discoverAt = m_clock.now();
    if (m_isWanted)
        m_timer->startAt(m_clock.now());
    if (hadAny)
        Q_EMIT backfilled();
}

QString PrometheusSource::trouble() const
{
    const QString &text = m_failure.isEmpty() ? m_inventory.trouble : m_failure;
    return text.isEmpty() ? text : QString(u"Prometheus: "_s + text);
}

Job PrometheusSource::read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done)
{
    Job job = Job::start(this);
    m_readings.push_back({std::move(query), job.replyTo(std::move(done))});
    for (const SeriesKey &key : m_readings.back().query.keys)
        m_readings.back().answer.lines.push_back({key, Tier::Raw, {}});
    m_isWanted = true;
    m_timer->startAt(m_clock.now());
    return job;
}

Job PrometheusSource::catalogue(std::function<void(std::vector<SeriesInfo> &&)> done)
{
    return read({}, [this, done = std::move(done)](SeriesAnswer &&) {
        std::vector<SeriesInfo> all;
        for (const auto &[name, node] : m_inventory.nodes) {
            for (const auto &[metric, family] : node.families)
                all.push_back({{name, metric}});
        }
        done(std::move(all));
    });
}

void PrometheusSource::proceed()
{
    if (!m_file || m_call)
        return;
    if (m_access && m_clock.now() >= m_discoverAt)
        return discover();
    if (m_readings.empty()) {
        if (m_access)
            m_timer->startAt(m_discoverAt);
        return;
    }
    Reading &next = m_readings.front();
    if (!next.ranges)
        next.ranges = promapi::rangesFor(next.query, m_inventory);
    if (!next.reply.isOver() && m_failure.isEmpty() && !next.ranges->empty())
        return readRange(next.ranges->back());
    Reading finished = std::move(next);
    m_readings.pop_front();
    m_timer->startAt(m_clock.now());
    finished.answer.trouble = trouble();
    finished.reply.deliver(std::move(finished.answer));
}

template <class Value>
void PrometheusSource::get(const QString &endpoint, const QMap<QString, QString> &parameters,
                           std::function<Result<Value>(const QByteArray &)> parse, std::function<void(Value &&)> take)
{
    auto request = std::make_shared<HttpRequest>(*m_access);
    QStringList query;
    for (const auto &[name, value] : parameters.asKeyValueRange())
        query << name + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value));
    const QString path = request->url.path();
    request->url.setPath(path + (path.endsWith(u'/') ? u"api/v1/"_s : u"/api/v1/"_s) + endpoint);
    request->url.setQuery(query.join(u'&'));
    request->timeout = std::max<Milliseconds>(m_file->timeout, 20s);
    request->maxBody = qint64{32} * 1024 * 1024;
    m_call = m_http.start(request, [this, parse = std::move(parse), take = std::move(take)](HttpResult &&result) {
        m_parsing = runInBackground<Result<Value>>(
            [parse, failure = failureOf(result), body = result.body] {
                return failure.isEmpty() ? parse(body) : Error{{}, failure};
            },
            [this, take](Result<Value> &&value) {
                m_call.reset();
                m_timer->startAt(m_clock.now());
                value ? take(std::move(value).value()) : fail(value.error().message);
            });
    });
}

void PrometheusSource::fail(const QString &why)
{
    m_failure = why;
    m_discoverAt = m_clock.now() + (1 << std::clamp(m_failedRanges - 1, 0, 5)) * 1min;
}

void PrometheusSource::discover()
{
    get<promapi::Inventory>(
        u"series"_s,
        {{u"match%5B%5D"_s, promapi::selector(*m_file)},
         {u"start"_s, QString::number(m_clock.utc().addDays(-15).toSecsSinceEpoch())}},
        [file = m_file](const QByteArray &body) { return promapi::readInventory(body, *file); },
        [this](promapi::Inventory &&inventory) {
            const bool isNews = !std::exchange(m_failure, {}).isEmpty() || inventory != m_inventory;
            m_inventory = std::move(inventory);
            m_discoverAt = m_clock.now() + (m_inventory.trouble.isEmpty() ? 60min : 5min);
            if (isNews)
                Q_EMIT backfilled();
        });
}

void PrometheusSource::readRange(const promapi::Range &range)
{
    ++m_failedRanges;
    const auto seconds = [](qint64 milliseconds) { return QString::number(milliseconds / 1000); };
    get<std::vector<SeriesLine>>(
        u"query_range"_s,
        {{u"query"_s, range.query()},
         {u"start"_s, seconds(range.from + range.step)},
         {u"end"_s, seconds(range.to)},
         {u"step"_s, seconds(range.step)}},
        [range](const QByteArray &body) { return range.read(body); },
        [this](std::vector<SeriesLine> &&lines) {
            Reading &reading = m_readings.front();
            reading.ranges->pop_back();
            m_failedRanges = 0;
            for (SeriesLine &line : lines)
                std::ranges::find(reading.answer.lines, line.key, &SeriesLine::key)->points = std::move(line.points);
        });
}

} // namespace rollcall
