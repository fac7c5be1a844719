// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/RecordedCluster.h"

#include "health/wording/Wording.h"
#include "history/samples/SampleStore.h"
#include "platform/BackgroundTask.h"
#include "report/IncidentSource.h"
#include "ui/models/Words.h"
#include "watch/replay/StoredBoard.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr ClusterKey TheOne{0};
/// Until then the previous state stays, so that stepping and dragging do not flicker.
constexpr Milliseconds LongestStale{300};

} // namespace

RecordedCluster::RecordedCluster(const QString &path, Clock &clock, QObject *parent)
    : Timeline(clock, parent),
      m_time(clock),
      m_patience(clock.makeTimer([this] {
          if (!m_isOpen || m_shown == m_moment)
              return;
          goBlank();
          Q_EMIT changed(TheOne);
      })),
      m_path(path),
      m_reader(std::make_unique<RecordingReader>(path)),
      m_samples(
          std::make_unique<SampleStore>(SampleStore::Options{.path = m_folder.filePath(QStringLiteral("samples"))}))
{
    connect(m_reader.get(), &RecordingReader::figures, this,
            [this](const std::vector<Sample> &samples, const std::vector<HistoryEvent> &events, const QDateTime &utc) {
                m_samples->add(samples);
                for (const HistoryEvent &event : events)
                    m_samples->add(event);
                m_samples->flush(utc.toMSecsSinceEpoch());
                // This answer arrives once the samples are written, or could not be.
                m_samples->read({}, [this](SeriesAnswer &&) { m_reader->figuresWritten(); }).keepIn(this);
            });
    connect(m_reader.get(), &RecordingReader::previewed, this,
            [this](const RecordedMoment &moment) { arrive(moment, true); });
    connect(m_reader.get(), &RecordingReader::arrived, this,
            [this](const RecordedMoment &moment) { arrive(moment, false); });
    connect(m_reader.get(), &RecordingReader::readTo, this, [this](const QDateTime &utc) {
        m_readTo = utc;
        Q_EMIT readOn();
    });
    connect(m_reader.get(), &RecordingReader::broken, this, [this](const QDateTime &after, const QString &message) {
        m_end = after;
        m_fault = message;
        if (m_moment > m_end)
            setMoment(m_end);
        Q_EMIT readOn();
        Q_EMIT changed(TheOne);
    });
}

RecordedCluster::~RecordedCluster() = default;

Job RecordedCluster::load(std::function<void(const Result<void> &)> done)
{
    return m_reader->open([this, done = std::move(done)](auto &&outline) {
        if (!outline) {
            done(outline.error());
            return;
        }
        m_outline = std::forward<decltype(outline)>(outline).value();
        m_state = m_outline.first;
        m_shown = m_readTo = m_state->utc;
        m_moment = m_end = m_outline.end;
        if (m_shown != m_moment) {
            ask();
            goBlank();
        }
        m_isOpen = true;
        Q_EMIT opened(TheOne);
        done(Result<void>());
    });
}

Job RecordedCluster::readIncidents(std::function<void(std::shared_ptr<const IncidentSource> &&)> done)
{
    Job job = Job::start(this);
    const auto reply = job.replyTo(std::move(done));
    if (m_incidents) {
        reply.send(m_incidents);
        return job;
    }
    m_awaitingIncidents.push_back(reply);
    if (m_findingIncidents.isRunning())
        return job;
    m_findingIncidents = Job::start(this);
    runInBackground<Result<IncidentSource>>(
        this,
        [path = m_path, link = m_findingIncidents.link()] {
            return IncidentSource::ofRecording(path, true, [link] { return link.isOver(); });
        },
        [this](Result<IncidentSource> &&read) {
            m_findingIncidents = {};
            m_incidents = std::make_shared<const IncidentSource>(read ? std::move(read).value() : IncidentSource());
            for (const auto &each : std::exchange(m_awaitingIncidents, {}))
                each.send(m_incidents);
        });
    return job;
}

