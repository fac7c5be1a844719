// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/Replay.h"

#include "base/Utc.h"
#include "health/findings/StateBuilder.h"
#include "health/model/PlannedWorkJson.h"
#include "history/CborMap.h"
#include "history/recording/AnswerCodec.h"
#include "history/recording/PackedContent.h"
#include "history/recording/RecordingFile.h"
#include "history/recording/RecordingQueries.h"
#include "history/samples/BaselineCodec.h"
#include "products/Product.h"
#include "watch/FormerProbes.h"
#include "watch/RecentAnswers.h"
#include "watch/SnapshotBuilder.h"
#include "watch/replay/ReplayedProbes.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>
#include <limits>
#include <map>
#include <optional>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Columns of the query for entries.
enum Column {
    IdColumn,
    SessionColumn,
    UtcColumn,
    KindColumn,
    ContentColumn,
    BodyColumn,
    CertificateColumn,
    AtColumn,
    FlagsColumn,
    BaseColumn,
    TargetColumn
};

using recording::damaged;

/// How many moments are read with one statement. Starting one takes longer than reading a moment.
constexpr int MomentsAtOnce = 256;

Error cancelled()
{
    return {u"recording.cancelled"_s, u"reading the recording was cancelled"_s};
}

} // namespace

struct Replay::Place
{
    struct Target
    {
        const Product *product = nullptr;
        TargetSettings settings;
        std::vector<ProbeSpecPtr> specs;          ///< created with placeholder secrets, which are then removed
        std::map<QString, ProbeInfoPtr> observed; ///< for observations without an answer, by probe id
        /// Row ids of the last answers up to `state`, by probe id. Their bodies are only read on request.
        std::map<QString, qint64> answers;
        std::map<QString, qint64> later; ///< the same for answers read since then
    };

    qint64 taken = 0; ///< id of the last `entry` row that was processed
    qint64 session = 0;
    std::shared_ptr<const ClusterFile> file;
    QDateTime startedAt;
    std::unique_ptr<SnapshotBuilder> keeper;
    std::vector<Target> targets;
    bool isFresh = true; ///< no state yet in this session
    ClusterStatePtr state;

    Place() = default;
    Place(Place &&) = default;
    Place &operator=(Place &&) = default;
    Place(const Place &other)
        : taken(other.taken),
          session(other.session),
          file(other.file),
          startedAt(other.startedAt),
          keeper(other.keeper ? std::make_unique<SnapshotBuilder>(*other.keeper) : nullptr),
          targets(other.targets),
          isFresh(other.isFresh),
          state(other.state)
    {}
    ~Place() = default;
};

struct Replay::Private : Replay::Place, recording::Extent
{
    QString path;
    std::function<bool()> stop;
    std::unique_ptr<Database> database;
    std::unique_ptr<PackedRows> packed;
    std::optional<QSqlQuery> following; ///< of advance(); preparing it takes longer than reading a moment
    Listener listener;

    Error unreadable() const { return stop && stop() ? cancelled() : damaged(path); }
    QSqlQuery query() const { return QSqlQuery(database->connection()); }

    QString columns() const
    {
        return u"SELECT id, session, utc, kind, content, body, certificate, at, flags, %1, target FROM entry "_s.arg(
            packed->hasBases() ? u"base"_s : u"NULL"_s);
    }

    /// Those of the session's first snapshot from that entry on.
    int flagsOf(qint64 id, qint64 entry) const
    {
        QSqlQuery find = query();
        const bool isFound =
            find.exec(
                u"SELECT session, flags FROM entry WHERE id >= %1 AND +kind = 1 ORDER BY id LIMIT 1"_s.arg(entry)) &&
            find.next() && find.value(0).toLongLong() == id;
        return isFound ? find.value(1).toInt() : 0;
    }

