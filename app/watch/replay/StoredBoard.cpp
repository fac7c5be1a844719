// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/StoredBoard.h"
#include "health/model/Healthy.h"

#include "base/Utc.h"
#include "history/recording/FlightRecorder.h"
#include "history/samples/ObservationSamples.h"

namespace rollcall::storedboard {

namespace {

constexpr Milliseconds TrendLength = std::chrono::minutes(30);
constexpr int TrendPoints = 120;

bool isUnseen(const TargetState &target)
{
    const Reachability &reach = target.facts.reachability;
    return (reach.kind == Reachability::Kind::Down || reach.kind == Reachability::Kind::NoTls) &&
           !reach.lastContactUtc.isValid();
}

bool haveSameTargets(const ClusterState &a, const ClusterState &b)
{
    return std::ranges::equal(a.targets, b.targets, [](const TargetStatePtr &one, const TargetStatePtr &other) {
        return one->settings.name == other->settings.name;
    });
}

bool isSameFinding(const Finding &a, const Finding &b)
{
    return a.code == b.code && a.targets == b.targets && a.evidence->subject == b.evidence->subject;
}

SeriesQuery figuresAt(const ClusterState &state, const QDateTime &utc)
{
    const qint64 to = utc.toMSecsSinceEpoch();
    SeriesQuery query{.keys = {}, .from = to - TrendLength.count(), .to = to, .columns = TrendPoints};
    for (const TargetStatePtr &target : state.targets) {
        for (const QString &metric : {figures::Latency, figures::Goroutines, figures::Threads})
            query.keys.push_back({target->settings.seriesName(), metric});
    }
    return query;
}

void addFigures(TargetState &target, const SeriesLine &line, const ClusterState &state)
{
    const qint64 now = state.utc.toMSecsSinceEpoch();
    for (const SeriesPoint &point : line.points) {
        if (point.at > now)
            break;
        const TimePoint at = state.at - Milliseconds(now - point.at);
        target.updatedAt = target.hasAnswered ? std::max(target.updatedAt, at) : at;
        target.hasAnswered = true;
        if (line.key.metric == figures::Latency) {
            target.latencyMs = point.mean;
        } else if (line.key.metric == figures::Goroutines || !target.goroutines) {
            (line.key.metric == figures::Goroutines ? target.goroutines : target.threads) = point.mean;
            target.facts.trend.emplace_back(at, point.mean);
        }
    }
}

ClusterStatePtr compose(const ClusterState &change, const ClusterState &present, const QDateTime &utc,
                        const SeriesAnswer &samples)
{
    auto state = std::make_shared<ClusterState>(change);
    state->utc = utc;
    state->at = present.at - Milliseconds(utc.msecsTo(present.utc));
    const bool isSameFile = haveSameTargets(change, present);
    if (isSameFile) {
        state->file = present.file;
    } else {
        auto file = std::make_shared<ClusterFile>(*change.file);
        file->name = present.file->name;
        file->environment = present.file->environment;
        file->product = present.file->product;
        state->file = std::move(file);
    }
    auto line = samples.lines.begin();
    for (TargetStatePtr &each : state->targets) {
        auto target = std::make_shared<TargetState>(*each);
        if (isSameFile)
            target->settings = present.target(target->id).settings;
        target->held = target->listed = std::nullopt; // only marks, not lists
        for (; line != samples.lines.end() && line->key.target == target->settings.seriesName(); ++line)
            addFigures(*target, *line, *state);
        for (const Finding &finding : state->findings) {
            if (!std::ranges::contains(finding.targets, target->id))
                continue;
            target->findings.push_back(finding);
            if (finding.code == Code::NodeUnreachable || finding.code == Code::ProxyUnreachable)
                target->facts.reachability.kind = Reachability::Kind::Down;
        }
        each = std::move(target);
    }
    state->confirmed = confirmedOf(change);
    return state;
}

} // namespace

Job read(ClusterHistory &history, const ClusterStatePtr &present, const QDateTime &utc,
         std::function<void(ClusterStatePtr &&)> done)
{
    SeriesSource *series = &history.series();
    Job job = Job::start(&history);
    const auto reply = job.replyTo(std::move(done));
    reply.await(history.recorder().readChanges(0, utc.toMSecsSinceEpoch(), 1, [=](std::vector<StateChange> &&changes) {
        if (changes.empty() || !changes.front().isWhole)
            return reply.deliver(unknown(*present, utc));
        const ClusterStatePtr change = changes.front().state;
        reply.await(series->read(figuresAt(*change, utc), [=](SeriesAnswer &&samples) {
            const ClusterStatePtr state = compose(*change, *present, utc, samples);
            reply.await(readLastContacts(*series, unseenTargets(*state), utc, [=](const LastContacts &contacts) {
                reply.deliver(withLastContacts(state, contacts));
            }));
        }));
    }));
    return job;
}

ClusterStatePtr unknown(const ClusterState &present, const QDateTime &utc)
{
    auto state = std::make_shared<ClusterState>();
    state->file = present.file;
    state->isFirstSweep = false;
    state->utc = utc;
    state->at = present.at - Milliseconds(utc.msecsTo(present.utc));
    for (const TargetStatePtr &each : present.targets) {
        auto target = std::make_shared<TargetState>();
        target->id = each->id;
        target->settings = each->settings;
        state->targets.push_back(std::move(target));
    }
    return state;
}

ClusterStatePtr completed(const ClusterState &replayed, const ClusterStatePtr &stored)
{
    auto state = std::make_shared<ClusterState>(replayed);
    if (!haveSameTargets(replayed, *stored) || replayed.isFirstSweep)
        return state;
    if (!std::ranges::is_permutation(replayed.confirmedFindings(), stored->findings, isSameFinding)) {
        state->confirmed = confirmedOf(*stored);
        state->diagnosis.reset();
    }
    const auto shift = replayed.at + Milliseconds(replayed.utc.msecsTo(stored->utc)) - stored->at;
    for (TargetStatePtr &each : state->targets) {
        auto target = std::make_shared<TargetState>(*each);
        const TargetState &known = stored->target(target->id);
        for (Finding &finding : target->findings) {
            for (const Finding &earlier : known.findings) {
                if (isSameFinding(finding, earlier) && earlier.since.isValid())
                    finding.since = std::min(finding.since, earlier.since);
            }
        }
        if (isUnseen(*target))
            target->facts.reachability.lastContactUtc = known.facts.reachability.lastContactUtc;
        if (!known.facts.trend.empty()) {
            target->facts.trend = known.facts.trend;
            for (auto &[at, value] : target->facts.trend)
                at += shift;
        }
        if (!target->version)
            target->version = known.version;
        each = std::move(target);
    }
    return state;
}

QStringList unseenTargets(const ClusterState &state)
{
    QStringList names;
    for (const TargetStatePtr &target : state.targets) {
        if (isUnseen(*target))
            names << target->settings.seriesName();
    }
    return names;
}

Job readLastContacts(SeriesSource &series, const QStringList &targets, const QDateTime &before,
                     std::function<void(LastContacts &&)> done)
{
    Job job = Job::start(&series);
    const auto reply = job.replyTo(std::move(done));
    if (targets.isEmpty())
        reply.deliver({});
    struct Search
    {
        LastContacts found;
        qsizetype open = 0;
    };
    const auto search = std::make_shared<Search>(Search{{}, targets.size()});
    const qint64 to = before.toMSecsSinceEpoch();
    const auto lastOf = [to](const SeriesAnswer &answer) {
        std::optional<qint64> last;
        for (const SeriesLine &line : answer.lines) {
            for (const SeriesPoint &point : line.points)
                last = point.at <= to ? point.at : last;
        }
        return last;
    };
    // A coarse look finds the hour, and a second one the sample.
    for (const QString &target : targets) {
        const SeriesKey key{target, figures::Latency};
        const auto take = [=](SeriesAnswer &&fine) {
            if (const auto last = lastOf(fine))
                search->found[target] = QDateTime::fromMSecsSinceEpoch(*last, Utc);
            if (--search->open == 0)
                reply.deliver(search->found);
        };
        const auto lookCloser = [=, &series](SeriesAnswer &&coarse) {
            reply.await(series.read({{key}, lastOf(coarse).value_or(to - 1), to, 0}, take));
        };
        reply.await(series.read({{key}, before.addDays(-90).toMSecsSinceEpoch(), to, 1000}, lookCloser));
    }
    return job;
}

ClusterStatePtr withLastContacts(const ClusterStatePtr &state, const LastContacts &contacts)
{
    std::shared_ptr<ClusterState> changed;
    for (const TargetStatePtr &each : state->targets) {
        const auto contact = isUnseen(*each) ? contacts.find(each->settings.seriesName()) : contacts.end();
        if (contact == contacts.end() || !contact->second.isValid())
            continue;
        auto target = std::make_shared<TargetState>(*each);
        target->facts.reachability.lastContactUtc = contact->second;
        if (!changed)
            changed = std::make_shared<ClusterState>(*state);
        changed->targets[each->id.index()] = std::move(target);
    }
    return changed ? changed : state;
}

} // namespace rollcall::storedboard
