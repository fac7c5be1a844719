// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/CollectJob.h"

#include "bundle/collect/ClusterNames.h"
#include "bundle/collect/HistoryCollector.h"
#include "bundle/collect/HostCollector.h"
#include "bundle/collect/PrometheusCollector.h"
#include "bundle/collect/ReadingAids.h"
#include "bundle/collect/RequestCollector.h"
#include "bundle/collect/SizeShares.h"
#include "bundle/collect/StateFiles.h"
#include "cluster/ProductProfile.h"
#include "platform/BackgroundTask.h"

#include <QDir>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Milliseconds ProgressInterval{100};
constexpr double ShareOfHistory = 0.1;
constexpr int UsualDays = 14;

/// What was never requested: without its secret a request is not even offered, and some products offer none.
void addStateGaps(const ClusterState &state, Staging &staging, std::vector<BundleGap> &gaps)
{
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &settings = target->settings;
        const auto list = [&](BundleFile::Status status, const QString &reason) {
            BundleFile file;
            file.node = settings.name;
            file.path = (settings.isProxy      ? u"%1/authenticated-requests"_s
                         : settings.isDatabase ? u"databases/%1/authenticated-requests"_s
                                               : u"nodes/%1/authenticated-requests"_s)
                            .arg(settings.name);
            file.source = u"rollcall"_s;
            file.collectedAt = state.utc;
            file.status = status;
            file.reason = reason;
            staging.addMissing(std::move(file));
        };
        for (const MissingSecret &secret : target->facts.missingSecrets) {
            const bool isUnread = secret.reason == MissingSecret::Reason::Unreadable;
            gaps.push_back(
                {settings.name, isUnread ? u"what needs the secret %1, which cannot be read"_s.arg(secret.name)
                                         : u"what needs the secret %1, which may not be sent yet"_s.arg(secret.name)});
            list(BundleFile::Status::Missing, gaps.back().reason);
        }
        if (settings.isNode() && !settings.token && !settings.login && !profileOf(settings.product).isAnyServer)
            list(BundleFile::Status::Skipped,
                 u"the cluster file has no token or login, which logs and settings need"_s);
        if (!target->facts.reachability.isLive() && !std::ranges::contains(gaps, settings.name, &BundleGap::node))
            gaps.push_back({settings.name, u"it does not answer"_s});
    }
}

/// What was collected, but is not in the bundle in full; once for each node that has no such gap yet.
void addStagingGaps(const Staging &staging, std::vector<BundleGap> &gaps)
{
    const QStringList shortened = staging.shortened();
    for (const BundleFile &file : staging.files()) {
        const bool isDropped = file.reason == Staging::Opaque && !file.node.isEmpty();
        const auto isSame = [&file](const BundleGap &gap) {
            return gap.node == file.node && gap.reason.endsWith(file.reason);
        };
        if ((isDropped || shortened.contains(file.path)) && std::ranges::none_of(gaps, isSame))
            gaps.push_back({file.node, file.path.section(u'/', -1) % u": "_s % file.reason});
    }
}

/// No more is expected than fits.
void limitEstimates(std::vector<BundleItem> &items, qint64 most)
{
    std::vector<qint64> sizes;
    sizes.reserve(items.size());
    for (const BundleItem &item : items)
        sizes.push_back(std::max<qint64>(item.expectedBytes, 1));
    const std::vector<qint64> shares = fairShares(sizes, most);
    for (std::size_t i = 0; i < items.size(); ++i)
        items[i].expectedBytes = std::min(items[i].expectedBytes, shares[i]);
}

} // namespace

