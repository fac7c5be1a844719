// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/SizeEstimate.h"

#include "logs/LogLine.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qsizetype SampleSize = 8192;
constexpr qint64 MostCounted = qint64{16} * 1024 * 1024;
constexpr double BytesPerGoroutine = 450;

/// The time of the first whole line that has one; 0: none.
qint64 firstTimeIn(const QByteArray &sample)
{
    const QList<QByteArray> lines = sample.split('\n');
    for (qsizetype i = 1; i + 1 < lines.size(); ++i) {
        if (const qint64 time = LogLine::timeOf(lines[i]))
            return time;
    }
    return 0;
}

qint64 typicalSize(const CollectOffer &offer, const ClusterState &state)
{
    const std::optional<double> goroutines = state.target(offer.target).goroutines;
    const auto dump = qint64(std::clamp(goroutines.value_or(0) * BytesPerGoroutine, 0.0, double(MostCounted)));
    if (offer.path == "goroutines.txt"_L1)
        return dump;
    const CollectOffer::Form form = offer.ways.front().form;
    if (form == CollectOffer::Form::Zip) // a dump and a configuration of each node
        return (dump + 20'000) * qint64(state.file->nodes.size());
    return form == CollectOffer::Form::Json ? 1000 : goroutines ? 15'000 : 0;
}

} // namespace

SizeEstimate::SizeEstimate(BundleSource &source, std::size_t offer, Log log, std::function<void(qint64)> done)
    : m_source(source),
      m_offer(offer),
      m_log(std::move(log)),
      m_done(std::move(done)),
      m_from{0, m_log.length},
      m_to{0, m_log.to.isValid() ? m_log.length : 0}
{}

void SizeEstimate::start()
{
    QMetaObject::invokeMethod(
        this, [this] { begin(); }, Qt::QueuedConnection);
}

void SizeEstimate::begin()
{
    const CollectOffer &offer = m_source.offers()[m_offer];
    const ClusterStatePtr state = m_source.state();
    if (m_log.length > 0)
        narrow();
    else if (offer.isLog() || !state->target(offer.target).facts.reachability.isLive())
        m_done(0);
    else if (offer.path == "metrics.txt"_L1 || offer.path == "config.json"_L1)
        count();
    else
        m_done(typicalSize(offer, *state));
}

void SizeEstimate::count()
{
    BundleSource::Wish wish;
    wish.sink = [this](std::size_t, QByteArrayView piece) { return (m_counted += piece.size()) < MostCounted; };
    wish.finished = [this](std::size_t, HttpResult &&) { m_done(m_counted); };
    ask(std::move(wish));
}

/// Bisects the log until the size of the range is known to within five percent.
void SizeEstimate::narrow()
{
    const qint64 size = std::max<qint64>(m_from.middle() - m_to.middle(), 0);
    if (m_from.width() + m_to.width() <= std::max<qint64>(size / 10, SampleSize) || m_samplesLeft-- == 0)
        m_done(size);
    else
        takeSample((m_from.width() >= m_to.width() ? m_from : m_to).middle());
}

void SizeEstimate::takeSample(qint64 distance)
{
    m_sample.clear();
    BundleSource::Wish wish;
    wish.lastBytes = distance;
    wish.isFirstWayOnly = true;
    wish.sink = [this](std::size_t, QByteArrayView piece) {
        m_sample += piece.first(std::min(piece.size(), SampleSize));
        return m_sample.size() < SampleSize;
    };
    wish.finished = [this, distance](std::size_t, HttpResult &&result) {
        // Destroyed on return, because its callback is still running.
        const std::unique_ptr<BundleSource::Exchange> done = std::move(m_exchange);
        const qint64 time = result.status == 206 ? firstTimeIn(m_sample) : 0;
        if (time == 0) {
            m_done(m_from.most - m_to.least);
            return;
        }
        const auto learn = [time, distance](Bounds &bounds, const QDateTime &moment) {
            if (distance > bounds.least && distance < bounds.most)
                (time >= moment.toMSecsSinceEpoch() ? bounds.least : bounds.most) = distance;
        };
        learn(m_from, m_log.from);
        learn(m_to, m_log.to);
        narrow();
    };
    ask(std::move(wish));
}

void SizeEstimate::ask(BundleSource::Wish wish)
{
    wish.offer = m_offer;
    wish.timeout = 5s;
    m_exchange = m_source.ask(std::move(wish));
    if (!m_exchange)
        m_done(0);
}

} // namespace rollcall
