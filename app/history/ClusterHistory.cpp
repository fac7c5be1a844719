// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/ClusterHistory.h"

#include "history/StoredHistory.h"
#include "history/recording/FlightRecorder.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleStore.h"
#include "history/samples/SimulatedPast.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// How often ongoing findings are processed. Hold and calm times are tens of seconds, so this is precise enough.
constexpr std::chrono::seconds LookEvery{1};
constexpr std::chrono::seconds SaveUptimeEvery{5};
constexpr std::chrono::hours ForgetEvery{1};
constexpr std::chrono::seconds TakeOverEvery{10};

/// Whether less than `span` has passed since `last`, which may be unset.
bool isWithin(TimePoint last, TimePoint now, TimePoint::duration span)
{
    return last != TimePoint::min() && now - last < span;
}

} // namespace

ClusterHistory::ClusterHistory(const QString &folder, const ClusterFile &file, const Clock &clock, QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_folder(folder),
      m_retention(file.retention),
      m_incidents(storedhistory::incidentsIn(folder)),
      m_samples(std::make_unique<SampleStore>(
          SampleStore::Options{.path = storedhistory::samplesIn(folder), .retention = file.retention})),
      m_recorder(std::make_unique<FlightRecorder>(storedhistory::recordingIn(folder), FlightRecorder::Options{}))
{
    connect(&m_incidents, &IncidentStore::troubleChanged, this, &ClusterHistory::troublesChanged);
    connect(m_samples.get(), &SampleStore::troubleChanged, this, &ClusterHistory::troublesChanged);
    connect(m_recorder.get(), &FlightRecorder::troubleChanged, this, &ClusterHistory::troublesChanged);
    m_samples->add(HistoryEvent{m_clock.utc().toMSecsSinceEpoch(), HistoryEvent::Kind::WatchStarted, {}, {}});
    m_loading = m_incidents.load([this](IncidentStore::Content &&content) {
        m_book.restore(std::move(content.open), content.nextId);
        m_book.setMaintenance(std::move(content.maintenance));
        Q_EMIT incidentsChanged({});
        Q_EMIT maintenanceChanged();
    });
}

ClusterHistory::~ClusterHistory()
{
    m_incidents.writeUptime(m_uptime.current());
    m_samples->flush(m_clock.utc().toMSecsSinceEpoch());
}

void ClusterHistory::setFile(const ClusterFile &file)
{
    m_retention = file.retention;
    m_forgottenAt = TimePoint::min();
    m_samples->setRetention(m_retention);
}

SeriesSource &ClusterHistory::series() const
{
    return *m_samples;
}

FlightRecorder &ClusterHistory::recorder() const
{
    return *m_recorder;
}

Job ClusterHistory::readIncidents(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done)
{
    return m_incidents.read(from, to, most, std::move(done));
}

void ClusterHistory::answered(const Answer &answer, const Observation &observation, const QString &target)
{
    m_recorder->answered(answer, observation, target);
    addFigures(observation, answer.utc, target);
}

void ClusterHistory::observed(const Observation &observation, const QDateTime &utc, const QString &target)
{
    m_recorder->observed(observation, utc, target);
    addFigures(observation, utc, target);
}

void ClusterHistory::remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target)
{
    m_recorder->remembered(past, utc, target);
}

void ClusterHistory::addFigures(const Observation &observation, const QDateTime &utc, const QString &target)
{
    const TargetId id = observation.spec->target;
    m_samples->add(figuresOf(observation,
                             m_watched && m_watched->isPod(id) ? m_watched->settings(id).seriesName() : target,
                             utc.toMSecsSinceEpoch()));
}

void ClusterHistory::published(const ClusterStatePtr &state)
{
    m_recorder->published(state);
    m_watched = state->file;
    m_samples->add(activityFigures(*state, m_utc));
    noticeClock(state->utc);
    const auto awaitsMetrics = [](const TargetStatePtr &target) {
        return target->settings.metrics && target->facts.reachability.isLive() &&
               !target->facts.outcomes.contains(QStringLiteral("metrics"));
    };
    const bool hasRates = m_wantsPastRates && state->activities && state->startedAt.secsTo(state->utc) >= 10;
    if (hasRates || (m_wantsPast && !state->isFirstSweep && std::ranges::none_of(state->targets, awaitsMetrics))) {
        m_wantsPastRates = std::exchange(m_wantsPast, false);
        m_samples->add(hasRates ? simulatedRates(*state) : simulatedPast(*state));
        m_samples->flush(state->utc.toMSecsSinceEpoch());
        Q_EMIT m_samples->backfilled();
    }
    // Detecting a possible change is cheap; everything else need not run ten times a second.
    const bool isNews = state->state != m_takenState || state->findings.size() != m_takenFindings;
    if (!isNews && isWithin(m_takenAt, state->at, LookEvery))
        return;
    for (const HistoryEvent &event : m_events.take(*state))
        m_samples->add(event);
    m_samples->flush(state->utc.toMSecsSinceEpoch());
    if (!isLoaded())
        return;
    takeOver(state->at);
    if (m_takingOver.isRunning())
        return; // the next incident ids are not known yet
    m_takenAt = state->at;
    m_takenState = state->state;
    m_takenFindings = state->findings.size();
    addUptime(*state);
    apply(m_book.take(*state));
    if (!isWithin(m_forgottenAt, state->at, ForgetEvery)) {
        m_forgottenAt = state->at;
        m_incidents.forget(state->utc.toMSecsSinceEpoch() - m_retention.hour.count());
    }
}

