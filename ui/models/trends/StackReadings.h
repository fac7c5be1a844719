// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/DumpSummary.h"
#include "stacks/StackDump.h"
#include "ui/models/ClusterHandle.h"
#include <map>
#include <memory>

namespace rollcall {

class DumpFetch;

/// The goroutine dumps of one cluster's nodes: those that the watch took, and those read on request. Like the watch, it
/// asks for the cheap form only, and leaves a node alone for a minute after each dump.
class StackReadings final : public QObject
{
    Q_OBJECT
public:
    /// `shown` may be the past of `live`. Both must outlive this object.
    StackReadings(const OpenClusters &shown, const OpenClusters &live);
    ~StackReadings() override;

    void setCluster(ClusterKey cluster);
    /// The newest one; without places if there is none.
    DumpSummary summary(const TargetState &node) const;
    /// Reads the node and a healthy peer. finished() follows, unless a reading is under way already.
    void read(const TargetState &node);

Q_SIGNALS:
    /// `trouble` tells the user why there is no new dump; empty: there is one.
    void finished(const QString &node, const QString &trouble);

private:
    struct Reading
    {
        TimePoint freeAt = TimePoint::min();
        StackDump dump;
        DumpSummary summary;
    };

    QDateTime utcNow() const;
    /// How long until the node may be asked again; not positive: it may.
    Milliseconds restOfPause(const QString &node) const;
    QString peerOf(const TargetState &node) const;
    void conclude(const QString &node, const QString &peer, const DumpSummary &earlier);

    const OpenClusters &m_shown;
    const OpenClusters &m_live;
    ClusterHandle m_cluster{m_live};
    std::map<QString, Reading> m_readings; ///< by node
    std::unique_ptr<DumpFetch> m_fetch;
};

} // namespace rollcall