CollectJob::CollectJob(std::unique_ptr<BundleSource> source, BundleOptions options, BundleMeans means, QObject *parent)
    : BundleJob(parent),
      m_source(std::move(source)),
      m_options(std::move(options)),
      m_means(std::move(means)),
      m_progress(m_means.clock.makeTimer([this] { showProgress(); }))
{
    if (!m_options.from.isValid())
        m_options.from = (m_options.to.isValid() ? m_options.to : m_means.clock.utc()).addDays(-UsualDays);
    RequestCollector::Options requests;
    requests.from = m_options.from;
    requests.to = m_options.to;
    requests.hasLogs = m_options.hasLogs;
    requests.mostLogBytes = m_options.mostBytes;
    m_collectors.push_back(std::make_unique<RequestCollector>(*m_source, m_means.clock, requests));
    if (m_means.folder.isEmpty())
        m_means.folder = QDir::tempPath();
    m_collectors.push_back(std::make_unique<HistoryCollector>(
        *m_source, HistoryCollector::Options{.folder = m_means.history,
                                             .journals = m_means.journals,
                                             .temporary = m_means.folder,
                                             .from = m_options.from,
                                             .to = m_options.to,
                                             .mostBytes = qint64(double(m_options.mostBytes) * ShareOfHistory),
                                             .round = m_means.round,
                                             .isMadeUp = m_means.isHistoryMadeUp}));
    if (m_source->prometheus()) {
        HistoryTask span;
        span.from = m_options.from;
        span.to = m_options.to;
        span.mostBytes = qint64(double(m_options.mostBytes) * ShareOfHistory);
        m_collectors.push_back(std::make_unique<PrometheusCollector>(*m_source, span));
    }
    if (m_means.hosts && m_options.asksHosts)
        m_collectors.push_back(
            std::make_unique<HostCollector>(*m_means.hosts, m_means.clock, *m_source->state()->file, m_options));
    for (const auto &collector : m_collectors)
        connect(collector.get(), &Collector::progressed, this, &CollectJob::proceed);
    connect(m_source.get(), &BundleSource::progressed, this, &CollectJob::proceed);
    proceed();
}

CollectJob::~CollectJob()
{
    if (m_writing)
        m_writing->isCancelled = true; // removes what was written
}

void CollectJob::collect()
{
    if (m_phase != Phase::Idle)
        return;
    setPhase(Phase::Collecting);
    proceed();
}

void CollectJob::begin()
{
    m_isCollecting = true;
    // Only now are all secrets known that will be sent.
    Result<std::unique_ptr<Staging>> staging = Staging::make(m_means.folder, m_source->redaction(), m_options.mode);
    if (!staging) {
        fail(staging.error());
        return;
    }
    m_staging = std::move(staging).value();
    if (Pseudonyms *pseudonyms = m_staging->pseudonyms())
        teachNames(*pseudonyms, *m_source->state());
    for (const auto &collector : m_collectors)
        collector->collect(m_staging);
}

/// Does what is due. Called whenever something may have changed.
void CollectJob::proceed()
{
    if (!m_isPrepared && m_source->isReady()) {
        m_isPrepared = true;
        for (const auto &collector : m_collectors)
            collector->prepare();
    }
    // The machines' names, which pseudonyms replace, are only known once everybody was asked.
    const bool knowsNames = m_options.mode == RedactionMode::Secrets || m_source->isSettled();
    if (m_phase == Phase::Collecting && m_isPrepared && !m_isCollecting && knowsNames)
        begin();
    if (!m_progress->isActive())
        m_progress->startAt(m_means.clock.now() + ProgressInterval);
}

/// At most ten times a second, and never from inside a collector.
void CollectJob::showProgress()
{
    if (m_phase == Phase::Collecting && !m_isCollecting)
        proceed();
    m_items.clear();
    for (const auto &collector : m_collectors) {
        const std::vector<BundleItem> items = collector->items();
        m_items.insert(m_items.end(), items.begin(), items.end());
    }
    limitEstimates(m_items, m_options.mostBytes);
    if (m_phase == Phase::Writing)
        m_items.push_back(archiveItem());
    const bool isDone = std::all_of(m_collectors.begin(), m_collectors.end(),
                                    [](const auto &collector) { return collector->isDone(); });
    if (m_phase == Phase::Collecting && m_isCollecting && !m_isCompleting && isDone &&
        (m_source->isSettled() || m_isCancelled)) {
        complete();
        return;
    }
    if (m_phase == Phase::Collecting || m_phase == Phase::Writing) // bytes arrive without a signal for each
        m_progress->startAt(m_means.clock.now() + ProgressInterval);
    Q_EMIT changed();
}