    Result<void> beginSession(qint64 id, qint64 entry)
    {
        QSqlQuery find = query();
        find.prepare(u"SELECT utc, retries, file FROM session WHERE id = ?"_s);
        find.addBindValue(id);
        if (!find.exec() || !find.next())
            return damaged(path, u"a cluster file is missing"_s);
        const std::optional<QByteArray> text =
            packedcontent::unpacked(find.value(2).toByteArray(), {}, packedcontent::LargestText);
        if (!text)
            return damaged(path, u"a cluster file cannot be unpacked"_s);
        Result<ClusterFile> parsed = ClusterFile::parse(*text, u"recorded cluster file"_s);
        if (!parsed)
            return damaged(path, u"a cluster file cannot be read"_s);
        const bool retries = find.value(1).toBool();
        const int flags = flagsOf(id, entry);
        const bool isRound = (flags & WasOneRound) != 0;
        const bool wasReread = isRound && (flags & WasNotRetried) == 0;
        const auto newFile = std::make_shared<const ClusterFile>(std::move(parsed).value());
        const bool goesOn = session != 0 && find.value(0).toLongLong() == startedAt.toMSecsSinceEpoch();
        auto newKeeper = std::make_unique<SnapshotBuilder>(newFile, Evaluator::Options{.attempts = retries ? 2 : 1,
                                                                                       .confirmViews = retries,
                                                                                       .isOneRound = isRound,
                                                                                       .areViewsFinal = wasReread});
        std::vector<Target> newTargets(static_cast<std::size_t>(newFile->targetCount()));
        std::vector<TargetId> origins;
        for (TargetId each{0}; Target & target : newTargets) {
            target.settings = newFile->settings(each);
            target.product = productNamed(target.settings.product);
            if (target.product)
                target.specs = replayedProbes(*target.product, *newFile, each);
            const auto same = std::ranges::find_if(targets, [&is = target.settings](const Target &old) {
                const TargetSettings &was = old.settings;
                return was.isProxy == is.isProxy && was.name == is.name && was.url == is.url &&
                       was.product == is.product;
            });
            origins.push_back(same == targets.end() ? TargetId() : TargetId{static_cast<int>(same - targets.begin())});
            ++each.value;
        }
        if (goesOn) {
            newKeeper->adopt(*keeper, origins);
            for (std::size_t i = 0; i < newTargets.size(); ++i) {
                if (!origins[i].isValid())
                    continue;
                Target &old = targets[origins[i].index()];
                const FormerProbes before(old.specs, newTargets[i].specs, newFile->canary.has_value());
                newKeeper->evaluator().endProbes(TargetId{static_cast<int>(i)},
                                                 [&before](const QString &probe) { return before.isEnded(probe); });
                newTargets[i].answers = std::move(old.answers);
                newTargets[i].later = std::move(old.later);
            }
        }
        keeper = std::move(newKeeper);
        targets = std::move(newTargets);
        file = newFile;
        session = id;
        isFresh = true;
        startedAt = QDateTime::fromMSecsSinceEpoch(find.value(0).toLongLong(), Utc);
        return {};
    }

    /// Invalid if the session has none of that name.
    TargetId idOf(const QString &name) const
    {
        const auto found = std::ranges::find(targets, name, [](const Target &each) { return each.settings.name; });
        return found == targets.end() ? TargetId() : TargetId{static_cast<int>(found - targets.begin())};
    }

    Result<QByteArray> contentOf(const QSqlQuery &row) const
    {
        return packed->content(row.value(ContentColumn).toByteArray(), row.value(BaseColumn));
    }

    /// The answer as recorded, but without its probe.
    Result<RecordedAnswer> answerOf(const QSqlQuery &row) const
    {
        const Result<QByteArray> bytes = contentOf(row);
        Result<RecordedAnswer> read = bytes ? answerFromBytes(bytes.value(), RecordingEpoch) : bytes.error();
        if (!read)
            return damaged(path, u"an answer cannot be read"_s);
        RecordedAnswer recorded = std::move(read).value();
        if (const QVariant id = row.value(BodyColumn); !id.isNull()) {
            Result<QByteArray> body = packed->body(id.toLongLong());
            if (!body)
                return damaged(path, body.error().message);
            bodyOf(recorded.answer.result) = std::move(body).value();
        }
        if (const QVariant id = row.value(CertificateColumn); !id.isNull()) {
            const Result<QByteArray> stored = packed->body(id.toLongLong());
            Result<PeerCertificate> made = stored ? certificateFromBytes(stored.value()) : stored.error();
            if (!made)
                return damaged(path, stored ? u"a certificate cannot be read"_s : stored.error().message);
            setCertificate(recorded.answer.result, std::make_shared<const PeerCertificate>(std::move(made).value()));
        }
        return recorded;
    }

