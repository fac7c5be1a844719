// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "guide/plan/Pace.h"
#include "guide/plan/Plan.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// Values of a request: the plugin to disable, and the one to try if that releases nothing.
inline constexpr QLatin1StringView PluginKey("plugin"), NextPluginKey("nextPlugin");

/// The plugins that could hold a node's goroutines, in the order in which to test them.
struct PluginSearch
{
    struct Candidate
    {
        QString id;
        QString version;
        bool usesHook = false;    ///< the metrics have counted such calls. One that always hung has none either
        QDateTime changedAt = {}; ///< when it was last seen to be installed, updated or enabled
        QDateTime clearedAt = {}; ///< when disabling it released nothing, if that was within a day
    };

    QString hook; ///< that most of the goroutines wait in; empty: not known
    std::vector<Candidate> candidates;
    bool isListed = false; ///< whether any node lists its plugins

    /// `hook` may be empty; then the nodes' last dumps tell it. `past` is latest first.
    static PluginSearch of(const ClusterState &state, const QString &hook, const std::vector<HistoryEvent> &events,
                           const std::vector<PastTimes> &past);
    /// The hook that a place in a dump stands for, if it is a call to a plugin in which many wait.
    static QString hookOf(const QJsonObject &place);
    /// The same for the last dumps of all nodes.
    static QString hookIn(const ClusterState &state);

    /// What speaks for or against testing it first. May be empty.
    std::vector<GuideText> reasonsFor(const Candidate &candidate, const QDateTime &utc) const;
    /// Chooses how the plugin is disabled, unless the user has, and says what users lose. `procedure.value`: there is
    /// no such plugin to disable.
    Result<void> complete(ProcedureRequest &stage, Plan &plan, const ClusterState &state) const;
};

} // namespace rollcall