void ClusterHistory::addUptime(const ClusterState &state)
{
    m_incidents.writeUptime(m_uptime.take(state, m_book.maintenance()));
    if (!isWithin(m_uptimeSavedAt, state.at, SaveUptimeEvery)) {
        m_uptimeSavedAt = state.at;
        m_incidents.writeUptime(m_uptime.current());
    }
}

/// After the clock was set back, the repeated period has two sets of values. The event explains this on the chart.
void ClusterHistory::noticeClock(const QDateTime &utc)
{
    constexpr qint64 Noticed = 1000; // ms; time servers constantly make smaller corrections
    const qint64 back = m_utc.isValid() ? utc.msecsTo(m_utc) : 0;
    m_utc = utc;
    if (back >= Noticed)
        m_samples->add(
            HistoryEvent{utc.toMSecsSinceEpoch(), HistoryEvent::Kind::ClockSetBack, {}, {{u"seconds"_s, back / 1000}}});
}

/// If another copy of the program is writing the incidents, takes over once it has ended and continues from its data.
void ClusterHistory::takeOver(TimePoint now)
{
    const StoreTrouble trouble = m_incidents.trouble();
    if (m_takingOver.isRunning() || (trouble != StoreTrouble::Locked && trouble != StoreTrouble::Unavailable))
        return;
    if (isWithin(m_triedAt, now, TakeOverEvery))
        return;
    m_triedAt = now;
    m_takingOver = m_incidents.takeOver([this](std::optional<IncidentStore::Content> &&content) {
        if (!content)
            return;
        m_book.restore(std::move(content->open), content->nextId);
        m_incidents.write(m_book.open());
        if (std::exchange(m_hasUnsavedMaintenance, false))
            m_incidents.writeMaintenance(m_book.maintenance());
        else
            m_book.setMaintenance(std::move(content->maintenance));
        Q_EMIT incidentsChanged({});
        Q_EMIT maintenanceChanged();
    });
}

void ClusterHistory::apply(const std::vector<IncidentChange> &changes)
{
    if (changes.empty())
        return;
    std::vector<Incident> incidents;
    for (const IncidentChange &change : changes) {
        incidents.push_back(change.incident);
        const Incident &incident = change.incident;
        if (!incident.isRoot())
            continue;
        const bool isOpened = change.kind == IncidentChange::Kind::Opened;
        if (!isOpened && change.kind != IncidentChange::Kind::Closed)
            continue;
        QJsonObject facts{{u"code"_s, codeName(incident.code)},
                          {u"severity"_s, severityName(incident.severity)},
                          {u"evidence"_s, incident.evidence}};
        m_samples->add(HistoryEvent{(isOpened ? incident.openedAt : incident.closedAt).toMSecsSinceEpoch(),
                                    isOpened ? HistoryEvent::Kind::IncidentOpened : HistoryEvent::Kind::IncidentClosed,
                                    incident.targets.size() == 1 ? incident.targets.front() : QString(), facts});
    }
    if (!m_takingOver.isRunning()) // while taking over, all incidents are written at the end
        m_incidents.write(std::move(incidents));
    Q_EMIT incidentsChanged(changes);
}

void ClusterHistory::acknowledge(qint64 id, const Acknowledgement &acknowledgement)
{
    apply(m_book.acknowledge(id, acknowledgement));
}

void ClusterHistory::withdrawAcknowledgement(qint64 id)
{
    apply(m_book.withdrawAcknowledgement(id));
}

void ClusterHistory::setMaintenance(std::vector<MaintenanceWindow> windows)
{
    if (m_takingOver.isRunning() || m_incidents.trouble() != StoreTrouble::None)
        m_hasUnsavedMaintenance = true;
    m_incidents.writeMaintenance(windows);
    m_book.setMaintenance(std::move(windows));
    Q_EMIT maintenanceChanged();
}

QStringList ClusterHistory::troubles() const
{
    QStringList lines{m_incidents.detail(), m_incidents.note(),   m_samples->detail(),
                      m_samples->note(),    m_recorder->detail(), m_recorder->note()};
    lines.removeAll(QString());
    return lines;
}

} // namespace rollcall
