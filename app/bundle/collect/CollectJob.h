// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "bundle/BundleJob.h"
#include "bundle/archive/ArchiveWriter.h"
#include "bundle/collect/BundleSource.h"
#include "bundle/collect/Collector.h"
#include "platform/Job.h"

#include <atomic>

namespace rollcall {

class HostAccess;
class RecordedRound;

/// What a bundle needs besides the cluster's watch.
struct BundleMeans
{
    Clock &clock;
    /// Where files lie until they are archived; empty: the system's folder for temporary files.
    QString folder = {};
    QString history = {};         ///< folder of the cluster's history; empty: there is none
    bool isHistoryMadeUp = false; ///< it is that of the demonstration
    QString journals = {};        ///< folder of the guide's journals; empty: none are added
    /// Runs the read-only commands on the nodes' machines; must outlive the job. Null: none are run.
    HostAccess *hosts = nullptr;
    /// Observes the watch, if that makes a single round; must outlive the job.
    const RecordedRound *round = nullptr;
    Wording wording = {}; ///< of the job's problems
};

/// Makes a bundle of one cluster. All parts are collected at the same time; then the files are judged.
class CollectJob final : public BundleJob
{
    Q_OBJECT

public:
    CollectJob(std::unique_ptr<BundleSource> source, BundleOptions options, BundleMeans means,
               QObject *parent = nullptr);
    ~CollectJob() override;

    Phase phase() const override { return m_phase; }
    const std::vector<BundleItem> &items() const override { return m_items; }
    void collect() override;
    void cancel() override;
    const std::vector<BundleFile> &files() const override { return m_files; }
    const std::vector<FileProblem> &problems() const override { return m_result.problems; }
    const QStringList &warnings() const override { return m_warnings; }
    const BundleContent *content() const override;
    std::shared_ptr<const LogIndex> logs() const override { return m_logs; }
    void write(const QString &path) override;
    const BundleResult &result() const override { return m_result; }
    /// What is missing although the cluster should have it; from Phase::Collected on.
    const std::vector<BundleGap> &gaps() const { return m_gaps; }

private:
    /// Shared with the thread that writes the archive.
    struct Writing
    {
        std::atomic<bool> isCancelled{false};
        std::atomic<double> share{0};
    };

    void proceed();
    void begin();
    void complete();
    void written(Result<ArchiveSummary> &&summary);
    BundleItem archiveItem() const;
    void setPhase(Phase phase);
    void fail(const Error &error);
    void showProgress();

    std::unique_ptr<BundleSource> m_source;
    BundleOptions m_options;
    BundleMeans m_means;
    std::vector<std::unique_ptr<Collector>> m_collectors;
    std::shared_ptr<Staging> m_staging; ///< shared with the threads that judge and archive it
    std::shared_ptr<Writing> m_writing;
    std::vector<BundleItem> m_items;
    std::vector<BundleFile> m_files; ///< a copy, because the staging changes while it is archived
    std::vector<BundleGap> m_gaps;
    QStringList m_warnings;
    std::shared_ptr<const LogIndex> m_logs;
    BundleResult m_result;
    std::unique_ptr<Timer> m_progress;
    QDateTime m_collectedAt;
    Phase m_phase = Phase::Idle;
    bool m_isPrepared = false;
    bool m_isCollecting = false; ///< the collectors have begun
    bool m_isCompleting = false; ///< everything is there, and is being judged
    bool m_isCancelled = false;
    Job m_background;
};

} // namespace rollcall