    Result<void> take(const QSqlQuery &row)
    {
        Result<RecordedAnswer> read = answerOf(row);
        if (!read)
            return read.error();
        RecordedAnswer recorded = std::move(read).value();
        for (Target &target : targets) {
            if (target.settings.name != recorded.target || !target.product)
                continue;
            const ProbeSpecPtr spec = probeThatAsked(target.specs, recorded);
            if (!spec || recorded.answer.alternative > spec->fallbacks.size())
                return {}; // recorded by another version with a probe that this one does not have
            const QDateTime utc = recorded.answer.utc;
            Observation observation = target.product->read({std::move(recorded.answer), spec});
            if (recorded.gossip) {
                std::erase_if(observation.facts,
                              [](const Fact &fact) { return std::holds_alternative<GossipFact>(fact); });
                observation.facts.emplace_back(*recorded.gossip);
                observation.isPointless = recorded.isPointless;
            }
            target.later[spec->id] = row.value(IdColumn).toLongLong();
            if (listener)
                listener(observation, target.settings.seriesName(), utc);
            keeper->observe(observation);
            break;
        }
        return {};
    }

    Result<void> takeObservation(const QSqlQuery &row)
    {
        const Result<QByteArray> bytes = contentOf(row);
        Result<RecordedObservation> read = bytes ? observationFromBytes(bytes.value(), RecordingEpoch) : bytes.error();
        if (!read)
            return damaged(path, u"an observation cannot be read"_s);
        RecordedObservation recorded = std::move(read).value();
        const TargetId id = idOf(recorded.target);
        if (!id.isValid())
            return {};
        Target &target = targets[id.index()];
        ProbeInfoPtr &probe = target.observed[recorded.probe];
        if (!probe) {
            probe = std::make_shared<const ProbeInfo>(ProbeInfo{.id = recorded.probe,
                                                                .target = id,
                                                                .endpoint = recorded.endpoint,
                                                                .interval = recorded.interval,
                                                                .timeout = target.settings.timeout});
        }
        recorded.observation.spec = probe;
        if (recorded.hasOnlyLogErrors) {
            auto &told = std::get<LogSurveyFact>(recorded.observation.facts.back());
            const QJsonObject errors = std::exchange(told, keeper->facts()[id.index()]->logSurvey.orEmpty()).errors;
            told.errors = errors.isEmpty() ? told.errors : errors;
        }
        if (listener)
            listener(recorded.observation, target.settings.seriesName(), recorded.observation.outcome.utc);
        keeper->observe(recorded.observation);
        return {};
    }

    Result<void> takePast(const QSqlQuery &row)
    {
        const Result<QByteArray> bytes = contentOf(row);
        Result<GoroutineTracker::Memory> read = bytes ? pastFromBytes(bytes.value(), RecordingEpoch) : bytes.error();
        if (!read)
            return damaged(path, u"a past of the goroutines cannot be read"_s);
        if (const TargetId id = idOf(row.value(TargetColumn).toString()); id.isValid())
            keeper->evaluator().takeGoroutines(id, std::move(read).value());
        return {};
    }

    /// The planned work of a snapshot.
    Result<void> takeWork(const QSqlQuery &row)
    {
        const QByteArray stored = row.value(ContentColumn).toByteArray();
        const Result<QByteArray> bytes = stored.isEmpty() ? stored : packed->content(stored, row.value(BaseColumn));
        if (!bytes)
            return damaged(path, u"planned work cannot be read"_s);
        keeper->evaluator().expect(stored.isEmpty() ? PlannedWork()
                                                    : plannedWorkFrom(QJsonDocument::fromJson(bytes.value()).object()));
        return {};
    }

    Result<void> takeEntry(RecordedKind kind, const QSqlQuery &row)
    {
        switch (kind) {
        case RecordedKind::Answer:
            return take(row);
        case RecordedKind::Observation:
            return takeObservation(row);
        case RecordedKind::Past:
            return takePast(row);
        case RecordedKind::Snapshot:
            return takeWork(row);
        }
        return damaged(path, u"an entry is of a kind that is not known"_s);
    }

    ClusterStatePtr run(qint64 utc, TimePoint at, int flags)
    {
        for (Target &target : targets) {
            for (const auto &[probe, id] : target.later)
                target.answers[probe] = id;
            target.later.clear();
        }
        const ClusterMoment moment{.file = file,
                                   .isPaused = (flags & WasPaused) != 0,
                                   .isFirstSweep = (flags & WasFirstSweep) != 0,
                                   .plannedWork = keeper->evaluator().plannedWork(),
                                   .at = at,
                                   .startedAt = startedAt,
                                   .utc = QDateTime::fromMSecsSinceEpoch(utc, Utc)};
        ClusterStatePtr made = keeper->snapshot({moment, std::exchange(isFresh, false)});
        keeper->evaluator().takeRechecks();
        return made;
    }

