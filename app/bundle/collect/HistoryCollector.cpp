// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/HistoryCollector.h"

#include "bundle/collect/HistoryFiles.h"
#include "history/recording/RecordedRound.h"
#include "platform/BackgroundTask.h"

namespace rollcall {

using namespace Qt::StringLiterals;

HistoryCollector::HistoryCollector(BundleSource &source, Options options, QObject *parent)
    : Collector(parent), m_source(source), m_options(std::move(options))
{
    m_item.name = u"history"_s;
    // Which nodes need their last known state is clear once everybody was asked.
    connect(&m_source, &BundleSource::progressed, this, &HistoryCollector::begin);
}

HistoryCollector::~HistoryCollector()
{
    *m_isCancelled = true;
}

void HistoryCollector::prepare()
{
    if (m_options.folder.isEmpty())
        return;
    m_estimating = runInBackground<qint64>([task = task()] { return estimateHistory(task); },
                                           [this](qint64 &&bytes) {
                                               m_item.expectedBytes = bytes;
                                               Q_EMIT progressed();
                                           });
}

void HistoryCollector::collect(const std::shared_ptr<Staging> &staging)
{
    m_staging = staging;
    begin();
}

HistoryTask HistoryCollector::task() const
{
    const ClusterStatePtr state = m_source.state();
    HistoryTask task;
    task.folder = m_options.folder;
    task.isMadeUp = m_options.isMadeUp;
    task.journals = m_options.journals;
    task.temporary = m_options.temporary;
    task.cluster = state->file->name;
    task.from = m_options.from;
    task.to = m_options.to.isValid() ? m_options.to : state->utc;
    task.mostBytes = m_options.mostBytes;
    task.lastKnown = m_source.lastKnown();
    if (m_options.round != nullptr && m_hasBegun)
        task.round = std::make_shared<const RecordedRound>(*m_options.round);
    task.staging = m_staging;
    task.isCancelled = m_isCancelled;
    for (const TargetStatePtr &target : state->targets) {
        if (target->settings.isNode() && !target->facts.reachability.isLive())
            task.silentNodes.append(target->settings.name);
    }
    return task;
}

void HistoryCollector::begin()
{
    if (!m_staging || m_isDone || !m_source.isSettled() || std::exchange(m_hasBegun, true))
        return;
    m_item.state = BundleItem::State::Running;
    m_adding = runInBackground<qint64>([task = task()] { return addHistory(task); },
                                       [this](qint64 &&bytes) {
                                           m_item.bytes = bytes;
                                           m_item.state =
                                               *m_isCancelled ? BundleItem::State::Cancelled : BundleItem::State::Done;
                                           m_isDone = true;
                                           Q_EMIT progressed();
                                       });
    Q_EMIT progressed();
}

void HistoryCollector::cancel(const QString &reason)
{
    *m_isCancelled = true;
    if (m_hasBegun) // it ends soon, and must not write while the files are read
        return;
    if (m_staging && !m_isDone) {
        BundleFile file;
        file.path = u"history"_s;
        file.source = u"history on this computer"_s;
        file.collectedAt = m_source.state()->utc;
        file.status = BundleFile::Status::Skipped;
        file.reason = reason;
        m_staging->addMissing(std::move(file));
    }
    m_isDone = true;
    m_item.state = BundleItem::State::Cancelled;
}

} // namespace rollcall
