// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SimulatedPast.h"

#include "cluster/Roles.h"
#include "health/tracking/UserTraffic.h"
#include "history/incidents/SimulatedIncidents.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleCodec.h"
#include "history/samples/SampleLines.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace rollcall {

namespace {

/// Makes series around present values. They follow one daily rhythm, and show the made-up incidents.
class SimulatedMonth
{
public:
    explicit SimulatedMonth(const ClusterState &state)
        : m_incidents(simulatedIncidents(state)), m_today(state.startedAt.toLocalTime().date())
    {
        const qint64 start = state.startedAt.toMSecsSinceEpoch();
        m_excerpt.from = m_excerpt.partFrom = m_excerpt.samples.from = beginOf(start - 31 * DayMs, HourMs);
        m_excerpt.to = m_excerpt.samples.to = start;
        m_excerpt.now = m_excerpt.watchedUntil = state.utc.toMSecsSinceEpoch();
        // Readers take a day from the coarser tiers only once it is over.
        m_rawFrom = beginOf(start - HourMs, DayMs);
        for (qint64 at = m_excerpt.from; at < start; at += stepAt(at))
            m_moments.push_back({at, loadAt(at), incidentAt(at, 0)});
    }

    /// `busy`: the part of the value that comes and goes with the users.
    void addGauge(const Sample &present, double busy)
    {
        add(present.key, [&](const Moment &moment, double wave) {
            return present.value * (1 - busy + busy * moment.load) * (busy > 0 ? wave : 1);
        });
    }

    /// It starts at its present value, so that no rate is drawn from its end to the present.
    void addCounter(const Sample &present, double perSecond)
    {
        const bool isErrors = present.key.metric == figures::UsersErrors;
        double count = present.value;
        Moment before = m_moments.front();
        add(present.key, [&](const Moment &moment, double wave) {
            const double share = isErrors ? failedShareAt(before, present.key.target) : 1;
            count += share * perSecond * moment.load * wave * double(moment.at - before.at) / 1000;
            before = moment;
            return std::floor(count);
        });
    }

    void addActivity(const SeriesKey &key, double usual)
    {
        const QString id = key.target.sliced(figures::OfActivity.size());
        const bool isFailed = key.metric == figures::Failed;
        const bool isTime = key.metric == figures::MeanTime;
        const bool isSucceeded = key.metric == figures::Succeeded;
        add(key, [&](const Moment &moment, double wave) {
            const Incident *incident = moment.incident;
            const bool fails =
                incident && !incident->harms.empty() && incident->harms.front().span.failing.contains(id);
            if (isFailed)
                return fails ? 100.0 : 0.0;
            return fails && isSucceeded ? 0 : usual * wave * (isTime ? 1 : moment.load);
        });
    }

    const std::vector<Incident> &incidents() const { return m_incidents; }
    HistoryExcerpt take() { return std::move(m_excerpt); }

private:
    struct Moment
    {
        qint64 at;
        double load; ///< 1 at present
        const Incident *incident;
    };

    /// Of the requests that reach this node. Those that fail at the proxy do not.
    static double failedShareAt(const Moment &moment, const QString &node)
    {
        const Incident *incident = moment.incident;
        if (incident && incident->code == Code::DatabaseBlocked)
            return 0.03;
        return incident && incident->code == Code::ComponentFailed && incident->targets.contains(node) ? 0.005 : 0;
    }

    const Incident *incidentAt(qint64 at, qint64 margin) const
    {
        const auto found = std::ranges::find_if(m_incidents, [=](const Incident &each) {
            return at >= each.openedAt.toMSecsSinceEpoch() - margin && at < each.closedAt.toMSecsSinceEpoch() + margin;
        });
        return found == m_incidents.end() ? nullptr : &*found;
    }

    /// Fine only where somebody will zoom in, and where a long step before the raw samples would read as a gap.
    qint64 stepAt(qint64 at) const
    {
        constexpr qint64 Coarse = 15 * MinuteMs;
        if (at >= m_rawFrom)
            return at >= m_excerpt.to - HourMs ? 15'000 : MinuteMs;
        return at >= m_rawFrom - Coarse || incidentAt(at, 2 * Coarse) ? MinuteMs : Coarse - at % Coarse;
    }

    /// The present is the peak of a working day, whatever the clock says.
    double loadAt(qint64 at) const
    {
        const double days = double(m_excerpt.to - at) / DayMs;
        const qint64 day = std::llround(days);
        const bool isWeekend = day > 0 && m_today.addDays(-day).dayOfWeek() >= Qt::Saturday;
        return 0.12 + (isWeekend ? 0.2 : 0.88) * std::pow(std::cos(std::numbers::pi * days), 4);
    }

