// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/ClusterHistory.h"

#include "health/model/EvidenceJson.h"
#include "history/HistoryFolders.h"
#include "history/StoredHistory.h"
#include "history/StoredReadings.h"
#include "history/recording/FlightRecorder.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleStore.h"
#include "history/samples/SimulatedPast.h"
#include "history/transfer/HistoryExcerpt.h"
#include "history/transfer/IncidentMerge.h"
#include "incidents/IncidentTracker.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds SaveUptimeEvery{5};
constexpr Milliseconds ForgetEvery = std::chrono::hours(1);
constexpr std::chrono::seconds TakeOverEvery{10};
constexpr Milliseconds OldestFetched = std::chrono::days(90);

/// Whether less than `span` has passed since `last`, which may be unset.
bool isWithin(TimePoint last, TimePoint now, TimePoint::duration span)
{
    return last != TimePoint::min() && now - last < span;
}

} // namespace

ClusterHistory::ClusterHistory(const QString &folder, const ClusterFile &file, const Clock &clock, bool retries)
    : m_clock(clock),
      m_folder(folder),
      m_retention(file.retention),
      m_book(std::make_unique<IncidentTracker>()),
      m_events(storedreadings::read(folder)),
      m_incidents(storedhistory::incidentsIn(folder)),
      m_samples(std::make_unique<SampleStore>(
          SampleStore::Options{.path = storedhistory::samplesIn(folder), .retention = file.retention})),
      m_recorder(std::make_unique<FlightRecorder>(storedhistory::recordingIn(folder),
                                                  FlightRecorder::Options{.retries = retries}))
{
    connect(&m_incidents, &IncidentStore::troubleChanged, this, &ClusterHistory::troublesChanged);
    connect(m_samples.get(), &SampleStore::troubleChanged, this, &ClusterHistory::troublesChanged);
    connect(m_recorder.get(), &FlightRecorder::troubleChanged, this, &ClusterHistory::troublesChanged);
    m_leftBehind = historyfolders::leftBehind(folder, file);
    m_samples->setAgeLimit(0); // until forgetOld() has checked the clock
    m_recorder->setAgeLimit(0);
    followRenames(file);
    m_samples->add(HistoryEvent{m_clock.utc().toMSecsSinceEpoch(), HistoryEvent::Kind::WatchStarted, {}, {}});
    m_loading = m_incidents.load([this](IncidentStore::Content &&content) {
        m_saved = content.open;
        m_book->restore(std::move(content.open), content.nextId, content.last);
        m_book->setMaintenance(std::move(content.maintenance));
        Q_EMIT incidentsChanged();
        Q_EMIT maintenanceChanged();
        if (!m_leftBehind.isEmpty())
            Q_EMIT troublesChanged();
    });
}

ClusterHistory::~ClusterHistory()
{
    saveProgress();
    if (m_watched)
        saveReadings();
    m_samples->flush(m_clock.utc().toMSecsSinceEpoch());
}

void ClusterHistory::setFile(const ClusterFile &file)
{
    m_retention = file.retention;
    m_forgottenAt = 0;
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
    if (std::exchange(m_watched, state->file) != state->file)
        followRenames(*m_watched);
    m_samples->add(activityFigures(*state, m_utc));
    noticeClock(state->utc);
    const auto awaitsMetrics = [](const TargetStatePtr &target) {
        return target->settings.metrics && target->facts.reachability.isLive() &&
               !target->facts.outcomes.contains(QStringLiteral("metrics"));
    };
    const bool hasRates = m_wantsPastRates && state->activities && state->startedAt.secsTo(state->utc) >= 10;
    if (hasRates || (m_wantsPast && !state->isFirstSweep && std::ranges::none_of(state->targets, awaitsMetrics))) {
        m_wantsPastRates = std::exchange(m_wantsPast, false);
        fill(u"simulation"_s, hasRates ? simulatedRates(*state) : simulatedPast(*state), [](bool) {}).keepIn(this);
    }
    m_isWatching = !state->isPaused;
    if (!m_book->isDue(*state))
        return;
    takeEvents(*state);
    m_samples->flush(state->utc.toMSecsSinceEpoch());
    // The next ids are not known while the file is read. But a disk that hangs must not stop the alerts.
    m_takenAt = m_takenAt == TimePoint::min() ? state->at : m_takenAt;
    if ((!isLoaded() || (m_takingOver.isRunning() && !isFollowing())) && isWithin(m_takenAt, state->at, TakeOverEvery))
        return;
    m_takenAt = state->at;
    m_book->setFollowing(isFollowing());
    const std::vector<IncidentChange> changes = m_book->take(*state);
    const UptimeTracker &uptime = m_book->uptime();
    for (const UptimeSpan &span : uptime.changed())
        m_unsavedUptime[span.from] = span;
    if (isLoaded())
        apply(changes);
    const bool isResumed = std::exchange(m_resumedAt, uptime.resumedAt()) != uptime.resumedAt();
    if (isResumed || !changes.empty() || !uptime.present() || !isWithin(m_uptimeSavedAt, state->at, SaveUptimeEvery)) {
        m_uptimeSavedAt = state->at;
        saveProgress();
    }
    if (isResumed)
        Q_EMIT resumed();
    if (!isLoaded() || isFollowing())
        return;
    if (m_incidents.trouble() != StoreTrouble::None && !isWithin(m_triedAt, state->at, TakeOverEvery)) {
        m_triedAt = state->at;
        takeOver();
    }
    forgetOld(state->utc.toMSecsSinceEpoch());
}