QString RecordedCluster::name() const
{
    return Wording::plain(m_state->file->name, 60);
}

void RecordedCluster::seek()
{
    ask();
    // Playback waits for each moment, so its state is never far behind.
    if (!isPlaying() && !m_patience->isActive())
        m_patience->startAt(m_time.now() + LongestStale);
}

void RecordedCluster::goBlank()
{
    m_state = storedboard::unknown(*m_state, m_moment);
    m_shown = {};
    m_isPreview = false;
    m_answers.clear();
    m_answersOf = {};
}

void RecordedCluster::ask() const
{
    m_isPending = true;
    m_reader->seek(m_moment, m_target, true);
}

void RecordedCluster::arrive(const RecordedMoment &moment, bool isPreview)
{
    m_isPreview = isPreview;
    m_shown = moment.utc;
    m_state = moment.state;
    m_answersOf = moment.target;
    m_answers = moment.answers;
    m_patience->stop();
    if (m_shown != m_moment)
        m_patience->startAt(m_time.now() + LongestStale);
    m_isPending = isPreview || m_shown != m_moment || m_answersOf != m_target;
    Q_EMIT changed(TheOne);
    Q_EMIT shown();
}

std::vector<ClusterKey> RecordedCluster::keys() const
{
    return m_isOpen ? std::vector<ClusterKey>{TheOne} : std::vector<ClusterKey>{};
}

QString RecordedCluster::notice(ClusterKey) const
{
    if (isBlank())
        return tr("Recording of %1, not live. The moment chosen below is still being read.").arg(name());
    QString notice =
        isOneMoment()
            ? tr("Recording of %1, not live. It holds only one moment: %2.").arg(name(), words::fullMoment(m_shown))
            : tr("Recording of %1, not live. You see the board as it was at the moment chosen below.").arg(name());
    for (const RecordingGap &gap : m_outline.gaps) {
        if (m_shown > gap.begin && m_shown < gap.end)
            notice += u' ' + tr("Nothing was recorded from %1 to %2.")
                                 .arg(words::moment(gap.begin, m_shown.toLocalTime().date()),
                                      words::moment(gap.end, m_shown.toLocalTime().date()));
    }
    if (endsEarly())
        notice += u' ' + tr("The bundle was made later, at %1. The Bundle page shows what was wrong then.")
                             .arg(words::fullMoment(m_bundledAt));
    if (m_isPreview)
        notice += u' ' + tr("Until it has been read up to here, older findings such as leaks may be missing.");
    if (!m_fault.isEmpty())
        notice += u'\n' + tr("It can only be read up to %1: %2").arg(words::moment(m_end), m_fault);
    return notice;
}

QString RecordedCluster::caption() const
{
    return m_isOpen ? tr("Recording of %1, not live").arg(name()) : QString();
}

QString RecordedCluster::whyNotAsked(ClusterKey) const
{
    return tr("This is a recording: no node can be probed.");
}

std::vector<ShownAnswer> RecordedCluster::lastAnswers(ClusterKey, TargetId target) const
{
    if (target == m_answersOf)
        return m_answers;
    if (target != m_target) {
        m_target = target;
        ask();
    }
    return {};
}

Result<ClusterKey> RecordedCluster::open(const QString &)
{
    return Error{QStringLiteral("unsupported"),
                 tr("This window shows a recording. Open clusters in the other window.")};
}

void RecordedCluster::close(ClusterKey key)
{
    setPlaying(false);
    m_isOpen = false;
    Q_EMIT closed(key);
}

QString RecordedCluster::historyTrouble(ClusterKey) const
{
    return m_samples->detail();
}

SeriesSource *RecordedCluster::series(ClusterKey) const
{
    return m_samples.get();
}

TimePoint RecordedCluster::now() const
{
    return m_state ? m_state->at + std::chrono::milliseconds(m_state->utc.msecsTo(m_shown)) : TimePoint();
}

} // namespace rollcall
