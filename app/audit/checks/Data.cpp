// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "health/model/Workload.h"

#include <algorithm>
#include <set>

// Files, database, jobs and metrics.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class DataChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict backup(const AuditInput &input)
    {
        constexpr qint64 OldestDays = 7;
        const Installation::Backup &last = *input.lastBackup();
        const bool isOld = last.madeAt.addDays(OldestDays) < input.state().utc;
        return input.say(
            isOld ? Grade::Warn : Grade::Pass,
            {isOld ? QT_TR_NOOP("the last backup that Rollcall made is over a week old: {time} UTC, in {folder}")
                   : QT_TR_NOOP("the last backup that Rollcall made is from {time} UTC, in {folder}")},
            {{"time", last.madeAt.toString(u"yyyy-MM-dd HH:mm"_s)}, {"folder", Wording::plain(last.folder, 200)}},
            {{u"folder"_s, last.folder},
             {u"madeAt"_s, last.madeAt.toString(Qt::ISODate)},
             {u"uploads"_s, last.hasUploads}});
    }

    static Verdict sharedFiles(const AuditInput &input)
    {
        std::set<QString> sources;
        const auto diskOf = [&input](const TargetState &node) {
            const HostFacts *host = input.host(node);
            return host ? host->diskOf(dataPathOf(node)) : nullptr;
        };
        for (const TargetState *node : input.nodes()) {
            if (const HostDisk *disk = diskOf(*node))
                sources.insert(disk->source);
        }
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> driver = input.setting(*node, "FileSettings.DriverName"_L1);
            if (driver && *driver != "local"_L1) {
                tally.add(*node, Grade::Pass, *driver);
                continue;
            }
            const HostDisk *disk = diskOf(*node);
            if (!driver || !disk || disk->type.isEmpty()) {
                tally.add(*node, Grade::Unknown);
                continue;
            }
            // Different sources may still be the same server under two names.
            tally.add(*node,
                      !isNetwork(disk->type) ? Grade::Fail
                      : sources.size() > 1   ? Grade::Warn
                                             : Grade::Pass,
                      input.phrases().say({QT_TR_NOOP("{source}, {type}")},
                                          {{"source", Wording::plain(disk->source, 60)}, {"type", disk->type}}));
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("all nodes share their file storage: {nodes}")},
             .unknown = {QT_TR_N_NOOP("it is unknown whether {nodes} shares its file storage with the others"),
                         "it is unknown whether {nodes} share their file storage"},
             .warn = {QT_TR_NOOP("the nodes mount their file storage from different sources: {nodes}")},
             .fail = {QT_TR_NOOP(
                 "files are stored on local disks, so uploads to one node are missing on the others: {nodes}")},
             .needs = Needs::Host});
    }

    static Verdict driver(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> value = input.setting(*node, "SqlSettings.DriverName"_L1);
            tally.add(*node, value ? std::optional(*value == "postgres"_L1) : std::nullopt, Grade::Warn,
                      value.value_or(QString()));
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the database is PostgreSQL")},
                              .unknown = {QT_TR_NOOP("the database driver of {nodes} is unknown")},
                              .warn = {QT_TR_NOOP("Mattermost 11 and later require PostgreSQL: {nodes}")},
                              .needs = Needs::Token});
    }

    static Verdict replicas(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const ConfigFact *config = current(node->facts.config);
            std::optional<bool> hasSome;
            if (config && config->digests.contains(u"SqlSettings.DataSourceReplicas.0"_s))
                hasSome = true;
            else if (config && config->values.value(u"SqlSettings.DataSourceReplicas"_s) == "[]"_L1)
                hasSome = false;
            tally.add(*node, hasSome, Grade::Warn);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the database has read replicas")},
             .unknown = {QT_TR_NOOP("it is unknown whether {nodes} has read replicas of the database")},
             .warn = {QT_TR_NOOP("no read replicas are configured on {nodes}; a failover that the database handles by "
                                 "itself is not visible here")},
             .needs = Needs::Token});
    }

    static Verdict scheduler(const AuditInput &input)
    {
        const bool isHidden = std::ranges::any_of(input.nodes(), [](const TargetState *node) {
            const ConfigFact *config = current(node->facts.config);
            return config && config->unreadable.contains("JobSettings.RunScheduler"_L1);
        });
        const Text hidden{QT_TR_NOOP("it is unknown whether the job scheduler is enabled on {nodes}: Mattermost shows "
                                     "JobSettings.RunScheduler only to the role System Admin")};
        const Text unread{QT_TR_NOOP("it is unknown whether the job scheduler is enabled on {nodes}")};
        return job(input, "JobSettings.RunScheduler"_L1)
            .verdict({.pass = {QT_TR_NOOP("the job scheduler is enabled on every node")},
                      .unknown = isHidden ? hidden : unread,
                      .fail = {QT_TR_NOOP("JobSettings.RunScheduler is off on {nodes}: no recurring jobs run while "
                                          "such a node is the leader")},
                      .needs = Needs::Token});
    }

    static Verdict jobs(const AuditInput &input)
    {
        const std::vector<const TargetState *> &nodes = input.nodes();
        const bool runsSomewhere = std::any_of(nodes.begin(), nodes.end(), [&input](const TargetState *node) {
            return input.setting(*node, "JobSettings.RunJobs"_L1) == u"true"_s;
        });
        if (const WorkloadFact *fact = workloadOf(input.state()); fact && fact->jobServer) {
            const QString &name = fact->jobServer->workload;
            if (fact->jobServer->ready > 0)
                return input.say(Grade::Pass, {QT_TR_NOOP("jobs run on the job server {name}")}, {{"name", name}});
            if (!runsSomewhere)
                return input.say(Grade::Fail, {QT_TR_NOOP("the job server {name} has no ready pod")}, {{"name", name}});
        }
        return job(input, "JobSettings.RunJobs"_L1, runsSomewhere ? Grade::Warn : Grade::Fail)
            .verdict(
                {.pass = {QT_TR_NOOP("jobs are enabled on every node")},
                 .unknown = {QT_TR_NOOP("it is unknown whether jobs are enabled on {nodes}")},
                 .warn = {QT_TR_NOOP(
                     "jobs are disabled on {nodes} (JobSettings.RunJobs), so none run while the other nodes are down")},
                 .fail = {QT_TR_NOOP("jobs are disabled on {nodes} (JobSettings.RunJobs)")},
                 .needs = Needs::Token});
    }

    static Verdict jobRuns(const AuditInput &input)
    {
        if (auto found = input.found({Code::JobFailed, Code::JobStuck}))
            return *found;
        QStringList types;
        for (const TargetState *node : input.nodes()) {
            for (const auto &[probe, job] : node->facts.jobs) {
                if (job.isCurrent)
                    types.append(probe.section(u'.', 1));
            }
        }
        types.removeDuplicates();
        return types.isEmpty()
                   ? input.unknown(Needs::Token, {QT_TR_NOOP("the latest runs of the jobs are unknown")})
                   : input.say(Grade::Pass, {QT_TR_NOOP("none of these jobs has failed or is stuck: {types}")},
                               {{"types", input.phrases().list(types)}});
    }

    static Verdict metrics(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const MetricsFact *metrics = current(node->facts.metrics);
            const auto outcome = node->facts.outcomes.find(u"metrics"_s);
            const bool isOff =
                !metrics && node->facts.reachability.isLive() && outcome != node->facts.outcomes.end() &&
                (outcome->second.kind == Outcome::Kind::Absent || outcome->second.failure == NetFailure::Refused);
            tally.add(*node, metrics && !metrics->isProfile ? Grade::Pass
                             : isOff || metrics             ? Grade::Warn
                                                            : Grade::Unknown);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("every node provides metrics")},
             .unknown = {QT_TR_N_NOOP("it is unknown whether {nodes} provides metrics"),
                         "it is unknown whether {nodes} provide metrics"},
             .warn = {QT_TR_N_NOOP("{nodes} provides no metrics, so leaks and overload are noticed late"),
                      "{nodes} provide no metrics, so leaks and overload are noticed late"}});
    }