void ClusterHistory::forgetOld(qint64 now)
{
    if (std::abs(now - m_forgottenAt) < ForgetEvery.count() || m_forgetting.isRunning())
        return;
    m_forgottenAt = now;
    m_forgetting = m_incidents.readAgeLimit(now, [this](qint64 limit) {
        m_incidents.forget(limit - m_retention.hour.count());
        // These two delete on their own schedule, and may go on until the next check.
        m_samples->setAgeLimit(limit + ForgetEvery.count());
        m_recorder->setAgeLimit(limit + ForgetEvery.count());
    });
}

void ClusterHistory::followRenames(const ClusterFile &file)
{
    const QMap<QString, QString> renames = m_events.followRenames(file);
    for (const auto &[former, name] : renames.asKeyValueRange())
        m_samples->rename(former, name);
}

void ClusterHistory::takeEvents(const ClusterState &state)
{
    const std::vector<HistoryEvent> events = m_events.take(state);
    for (const HistoryEvent &event : events)
        m_samples->add(event);
    // Sooner at first, while the nodes are read one by one. After a kill, a change is only dated less closely.
    const qint64 rest = std::clamp<qint64>(state.startedAt.msecsTo(state.utc) / 2, 10'000, 600'000);
    if (!events.empty() || std::abs(state.utc.toMSecsSinceEpoch() - m_readingsSavedAt) >= rest)
        saveReadings();
}

/// Only after the events that they led to: a kill in between repeats a change instead of losing it.
void ClusterHistory::saveReadings()
{
    m_readingsSavedAt = m_utc.toMSecsSinceEpoch();
    m_samples->afterStoring(
        [folder = m_folder, readings = m_events.readings(m_readingsSavedAt - m_retention.hour.count())] {
            storedreadings::write(folder, readings);
        });
}

/// What grows without being news, and which a kill must not lose.
void ClusterHistory::saveProgress()
{
    for (const auto &[start, span] : std::exchange(m_unsavedUptime, {}))
        m_incidents.writeUptime(span);
    if (!isLoaded() || isFollowing() || m_takingOver.isRunning())
        return;
    std::vector<Incident> open = m_book->open();
    std::erase_if(open, [saved = std::exchange(m_saved, open)](const Incident &each) {
        return std::ranges::count(saved, each) > 0;
    });
    m_incidents.write(std::move(open));
}

std::vector<Incident> ClusterHistory::openIncidents() const
{
    return m_book->open();
}

