// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compare/CompareReader.h"
#include "bundle/archive/MemoryLimits.h"
#include "platform/BackgroundTask.h"
#include "ui/models/bundle/BundleComparison.h"
#include "ui/models/compare/NodeComparison.h"
#include "ui/models/compare/TimeComparison.h"
#include "ui/models/shell/Timeline.h"
#include <algorithm>
#include <utility>

namespace rollcall {

static bool showsNoMoment(const OpenClusters &clusters)
{
    const auto *timeline = qobject_cast<const Timeline *>(&clusters);
    return timeline && timeline->isBlank();
}

CompareReader::CompareReader(OpenClusters &clusters) : m_clusters(clusters)
{
    m_rest.setSingleShot(true);
    m_rest.callOnTimeout(this, [this] {
        if (m_isStale)
            start(false);
    });
    connect(&clusters, &OpenClusters::closed, this, [this](ClusterKey key) {
        if (key == m_subject.cluster && m_subject.mode != Mode::Bundles)
            start(true);
    });
}

void CompareReader::read(const Subject &subject)
{
    const bool isOther = std::exchange(m_subject, subject) != subject;
    start(true);
    if (isOther && isReading()) {
        m_sheet = {.emptyTitle = tr("Comparing…")};
        Q_EMIT changed();
    }
}

void CompareReader::refresh()
{
    m_isStale = m_subject.mode != Mode::Bundles;
    if (m_isStale && (showsNoMoment(m_clusters) || (!isReading() && !m_rest.isActive())))
        start(false);
}

void CompareReader::start(bool isAwaited)
{
    constexpr std::size_t MostAtOnce = 12;
    m_reading = {};
    m_isStale = false;
    m_rest.stop();
    m_took.start();
    if (m_subject.mode == Mode::Bundles) {
        if (m_subject.before.isEmpty() || m_subject.after.isEmpty())
            return finish(
                {.emptyTitle = tr("Choose two bundles"),
                 .emptyText =
                     tr("See which settings, versions and plugins changed between them. Support packets work too.")});
        const auto isCancelled = std::make_shared<std::atomic<bool>>();
        run([subject = m_subject, isCancelled] {
            return BundleComparison::ofFiles(subject.before, subject.after, *isCancelled);
        });
        return m_reading.onCancel([isCancelled] { *isCancelled = true; });
    }
    if (!m_subject.files.isEmpty() && !m_files)
        return readFiles();
    const ClusterStatePtr state = stateOf(m_subject.cluster);
    if (!state)
        return finish({.emptyTitle = tr("No cluster is open"),
                       .emptyText = tr("The settings and software of its nodes appear here, differences first.")});
    if (showsNoMoment(m_clusters))
        return finish({.emptyTitle = tr("Reading this moment…")});
    const auto compare = [state, product = m_subject.product, files = m_subject.files.isEmpty() ? nullptr : m_files] {
        CompareSheet sheet = NodeComparison::of(*state, product, files.get());
        if (files && !files->unread.isEmpty())
            sheet.gaps << tr("Not read: %1").arg(CompareWords::list(files->unread).text);
        return sheet;
    };
    if (m_subject.mode == Mode::Time)
        readEvents(*state);
    else if (isAwaited && state->targets.size() <= MostAtOnce)
        finish(compare());
    else
        run(compare);
}

ClusterStatePtr CompareReader::stateOf(ClusterKey cluster) const
{
    return m_clusters.contains(cluster) ? m_clusters.state(cluster) : m_stateOfFiles;
}

void CompareReader::readFiles()
{
    const auto isCancelled = std::make_shared<std::atomic<bool>>();
    m_reading = runInBackground<Result<ClusterInventory>>(
        [paths = m_subject.files, isCancelled] {
            return unlessOutOfMemory([&] { return BundleComparison::read(paths, *isCancelled); });
        },
        [this](Result<ClusterInventory> &&read) {
            m_files = std::make_shared<const ClusterInventory>(
                read ? std::move(read).value() : ClusterInventory{.nodes = {}, .unread = {read.error().message}});
            m_stateOfFiles = BundleComparison::stateOf(*m_files);
            start(true);
        });
    m_reading.onCancel([isCancelled] { *isCancelled = true; });
}

void CompareReader::readEvents(const ClusterState &state)
{
    SeriesSource *series = m_clusters.series(m_subject.cluster);
    if (!series)
        return finish(
            {.emptyTitle = tr("No history is kept"), .emptyText = m_clusters.historyTrouble(m_subject.cluster)});
    InventoryComparison::Omission unread{.reason = InventoryComparison::Reason::Unread};
    for (const TargetStatePtr &node : state.targets) {
        if (node->settings.isNode() && !current(node->facts.config) && !node->facts.settingsFile.orEmpty().isRead)
            unread.nodes << node->settings.name;
    }
    const bool isLive = !m_clusters.isRecorded();
    const auto compare = [unread, isLive, undoable = m_subject.canUndo ? stateOf(m_subject.cluster) : nullptr,
                          today = state.utc.toLocalTime().date()](const std::vector<HistoryEvent> &events) {
        CompareSheet sheet = TimeComparison::of(events, today, undoable.get());
        if (isLive && !unread.nodes.isEmpty())
            sheet.gaps.prepend(CompareWords::gap(unread));
        return sheet;
    };
    m_reading = series->read({{}, 0, state.utc.toMSecsSinceEpoch()}, [this, compare](SeriesAnswer &&answer) {
        run(std::bind_front(compare, std::move(answer.events)));
    });
}

void CompareReader::run(std::function<CompareSheet()> work)
{
    m_reading = runInBackground<CompareSheet>(std::move(work), std::bind_front(&CompareReader::finish, this));
}

void CompareReader::finish(CompareSheet sheet)
{
    m_rest.start(Milliseconds(std::clamp<qint64>(10 * m_took.elapsed(), 250, 10'000)));
    if (sheet == m_sheet)
        return;
    m_sheet = std::move(sheet);
    Q_EMIT changed();
}

} // namespace rollcall