private:
    static bool isNetwork(const QString &type)
    {
        static constexpr QLatin1StringView types[] = {
            "nfs"_L1,  "nfs4"_L1,      "cifs"_L1,           "smb2"_L1,      "smb3"_L1,       "ceph"_L1,
            "gfs2"_L1, "ocfs2"_L1,     "lustre"_L1,         "gpfs"_L1,      "beegfs"_L1,     "9p"_L1,
            "afs"_L1,  "fuse.ceph"_L1, "fuse.glusterfs"_L1, "fuse.s3fs"_L1, "fuse.sshfs"_L1, "fuse.juicefs"_L1};
        return std::any_of(std::begin(types), std::end(types),
                           [&type](QLatin1StringView each) { return type == each; });
    }

    static Tally job(const AuditInput &input, QLatin1StringView key, Grade otherwise = Grade::Fail)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> value = input.setting(*node, key);
            tally.add(*node, value ? std::optional(*value == "true"_L1) : std::nullopt, otherwise);
        }
        return tally;
    }
};

} // namespace

std::span<const AuditRow> dataChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "data.shared_files",
         .source = {docs::Availability, "File storage"},
         .judge = DataChecks::sharedFiles,
         .matters = Upgrade | AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording",
             "Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks.")}},
        {.id = "data.database_driver",
         .source = {docs::Availability, "Database"},
         .judge = DataChecks::driver,
         .matters = Upgrade | UpgradeWithDowntime,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Migrate to PostgreSQL before the upgrade to Mattermost 11.")}},
        {.id = "data.backup",
         .source = {docs::Upgrading, "Before you begin"},
         .judge = DataChecks::backup,
         .matters = Upgrade | UpgradeWithDowntime,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "Make a new one with the guide, unless another tool backs up this site.")}},
        {.id = "data.replicas",
         .source = {docs::Availability, "Master and replica configuration"},
         .judge = DataChecks::replicas},
        {.id = "data.scheduler",
         .source = {docs::Availability, "Job server"},
         .judge = DataChecks::scheduler,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Set JobSettings.RunScheduler to true on all nodes.")}},
        {.id = "data.jobs",
         .source = {docs::Availability, "Job server"},
         .judge = DataChecks::jobs,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Set JobSettings.RunJobs to true on all nodes.")}},
        {.id = "data.job_runs", .source = {docs::Availability, "Job server"}, .judge = DataChecks::jobRuns},
        {.id = "data.metrics",
         .source = {docs::Metrics, "Mattermost configuration"},
         .judge = DataChecks::metrics,
         .matters = Upgrade},
    };
    return rows;
}

} // namespace rollcall