const std::vector<MaintenanceWindow> &ClusterHistory::maintenance() const
{
    return m_book->maintenance();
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

bool ClusterHistory::isWriter() const
{
    return m_turn != Turn::Other && !m_takingOver.isRunning() && m_incidents.trouble() != StoreTrouble::Locked &&
           m_samples->trouble() != StoreTrouble::Locked && m_recorder->trouble() != StoreTrouble::Locked;
}

bool ClusterHistory::isFollowing() const
{
    return m_turn == Turn::Other || (m_turn == Turn::Awaited && m_incidents.trouble() == StoreTrouble::Locked);
}

void ClusterHistory::setTurn(Turn turn)
{
    const bool wasWriter = isWriter();
    const Turn before = std::exchange(m_turn, turn);
    if (turn == Turn::Other ? before != turn : before == Turn::Other || !isWriter()) {
        const auto mode = turn == Turn::Other ? Database::Mode::StandBy : Database::Mode::Write;
        saveProgress();
        if (wasWriter)
            m_incidents.write(m_book->open());
        if (before == Turn::Other)
            m_takingOver = {};
        m_incidents.setMode(mode);
        m_samples->reopen(mode);
        m_recorder->reopen(mode);
    }
    if (turn == Turn::Other && !m_takingOver.isRunning())
        m_takingOver = m_incidents.load([this](IncidentStore::Content &&content) { adopt(std::move(content), true); });
    else if (isFollowing() || before == Turn::Other)
        takeOver();
    if (before != turn)
        Q_EMIT troublesChanged();
}

/// If another copy of the program is writing the incidents, takes over once it has ended and continues from its data.
void ClusterHistory::takeOver()
{
    if (m_takingOver.isRunning())
        return;
    m_takingOver =
        m_incidents.takeOver([this, wasFollowing = isFollowing()](std::optional<IncidentStore::Content> &&content) {
            if (content)
                adopt(*content, wasFollowing);
            else if (wasFollowing || m_incidents.trouble() == StoreTrouble::Locked)
                return;
            m_book->setFollowing(false);
            m_incidents.write(m_book->open());
            if (content)
                m_incidents.writeMaintenance(m_book->maintenance());
        });
}

/// Every copy is told of acknowledgements and maintenance, so the stored ones may be older.
void ClusterHistory::keepOwnEdits(IncidentStore::Content &content, bool wasFollowing)
{
    for (const Incident &own : m_book->open()) {
        const auto stored = std::ranges::find(content.open, own.id, &Incident::id);
        if (stored != content.open.end() && (wasFollowing || (own.acknowledgement && own.key == stored->key)))
            stored->acknowledgement = own.acknowledgement;
    }
    if (!content.isFirst)
        return;
    std::vector<MaintenanceWindow> windows = maintenance();
    std::ranges::copy_if(content.maintenance, std::back_inserter(windows), [this](const MaintenanceWindow &stored) {
        return std::ranges::count(maintenance(), stored.id, &MaintenanceWindow::id) == 0;
    });
    m_book->setMaintenance(std::move(windows));
    Q_EMIT maintenanceChanged();
}

void ClusterHistory::adopt(IncidentStore::Content content, bool wasFollowing)
{
    const auto outline = [](const Incident &each) {
        return std::tie(each.id, each.code, each.severity, each.acknowledgement);
    };
    bool isNews =
        content.nextId != m_book->nextId() || !std::ranges::equal(content.open, m_followed, {}, outline, outline);
    m_followed = content.open;
    if (wasFollowing && m_isWatching) {
        const std::vector<Incident> before = m_book->open();
        m_book->align(content.open, content.nextId);
        isNews = isNews || !std::ranges::equal(before, m_book->open(), {}, &Incident::id, &Incident::id);
    }
    keepOwnEdits(content, wasFollowing);
    // A running watch keeps tracking while another one writes, which may hang or see less.
    if (m_isWatching && m_turn == Turn::Other) {
        if (isNews)
            Q_EMIT incidentsChanged();
    } else if (!wasFollowing || m_isWatching) {
        if (wasFollowing)
            m_book->dropClosed(content.open);
        m_book->restore(std::move(content.open), content.nextId, content.last);
        Q_EMIT incidentsChanged();
    } else if (content.open != m_book->open() || content.nextId > m_book->nextId()) {
        replaceOpen(std::move(content.open), content.nextId);
    }
}

void ClusterHistory::replaceOpen(std::vector<Incident> open, qint64 nextId)
{
    m_book->replace(std::move(open), nextId);
    Q_EMIT incidentsChanged();
}

bool ClusterHistory::canFill() const
{
    constexpr qint64 LongestReturn = 45'000;
    return isWriter() && (std::abs(utc().toMSecsSinceEpoch() - m_resumedAt) > LongestReturn ||
                          std::ranges::none_of(m_book->open(), [](const Incident &each) {
                              return each.wasAllSilent && each.isOngoing();
                          }));
}

Job ClusterHistory::readGaps(const QString &recorder, qint64 to,
                             std::function<void(std::vector<IncidentStore::Gap> &&)> done)
{
    return m_incidents.readGaps(recorder, utc().toMSecsSinceEpoch() - std::min(OldestFetched, m_retention.hour).count(),
                                std::min(to, m_resumedAt), std::move(done));
}

Job ClusterHistory::fill(const QString &recorder, HistoryExcerpt excerpt, std::function<void(bool &&)> done)
{
    Job job = Job::start(this);
    const auto reply = job.replyTo(std::move(done));
    const auto given = std::make_shared<const HistoryExcerpt>(std::move(excerpt));
    const auto then = [reply](const std::function<Job()> &step) {
        return [reply, step](bool isDone) { isDone ? reply.await(step()) : reply.deliver(false); };
    };
    const auto finish = [this, reply](bool isDone) {
        Q_EMIT m_samples->backfilled();
        Q_EMIT incidentsChanged();
        reply.deliver(isDone);
    };
    const auto mark = then([=, this] {
        return m_incidents.markFetched(recorder, {given->partFrom, given->completeUntil()}, given->uptime, finish);
    });
    const auto figures = then([=, this] { return m_samples->fill(given->samples, given->now, mark); });
    fillIncidents(given, reply, then([=, this] { return m_recorder->fill(given->changes, figures); }));
    return job;
}

void ClusterHistory::fillIncidents(const std::shared_ptr<const HistoryExcerpt> &excerpt, const Job::Link &job,
                                   const std::function<void(bool &&)> &done)
{
    const auto merge = [=, this, wereOpen = m_book->open()](std::vector<Incident> &&own) {
        const std::vector<Incident> open = m_book->open();
        if (!isWriter())
            return done(false);
        if (!std::ranges::equal(open, wereOpen, {}, &Incident::id, &Incident::id))
            return fillIncidents(excerpt, job, done); // what was read is out of date
        std::erase_if(own, std::mem_fn(&Incident::isOpen));
        own.insert(own.end(), open.begin(), open.end());
        MergedIncidents merged = mergeIncidents(own, m_book->nextId(), *excerpt);
        job.await(m_incidents.replace(merged.changed, merged.removed, done));
        replaceOpen(std::move(merged.open), merged.nextId);
    };
    qint64 from = excerpt->now;
    for (const Incident &incident : excerpt->incidents)
        from = std::min(from, incident.openedAt.addSecs(-60).toMSecsSinceEpoch());
    job.await(m_incidents.read(from, std::numeric_limits<qint64>::max(), std::numeric_limits<int>::max(), merge));
}

void ClusterHistory::setFetchNote(const QString &note)
{
    if (std::exchange(m_fetchNote, note) != note)
        Q_EMIT troublesChanged();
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
                          {u"evidence"_s, evidenceJson(*incident.evidence)}};
        m_samples->add(HistoryEvent{(isOpened ? incident.openedAt : incident.closedAt).toMSecsSinceEpoch(),
                                    isOpened ? HistoryEvent::Kind::IncidentOpened : HistoryEvent::Kind::IncidentClosed,
                                    incident.targets.size() == 1 ? incident.targets.front() : QString(), facts});
    }
    if (!m_takingOver.isRunning() && !isFollowing()) // while taking over, all incidents are written at the end
        m_incidents.write(std::move(incidents));
    Q_EMIT incidentsChanged();
    for (const IncidentChange &change : changes) {
        if (change.kind == IncidentChange::Kind::Acknowledged)
            Q_EMIT acknowledged(change.incident);
    }
}

