// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/CommandLine.h"
#include "commands/Output.h"
#include "diagnosis/ChangeWording.h"
#include "diagnosis/EventDetector.h"
#include "health/model/ClusterState.h"

#include <optional>
#include <vector>

namespace rollcall {

/// New and resolved findings between two snapshots. Findings that differ only in figures of their evidence count as
/// unchanged, because these change with every answer. One that follows from something else now, or from nothing, has
/// changed.
struct Change
{
    std::vector<Finding> changed;
    std::vector<Finding> resolved;
    bool isEmpty() const { return changed.empty() && resolved.empty(); }
};
Change changeBetween(const ClusterFile &file, const std::vector<Finding> &before, const std::vector<Finding> &now);

/// Formats the output of `watch` and `replay`: one line for each change of the state or, unless quiet, of what people
/// are told; see Confirmed. JSON also has a line for each change of the findings that leaves the sentence as it is.
/// A failover of the database gets a line even if it caused no finding.
class ChangeLines
{
public:
    explicit ChangeLines(const Invocation &invocation) : m_isJson(invocation.isJson), m_isQuiet(invocation.isQuiet) {}

    /// Returns a line, including its line break, if there is a change to report. `out` determines the use of colours.
    /// Returns nothing during the first sweep.
    std::optional<QString> lineFor(const ClusterState &state, const Output &out);
    /// Whether lineFor() has returned a line yet.
    bool hasSpoken() const { return m_saidAs.has_value(); }

private:
    QString jsonLine(const ClusterState &state, const std::vector<Finding> &findings, const Change &change,
                     const std::vector<ChangeLine> &failovers) const;
    std::vector<ChangeLine> takeFailovers(const ClusterState &state);

    bool m_isJson;
    bool m_isQuiet;
    std::vector<Finding> m_said;   ///< as of the last line
    std::optional<State> m_saidAs; ///< as of the last line; absent: none yet
    EventDetector m_events;
    QDateTime m_changedAt;
    QString m_evidence; ///< as of the last line
};

} // namespace rollcall