    /// Processes entries up to and including the next moment, unless that is after `last`; again while `goesOn`.
    /// All statements are closed now and then, and before returning; an open one would keep the program that is still
    /// recording from ever truncating its log.
    Result<bool> advance(qint64 last, const QString &condition = {}, const std::function<bool()> &goesOn = {})
    {
        const QString statement = columns() + u"WHERE id > ? %1 ORDER BY id"_s.arg(condition);
        if (!following || following->lastQuery() != statement) {
            following.emplace(database->connection()).setForwardOnly(true);
            if (!following->prepare(statement))
                return damaged(path, std::exchange(following, std::nullopt)->lastError().databaseText());
        }
        QSqlQuery &entries = *following;
        const auto finish = qScopeGuard([&entries] { entries.finish(); });
        const auto start = [&] {
            entries.finish();
            entries.bindValue(0, taken);
            return entries.exec();
        };
        if (!start())
            return unreadable();
        for (qint64 moments = 0; entries.next();) {
            if ((stop && stop()) || entries.value(IdColumn).toLongLong() <= taken)
                return unreadable();
            const qint64 utc = entries.value(UtcColumn).toLongLong();
            const qint64 monotonic = entries.value(AtColumn).toLongLong();
            if (utc < 0 || utc > LatestUtc || monotonic < -LongestSpan || monotonic > LongestSpan)
                return damaged(path, u"a time in it cannot be"_s);
            const auto kind = static_cast<RecordedKind>(entries.value(KindColumn).toInt());
            if (utc > last && kind == RecordedKind::Snapshot)
                return false;
            if (const qint64 id = entries.value(SessionColumn).toLongLong(); id != session) {
                const Result<void> begun = beginSession(id, entries.value(IdColumn).toLongLong());
                if (!begun)
                    return begun.error();
            }
            taken = entries.value(IdColumn).toLongLong();
            if (const Result<void> done = takeEntry(kind, entries); !done)
                return done.error();
            if (kind == RecordedKind::Snapshot) {
                const TimePoint at = pointAt(monotonic, RecordingEpoch);
                const int flags = entries.value(FlagsColumn).toInt();
                ClusterStatePtr next = run(utc, at, flags); // also a lead-in decides what people are told later
                if ((flags & LeadsIn) != 0)
                    continue;
                state = std::move(next);
                if (!goesOn || !goesOn())
                    return true;
                if (++moments % MomentsAtOnce == 0 && !start())
                    return unreadable();
            }
        }
        if (entries.lastError().isValid() || isDamaged)
            return unreadable();
        return false;
    }
};

Replay::Replay() : d(std::make_unique<Private>()) {}
Replay::~Replay() = default;

Result<std::unique_ptr<Replay>> Replay::open(const QString &path, std::function<bool()> stop, bool findsDamage)
{
    auto replay = openFile(path, std::move(stop));
    if (!replay)
        return replay;
    Private &d = *replay.value()->d;
    const Result<recording::Extent> extent = recording::extent(*d.database, path, findsDamage);
    if (!extent)
        return extent.error();
    static_cast<recording::Extent &>(d) = extent.value();
    return replay;
}

Result<std::unique_ptr<Replay>> Replay::openFrom(const QString &path, const QDateTime &utc, std::function<bool()> stop)
{
    auto replay = openFile(path, std::move(stop));
    if (!replay)
        return replay;
    Private &d = *replay.value()->d;
    const qint64 from = utc.toMSecsSinceEpoch();
    const Result<bool> primed = d.advance(
        from,
        u"AND id IN (SELECT max(id) FROM entry WHERE kind <> 1 AND utc >= %1 - 3600000 AND utc < %1 GROUP BY target, probe)"_s
            .arg(from));
    if (!primed)
        return primed.error();
    QSqlQuery query = d.query();
    if (!query.exec(u"SELECT id FROM entry WHERE utc >= %1 ORDER BY utc LIMIT 1"_s.arg(from)) || !query.next())
        return Error{u"recording.empty"_s, u"%1: the recording holds nothing from that time"_s.arg(path)};
    d.taken = query.value(0).toLongLong() - 1;
    return replay;
}