void ClusterHistory::acknowledge(qint64 id, const Acknowledgement &acknowledgement)
{
    if (m_turn != Turn::Other || std::ranges::count(m_book->open(), id, &Incident::id) > 0)
        return apply(m_book->acknowledge(id, acknowledgement));
    // Only the writer sees this one. It learns of the edit from whoever listens.
    IncidentTracker writer;
    writer.restore(m_followed, 0);
    apply(writer.acknowledge(id, acknowledgement));
}

void ClusterHistory::setMaintenance(std::vector<MaintenanceWindow> windows)
{
    m_incidents.writeMaintenance(windows);
    m_book->setMaintenance(std::move(windows));
    Q_EMIT maintenanceChanged();
}

bool ClusterHistory::waitsForRoom() const
{
    return m_incidents.trouble() == StoreTrouble::Full || m_samples->trouble() == StoreTrouble::Full ||
           m_recorder->trouble() == StoreTrouble::Full;
}

QStringList ClusterHistory::troubles() const
{
    QStringList lines{m_fetchNote, m_leftBehind};
    const auto add = [&](const auto &store) {
        if (m_turn == Turn::Own || (m_turn == Turn::Awaited && store.trouble() != StoreTrouble::Locked))
            lines << store.detail() << store.note();
    };
    add(m_incidents);
    add(*m_samples);
    add(*m_recorder);
    lines.removeAll(QString());
    return lines;
}

} // namespace rollcall
