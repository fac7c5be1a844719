// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "health/model/ClusterState.h"
#include "health/wording/Wording.h"
#include "incidents/Incident.h"

#include <QCoreApplication>

namespace rollcall {

/// The text of a notice below its title, which has the cause.
/// Plain text in the person's language.
class NoticeBody final
{
    Q_DECLARE_TR_FUNCTIONS(NoticeBody)

public:
    /// What users notice, the first evidence, the first step and the footing.
    static QString ofProblem(const Wording &wording, const Problem &problem, Incident incident,
                             const ClusterStatePtr &state, const QDateTime &now);
    /// The first recommended step, with its command on a separate line. Empty if the incident's nodes
    /// are no longer in the file.
    static QString whatToDo(const Wording &wording, const Incident &incident, const ClusterStatePtr &state);
    /// When it began, and how many nodes are affected: `Since 14:02 · 1 of 5 nodes`. `state` may be null.
    static QString footing(const Incident &incident, const ClusterStatePtr &state, const QDateTime &now);

private:
    static QString stepLines(const Step &first);
};

} // namespace rollcall
