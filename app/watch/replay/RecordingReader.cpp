// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/RecordingReader.h"

#include "diagnosis/EventDetector.h"
#include "history/samples/ObservationSamples.h"
#include "watch/replay/ShortReplay.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QMutex>
#include <algorithm>
#include <atomic>
#include <map>
#include <optional>

namespace rollcall {

namespace {

/// A request that has been replaced is abandoned after this time at the latest.
constexpr std::chrono::milliseconds Slice{20};
constexpr std::chrono::milliseconds BetweenWords{100};
/// The initial distance between stored positions. It grows with the length of the recording.
constexpr std::chrono::milliseconds FirstSpacing = std::chrono::minutes(1);
/// A preview replays so much before its moment, and is made only for moments that are further ahead.
constexpr std::chrono::seconds PreviewLeadIn = std::chrono::minutes(10);
/// Checking more than this for damage would keep the window waiting. Damage then shows when reading gets there.
constexpr qint64 LargestChecked = 50'000'000;
/// The most batches of figures that may wait to be stored.
constexpr int MostUnwritten = 8;
constexpr std::size_t LargestBatch = 4000;
/// Additional positions are stored around the current moment, so that small steps back are fast.
constexpr int NearParts = 8;
constexpr std::size_t MostNear = std::size_t{2} * NearParts;

/// The memory for a position grows with the number of targets.
std::size_t mostPlaces(std::size_t targets)
{
    return std::clamp<std::size_t>(8000 / std::max<std::size_t>(targets, 1), 32, 384);
}

struct Wish
{
    QDateTime utc;
    TargetId target;
    bool wantsPreview = false;
    bool wasPreviewed = false;
};

using Places = std::map<QDateTime, Replay::PlacePtr>;

const Places::value_type *latestUpTo(const Places &places, const QDateTime &utc)
{
    const auto after = places.upper_bound(utc);
    return after == places.begin() ? nullptr : &*std::prev(after);
}

} // namespace

struct RecordingReader::Wishes
{
    QMutex mutex;
    std::optional<Wish> newest;
    std::atomic<bool> isOver = false; ///< the reader is being destroyed

    std::optional<Wish> take()
    {
        const QMutexLocker lock(&mutex);
        return std::exchange(newest, std::nullopt);
    }
    bool hasNews()
    {
        const QMutexLocker lock(&mutex);
        return isOver || newest;
    }
};

/// Lives on the reader's thread. Uses two replays of the same file: one reads ahead, the other one seeks.
class RecordingReader::Worker
{
public:
    Worker(RecordingReader &owner, QString path, std::shared_ptr<Wishes> wishes)
        : m_owner(&owner),
          m_link(owner.m_thread.owner()),
          m_post(owner.m_thread.poster()),
          m_path(std::move(path)),
          m_wishes(std::move(wishes)),
          m_preview(m_path, PreviewLeadIn, [this] { return m_wishes->hasNews(); })
    {}

    Result<RecordingOutline> open()
    {
        if (m_wishes->isOver)
            return nobody();
        auto through = Replay::open(
            m_path, [wishes = m_wishes] { return wishes->isOver.load(); }, QFileInfo(m_path).size() <= LargestChecked);
        if (!through)
            return through.error();
        if (m_wishes->isOver)
            return nobody();
        auto looking = through.value()->another();
        if (!looking)
            return looking.error();
        m_through = std::move(through).value();
        m_looking = std::move(looking).value();
        RecordingOutline outline{m_through->begin(), m_through->end(), {}, {}, {}};
        auto changes = m_through->changes();
        if (!changes)
            return changes.error();
        outline.changes = std::move(changes).value();
        auto gaps = m_through->gaps(ShortestGap);
        if (!gaps)
            return gaps.error();
        outline.gaps = std::move(gaps).value();
        m_through->setListener([this](const Observation &observation, const QString &target, const QDateTime &utc) {
            std::vector<Sample> samples = figuresOf(observation, target, utc.toMSecsSinceEpoch());
            std::ranges::move(samples, std::back_inserter(m_samples));
        });
        const Result<bool> first = m_through->next();
        if (!first)
            return first.error();
        m_most = mostPlaces(m_through->state()->targets.size());
        keepPlace();
        // The very first state says no more than that nothing is known yet.
        while (m_through->state()->isFirstSweep) {
            const Result<bool> went = m_through->next(outline.begin.addMSecs(Milliseconds(ShortestGap).count()));
            if (!went || !went.value())
                break;
        }
        outline.first = m_through->state();
        m_end = m_through->end();
        goOn();
        return outline;
    }