Result<std::unique_ptr<Replay>> Replay::another() const
{
    auto replay = openFile(d->path, d->stop);
    if (replay)
        static_cast<recording::Extent &>(*replay.value()->d) = *d;
    return replay;
}

Result<std::unique_ptr<Replay>> Replay::openFile(const QString &path, std::function<bool()> stop)
{
    if (const QFileInfo file(path); file.isFile() && file.size() == 0)
        return Error{u"recording.unreadable"_s, u"not a recording that can be read: %1 is empty"_s.arg(path)};
    auto opened = Database::open(path, recordingSchema(), Database::Mode::Salvage, stop);
    if (!opened)
        return Error{u"recording.unreadable"_s, u"not a recording that can be read: "_s + opened.error().message};
    std::unique_ptr<Replay> replay(new Replay);
    Private &d = *replay->d;
    d.path = path;
    d.stop = std::move(stop);
    d.database = std::move(opened).value();
    QSqlQuery query = d.query();
    const bool hasBases = query.exec(u"SELECT 1 FROM pragma_table_info('body') WHERE name = 'base'"_s) && query.next();
    d.packed = std::make_unique<PackedRows>(d.database->connection(), hasBases);
    return replay;
}

void Replay::setListener(Listener listener)
{
    d->listener = std::move(listener);
}

QDateTime Replay::begin() const
{
    return d->begin;
}

QDateTime Replay::end() const
{
    return d->end;
}

Result<bool> Replay::next(const std::function<bool()> &goesOn)
{
    return d->advance(std::numeric_limits<qint64>::max(), {}, goesOn);
}

Result<bool> Replay::next(const QDateTime &last, const std::function<bool()> &goesOn)
{
    return d->advance(last.toMSecsSinceEpoch(), {}, goesOn);
}

Result<bool> Replay::skim(const QDateTime &last)
{
    const QString newest = u"AND id IN (SELECT max(id) FROM entry WHERE id > %1 AND id <= (SELECT id FROM entry "
                           "WHERE kind = 1 AND utc <= %2 ORDER BY utc DESC LIMIT 1) GROUP BY kind, target, probe)"_s;
    return d->advance(last.toMSecsSinceEpoch(), newest.arg(d->taken).arg(last.toMSecsSinceEpoch()));
}

Result<void> Replay::seek(const QDateTime &utc)
{
    if (d->state && d->state->utc > utc)
        static_cast<Place &>(*d) = Place();
    if (!d->state) {
        const Result<bool> first = next();
        if (!first)
            return first.error();
    }
    if (const Result<bool> went = next(utc, [] { return true; }); !went)
        return went.error();
    return {};
}

ClusterStatePtr Replay::state() const
{
    return d->state;
}

Replay::PlacePtr Replay::place() const
{
    return std::make_shared<const Place>(static_cast<const Place &>(*d));
}

void Replay::goTo(const Place &place)
{
    static_cast<Place &>(*d) = Place(place);
}

Result<std::vector<ShownAnswer>> Replay::lastAnswers(TargetId target) const
{
    RecentAnswers answers;
    if (!d->state || target.index() >= d->targets.size())
        return answers.newestFirst();
    const Place::Target &of = d->targets[target.index()];
    for (const auto &[probe, id] : of.answers) {
        QSqlQuery find = d->query();
        find.prepare(d->columns() + u"WHERE id = ?"_s);
        find.addBindValue(id);
        if (!find.exec() || !find.next())
            return damaged(d->path, u"an answer is missing"_s);
        Result<RecordedAnswer> read = d->answerOf(find);
        if (!read)
            return read.error();
        RecordedAnswer recorded = std::move(read).value();
        if (ProbeSpecPtr spec = probeThatAsked(of.specs, recorded))
            answers.keep({std::move(recorded.answer), std::move(spec)}, RecentAnswers::longestBody(d->targets.size()));
    }
    return answers.newestFirst();
}

Result<std::vector<RecordedChange>> Replay::changes() const
{
    const auto read = recording::changes(*d->database, d->path, d->begin, d->end);
    return read || !d->isDamaged ? read : std::vector<RecordedChange>();
}

Result<std::vector<RecordingGap>> Replay::gaps(Milliseconds shortest) const
{
    const auto read = recording::gaps(*d->database, d->path, d->begin, d->end, shortest);
    return read || !d->isDamaged ? read : std::vector<RecordingGap>();
}

bool Replay::isRecording(const QString &path)
{
    return recording::hasHeader(path);
}

} // namespace rollcall
