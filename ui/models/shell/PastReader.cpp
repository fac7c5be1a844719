// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/PastReader.h"

#include "history/CborMap.h"
#include "history/ClusterHistory.h"
#include "platform/BackgroundTask.h"
#include "ui/models/RecordedCluster.h"
#include "ui/models/Words.h"

namespace rollcall {

namespace {

using SharedSource = std::shared_ptr<const IncidentSource>;

/// Runs `work` with the cluster's source in the background.
template <class Answer>
Job withSource(OpenClusters &clusters, ClusterKey key, qint64 from,
               const std::function<Answer(const SharedSource &)> &work, std::function<void(Answer &&)> done)
{
    constexpr int MostIncidents = 5000;
    ClusterHistory *history = clusters.history(key);
    Job job = Job::start(history ? static_cast<QObject *>(history) : &clusters);
    const auto finish = [work, reply = job.replyTo(std::move(done))](const std::function<SharedSource()> &source) {
        reply.await(runInBackground<Answer>([work, source] { return work(source()); },
                                            [reply](Answer &&answer) { reply.deliver(std::move(answer)); }));
    };
    if (auto *recording = qobject_cast<RecordedCluster *>(&clusters)) {
        job.link().await(
            recording->readIncidents([finish](SharedSource &&source) { finish([source] { return source; }); }));
    } else if (history) {
        const auto take = [finish, history, from,
                           name = clusters.state(key)->file->name](std::vector<Incident> &&stored) {
            // Open incidents are known here, even if nothing can be stored.
            for (const Incident &open : history->openIncidents()) {
                std::erase_if(stored, [&open](const Incident &other) { return other.id == open.id; });
                stored.push_back(open);
            }
            finish([name, from, all = std::move(stored), folder = history->folder(), now = history->utc()] {
                return std::make_shared<const IncidentSource>(IncidentSource::ofWatch(folder, name, all, from, now));
            });
        };
        // No upper limit, because incidents may have later times from before the clock was set back.
        job.link().await(history->readIncidents(from, LatestUtc, MostIncidents, take));
    } else {
        finish([] { return std::make_shared<const IncidentSource>(); });
    }
    return job;
}

} // namespace

Job readPast(OpenClusters &clusters, ClusterKey key, qint64 from, std::function<void(ClusterPast &&)> done)
{
    return withSource<ClusterPast>(
        clusters, key, from,
        [from](const SharedSource &source) {
            return ClusterPast{source, source->procedures(from, LatestUtc)};
        },
        std::move(done));
}

Job readPeriod(OpenClusters &clusters, ClusterKey key, qint64 from, qint64 to, std::function<void(PeriodInput &&)> done)
{
    return withSource<PeriodInput>(
        clusters, key, from,
        [from, to, wording = words::wording()](const SharedSource &source) {
            return source->period(from, to, wording);
        },
        std::move(done));
}

} // namespace rollcall