    template <class ValueAt>
    void add(const SeriesKey &key, ValueAt valueAt)
    {
        const double period = 11.0 + double(qHash(key.target) % 13);
        std::vector<SeriesPoint> older;
        std::vector<RawSample> recent;
        bool wasDown = false;
        for (const Moment &moment : m_moments) {
            const double step = double(m_excerpt.to - moment.at) / 15'000;
            const double wave = 1 + 0.025 * (std::sin(step / period) + 0.2 * std::sin(step * 0.37));
            const double value = std::round(10 * valueAt(moment, wave)) / 10;
            const bool isDown = moment.incident && moment.incident->code == Code::NodeUnreachable &&
                                moment.incident->targets.contains(key.target);
            if (moment.at >= m_rawFrom)
                recent.push_back({moment.at, value});
            else if (!isDown)
                older.push_back({moment.at, value, value, value, 1, wasDown});
            wasDown = isDown;
        }
        m_excerpt.samples.lines.push_back({key, Tier::Minute, samplecodec::encodeSpans(older)});
        m_excerpt.samples.lines.push_back({key, Tier::Raw, samplecodec::encodeRaw(recent)});
    }

    const std::vector<Incident> m_incidents;
    const QDate m_today;
    HistoryExcerpt m_excerpt;
    qint64 m_rawFrom = 0;
    std::vector<Moment> m_moments;
};

std::vector<Sample> presentFigures(const TargetState &target)
{
    Observation seen;
    if (const MetricsFact *metrics = current(target.facts.metrics))
        seen.facts.emplace_back(*metrics);
    std::vector<Sample> present = figuresOf(seen, target.settings.name, 0);
    if (target.latencyMs) // the first request, in a program that is just starting, takes longer than usual
        present.push_back({{target.settings.name, figures::Latency}, 0, std::min(*target.latencyMs, 5.0)});
    return present;
}

double busyPartOf(const QString &metric)
{
    if (metric == figures::Websockets || metric == figures::Goroutines)
        return 0.7;
    return metric == figures::Threads || metric == figures::Latency || metric.endsWith(u"_bytes") ? 0.2 : 0;
}

/// A fault may be at work already, which the past must not show: a node far above its peers had their value.
double withoutFault(const ClusterState &state, const TargetState &node, const Sample &present)
{
    constexpr std::size_t MostPeers = 3;
    double value = present.value;
    std::size_t peers = 0;
    for (const TargetStatePtr &peer : state.targets) {
        if (peer->id == node.id || !arePeers(peer->settings, node.settings) || ++peers > MostPeers)
            continue;
        for (const Sample &other : presentFigures(*peer)) {
            if (other.key.metric == present.key.metric && other.value > 0 && present.value > 2 * other.value)
                value = other.value;
        }
    }
    return value;
}

} // namespace

HistoryExcerpt simulatedPast(const ClusterState &state)
{
    SimulatedMonth month(state);
    for (const TargetStatePtr &target : state.targets) {
        for (Sample sample : presentFigures(*target)) {
            if (figures::isCounter(sample.key.metric))
                continue;
            const double busy = busyPartOf(sample.key.metric);
            if (busy > 0 && target->settings.isNode())
                sample.value = withoutFault(state, *target, sample);
            month.addGauge(sample, busy);
        }
    }
    HistoryExcerpt past = month.take();
    past.incidents = month.incidents();
    past.uptime = {{.from = past.from,
                    .to = past.now,
                    .seen = simulatedActivities(*state.file),
                    .basis = UptimeSpan::Basis::Users}};
    return past;
}

HistoryExcerpt simulatedRates(const ClusterState &state)
{
    SimulatedMonth month(state);
    for (const TargetStatePtr &target : state.targets) {
        const UserTraffic *traffic = target->facts.traffic.get();
        for (const Sample &sample : traffic ? presentFigures(*target) : std::vector<Sample>()) {
            const QString &metric = sample.key.metric;
            const double rate = (metric == figures::Cpu ? traffic->cores() : traffic->perSecond()).value_or(0);
            if (rate > 0 &&
                (metric == figures::Cpu || metric == figures::UsersRequests || metric == figures::UsersErrors))
                month.addCounter(sample, rate);
        }
    }
    // A fault may be at work already, which the past must not show.
    double attempts = 0;
    for (const auto &[key, at, value] : activityFigures(state, {})) {
        attempts = key.metric == figures::Attempted ? value : attempts;
        month.addActivity(key, key.metric == figures::MeanTime ? std::min(value, 400.0) : attempts);
    }
    return month.take();
}

} // namespace rollcall
