// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/inspection/DumpFetch.h"
#include "watch/inspection/ReaderRunner.h"

namespace rollcall {

/// Reads the cheap goroutine dump of nodes whose goroutines stand out or whose requests hang, and of a healthy peer.
/// Tells where they differ as a DumpSummary.
class GoroutineReader final : public WatchReader
{
public:
    /// Between two dumps of one node; doubled each time, up to 16 times as long.
    static constexpr Milliseconds Pause{60'000};
    static constexpr qsizetype MostNodesAtOnce = 4;

    explicit GoroutineReader(ReaderRunner &runner) : WatchReader(runner) {}

private:
    struct Dumped
    {
        StackDump dump = {}; ///< the last one, while any node is suspect
        QDateTime dumpedAt = {};
        TimePoint freeAt = TimePoint::min(); ///< the earliest next request, for whatever reason
        TimePoint dueAt = TimePoint::min();
        Milliseconds pause = Pause;
        DumpSummary told = {}; ///< empty: not suspect
    };

    std::vector<Request> wanted(const ClusterState &state) override;
    void read(const QString &, Visit &visit) override;
    void forgetAllBut(const QStringList &suspects);
    void conclude();
    void judge(const TargetState &node, DumpFetch::Reading reading);

    std::map<QString, Dumped> m_nodes;
    QStringList m_due; ///< peers of each other
    QString m_peer;    ///< a healthy one; empty: none
    std::unique_ptr<DumpFetch> m_fetch;
};

} // namespace rollcall
