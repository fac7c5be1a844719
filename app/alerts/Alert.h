// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AbandonedProcedure.h"
#include "diagnosis/Diagnosis.h"
#include "incidents/Incident.h"

#include <QJsonObject>

namespace rollcall {

/// One piece of news, as AlertLedger yields it. Each channel words it.
struct Alert
{
    enum class Event { Opened, Changed, Resolved };

    Event event = Event::Opened;
    ClusterStatePtr state;
    Incident incident = {};
    ProblemSummary summary = {};         ///< in English, with the id by which the channel knows it
    std::optional<Problem> problem = {}; ///< absent if it is not there now, or the news is about the whole incident
    QString cause = {};                  ///< in full, in English
    bool beginsToComeAndGo = false;
    QString partOf = {};   ///< the id of the alert whose effect it turned out to be
    QJsonObject step = {}; ///< if it is about no incident, but a waiting step; see waitingStepOf()
};

/// What a webhook gets. It names the procedure that has left the problem behind, if that is among `abandoned`.
QJsonObject toJson(const Alert &alert, const std::vector<AbandonedProcedure> &abandoned = {});

} // namespace rollcall