/// The archive itself, while it is written.
BundleItem CollectJob::archiveItem() const
{
    BundleItem item;
    item.name = u"archive"_s;
    item.state = BundleItem::State::Running;
    for (const BundleFile &file : m_files)
        item.expectedBytes += file.size;
    item.bytes = qint64(double(item.expectedBytes) * m_writing->share);
    return item;
}

/// Adds what is known of the cluster now that everybody was asked, and has the files judged.
void CollectJob::complete()
{
    m_isCompleting = true;
    m_collectedAt = m_means.clock.utc();
    const ClusterStatePtr state = m_source->state();
    addStateFiles(*m_staging, *state);
    for (const TargetStatePtr &target : state->targets)
        addAnswers(*m_staging, *state, *target, m_source->lastAnswers(target->id));
    for (const auto &collector : m_collectors) {
        const std::vector<BundleGap> gaps = collector->gaps();
        m_gaps.insert(m_gaps.end(), gaps.begin(), gaps.end());
    }
    addStateGaps(*state, *m_staging, m_gaps);
    m_background = runInBackground<ReadingAids>(
        [staging = m_staging, most = m_options.mostBytes, wording = m_means.wording] {
            return addReadingAids(*staging, most, wording);
        },
        [this](ReadingAids &&aids) {
            if (const QString fault = m_staging->fault(); !fault.isEmpty()) {
                fail({u"bundle.unwritable"_s,
                      u"the collected files cannot be stored in %1: %2"_s.arg(m_means.folder, fault)});
                return;
            }
            addStagingGaps(*m_staging, m_gaps);
            m_result.problems = std::move(aids.problems);
            m_warnings = std::move(aids.warnings);
            m_logs = std::move(aids.logs);
            m_files = m_staging->files();
            setPhase(Phase::Collected);
        });
}

const BundleContent *CollectJob::content() const
{
    return m_phase == Phase::Collected || m_phase == Phase::Finished ? m_staging.get() : nullptr;
}

void CollectJob::cancel()
{
    if (m_phase == Phase::Writing) {
        m_writing->isCancelled = true;
        return;
    }
    if (m_phase != Phase::Collecting || m_isCompleting)
        return;
    if (!m_staging) {
        fail({u"bundle.cancelled"_s, u"cancelled before anything was collected"_s});
        return;
    }
    m_isCancelled = true;
    for (const auto &collector : m_collectors)
        collector->cancel(u"cancelled"_s);
    proceed();
}

void CollectJob::write(const QString &path)
{
    if (m_phase != Phase::Collected)
        return;
    const ManifestHead head{.cluster = m_source->state()->file->name,
                            .createdAt = m_means.clock.utc(),
                            .from = m_options.from,
                            .to = m_options.to.isValid() ? m_options.to : m_collectedAt,
                            .mode = m_options.mode};
    BundleSource::Secrets secrets = m_source->secrets();
    const ArchiveOptions options{std::move(secrets.all), std::move(secrets.openTexts), m_options.encryptTo};
    m_writing = std::make_shared<Writing>();
    setPhase(Phase::Writing);
    m_background = runInBackground<Result<ArchiveSummary>>(
        [staging = m_staging, writing = m_writing, head, path, options] {
            return writeArchive(*staging, head, path, options, writing->isCancelled,
                                [&writing](double share) { writing->share = share; });
        },
        [this](Result<ArchiveSummary> &&summary) { written(std::move(summary)); });
    proceed();
}

void CollectJob::written(Result<ArchiveSummary> &&summary)
{
    if (!summary) {
        fail(summary.error());
        return;
    }
    m_files = m_staging->files();
    m_result.output = summary.value().path;
    m_result.size = summary.value().size;
    m_result.hidden = summary.value().hidden;
    m_result.isComplete = m_gaps.empty() && !m_isCancelled;
    m_result.files = m_files;
    setPhase(Phase::Finished);
}

void CollectJob::fail(const Error &error)
{
    m_result.error = error;
    setPhase(Phase::Finished);
}

void CollectJob::setPhase(Phase phase)
{
    m_phase = phase;
    Q_EMIT changed();
}

} // namespace rollcall