    /// Runs one slice of work: a request first, then reading ahead.
    void work()
    {
        m_isDue = false;
        if (!m_through || m_wishes->isOver)
            return;
        if (std::optional<Wish> wish = m_wishes->take()) {
            m_wish = std::move(wish);
            m_wish->utc = std::clamp(m_wish->utc, m_through->begin(), m_end);
            m_isLookingSet = false;
        }
        const QDeadlineTimer deadline(Slice);
        if (m_wish && std::exchange(m_wish->wantsPreview, false))
            preview();
        if (isUrgent() || (m_wish && !mustWait()))
            look(deadline);
        else if (!mustWait())
            readOn(deadline, m_end);
        tellFigures();
        if (isUrgent() || ((m_wish || !m_isAllRead) && !mustWait()))
            goOn();
    }

    void figuresWritten()
    {
        --m_unwritten;
        goOn();
    }

    void goOn()
    {
        if (!std::exchange(m_isDue, true))
            m_post([this] { work(); });
    }

private:
    /// An error that nobody receives.
    static Error nobody() { return {QStringLiteral("recording.cancelled"), QStringLiteral("it was closed")}; }
    /// Whether reading ahead has to wait for figures to be stored. Seeking never waits for that.
    bool mustWait() const { return m_unwritten >= MostUnwritten; }
    /// Whether somebody waits for a moment with nothing to look at.
    bool isUrgent() const { return m_wish && !m_wish->wasPreviewed; }

    void preview()
    {
        if (m_isAllRead || m_through->state()->utc.secsTo(m_wish->utc) <= PreviewLeadIn.count())
            return;
        Result<RecordedMoment> read = m_preview.read(m_wish->utc, m_wish->target);
        if (!read || !read.value().state)
            return;
        m_wish->wasPreviewed = true;
        m_link.post([owner = m_owner, moment = std::move(read).value()] { Q_EMIT owner->previewed(moment); });
    }

    void tellFigures()
    {
        const bool isEnough = m_samples.size() >= LargestBatch || m_isAllRead;
        if (!isEnough || (m_samples.empty() && m_events.empty()))
            return;
        ++m_unwritten;
        m_link.post([owner = m_owner, samples = std::exchange(m_samples, {}), events = std::exchange(m_events, {}),
                     utc = m_through->state()->utc] { Q_EMIT owner->figures(samples, events, utc); });
    }

    /// Reads ahead until `last`, the deadline or a full batch of figures. Returns true if every moment up to `last` has
    /// been read.
    bool readOn(const QDeadlineTimer &deadline, const QDateTime &last)
    {
        QDateTime before = m_through->state()->utc;
        const auto take = [&] {
            const ClusterStatePtr state = m_through->state();
            std::ranges::move(activityFigures(*state, std::exchange(before, state->utc)),
                              std::back_inserter(m_samples));
            std::ranges::move(m_finder.take(*state), std::back_inserter(m_events));
            if (m_places.empty() || m_places.rbegin()->first.msecsTo(state->utc) >= m_spacing.count())
                keepPlace();
            return state->utc >= last || (!deadline.hasExpired() && m_samples.size() < LargestBatch);
        };
        if (!m_isAllRead) {
            const Result<bool> went = m_through->next(last, take);
            if (!went) {
                breakOff(went.error().message);
                return true;
            }
            if (went.value()) {
                tellProgress(false);
                return false;
            }
            m_isAllRead = last >= m_end;
        }
        tellProgress(m_isAllRead);
        return true;
    }

    void keepPlace()
    {
        m_places.insert_or_assign(m_through->state()->utc, m_through->place());
        if (m_places.size() <= m_most)
            return;
        // Remove every other position.
        m_spacing *= 2;
        for (auto place = std::next(m_places.begin()); place != m_places.end();) {
            place = m_places.erase(place);
            if (place != m_places.end())
                ++place;
        }
    }

    void breakOff(const QString &message)
    {
        m_isAllRead = true;
        m_end = m_through->state()->utc;
        m_link.post([owner = m_owner, after = m_end, message] { Q_EMIT owner->broken(after, message); });
    }

    void tellProgress(bool isSure)
    {
        if (!isSure && !m_nextWord.hasExpired())
            return;
        m_nextWord.setRemainingTime(BetweenWords);
        const QDateTime utc = m_isAllRead ? m_end : m_through->state()->utc;
        m_link.post([owner = m_owner, utc] { Q_EMIT owner->readTo(utc); });
    }

    /// Continues towards the requested moment until it is reached or the deadline has passed.
    void look(const QDeadlineTimer &deadline)
    {
        if (!m_isAllRead && m_wish->utc > m_through->state()->utc && !readOn(deadline, m_wish->utc))
            return;
        m_wish->utc = std::min(m_wish->utc, m_end); // the recording may have turned out shorter
        if (!std::exchange(m_isLookingSet, true))
            setOut();
        const Result<bool> went = m_looking->next(m_wish->utc, [&] {
            keepNear();
            return !deadline.hasExpired();
        });
        if (!went || !went.value())
            arrive();
    }

    /// Jumps to the best position to start from.
    void setOut()
    {
        const ClusterStatePtr at = m_looking->state();
        const bool isBefore = at && at->utc <= m_wish->utc;
        const Places::value_type *best = latestUpTo(m_places, m_wish->utc);
        if (const auto *close = latestUpTo(m_near, m_wish->utc); close && (!best || close->first > best->first))
            best = close;
        // The position of the replay that reads ahead may be the closest one.
        Replay::PlacePtr here;
        if (const QDateTime read = m_through->state()->utc;
            read <= m_wish->utc && (!best || best->first < read) && (!isBefore || at->utc < read))
            here = m_through->place();
        if (!here && best && (!isBefore || at->utc < best->first))
            here = best->second;
        if (here)
            m_looking->goTo(*here);
    }

    void keepNear()
    {
        const QDateTime utc = m_looking->state()->utc;
        const auto spacing = m_spacing.count() / NearParts;
        const auto *before = latestUpTo(m_near, utc);
        if (before && before->first.msecsTo(utc) < spacing)
            return;
        m_near.insert_or_assign(utc, m_looking->place());
        if (m_near.size() <= MostNear)
            return;
        const bool isFirstFarther = m_near.begin()->first.msecsTo(utc) > utc.msecsTo(m_near.rbegin()->first);
        m_near.erase(isFirstFarther ? m_near.begin() : std::prev(m_near.end()));
    }

    void arrive()
    {
        RecordedMoment moment{m_wish->utc, m_looking->state(), m_wish->target, {}};
        m_wish.reset();
        if (!moment.state)
            return;
        if (moment.target.isValid()) {
            auto answers = m_looking->lastAnswers(moment.target);
            if (answers)
                moment.answers = std::move(answers).value();
        }
        m_link.post([owner = m_owner, moment = std::move(moment)] { Q_EMIT owner->arrived(moment); });
    }

    RecordingReader *m_owner; ///< only for calls through m_link
    Job::Link m_link;
    StoreThread::Post m_post;
    QString m_path;
    std::shared_ptr<Wishes> m_wishes;
    ShortReplay m_preview;
    std::unique_ptr<Replay> m_through;
    std::unique_ptr<Replay> m_looking;
    std::size_t m_most = 1;
    std::chrono::milliseconds m_spacing = FirstSpacing;
    Places m_places; ///< along everything read so far
    Places m_near;   ///< around the last requested moment
    QDateTime m_end;
    std::optional<Wish> m_wish; ///< the current request
    bool m_isLookingSet = false;
    bool m_isAllRead = false;
    bool m_isDue = false;
    QDeadlineTimer m_nextWord{0};
    EventDetector m_finder;
    std::vector<Sample> m_samples; ///< read since the last figures()
    std::vector<HistoryEvent> m_events;
    int m_unwritten = 0; ///< number of batches
};

RecordingReader::RecordingReader(QString path, QObject *parent)
    : QObject(parent),
      m_wishes(std::make_shared<Wishes>()),
      m_worker(m_thread.make<Worker>(*this, std::move(path), m_wishes))
{}

RecordingReader::~RecordingReader()
{
    // The thread ends after its current slice. If it is still opening the file, that takes at most one pass through it.
    m_wishes->isOver = true;
}

Job RecordingReader::open(std::function<void(Result<RecordingOutline> &&)> done)
{
    return m_thread.ask<Result<RecordingOutline>>([worker = m_worker] { return worker->open(); }, std::move(done));
}

void RecordingReader::figuresWritten()
{
    m_thread.post([worker = m_worker] { worker->figuresWritten(); });
}

void RecordingReader::seek(const QDateTime &utc, TargetId target, bool wantsPreview)
{
    bool isAsked = false;
    {
        const QMutexLocker lock(&m_wishes->mutex);
        isAsked = m_wishes->newest.has_value();
        m_wishes->newest = Wish{utc.toUTC(), target, wantsPreview};
    }
    if (!isAsked)
        m_thread.post([worker = m_worker] { worker->goOn(); });
}

} // namespace rollcall
