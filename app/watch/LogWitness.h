// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ReadFacts.h"
#include "logs/LogIndex.h"

#include <QHash>
#include <QJsonObject>

namespace rollcall {

struct Activity;
struct PartKind;

/// An entry that shows an attempt, and how it went.
struct LoggedAttempt
{
    std::size_t row = 0;
    QString topic; ///< see logTopicOf()
    const PartKind *part = nullptr;
    const Activity *activity = nullptr;
    bool hasWorked = false;
    qint64 workedAt = 0; ///< of a part's failure; see featureWorkedAt()
};

/// Oldest first. The failures are all entries that the judge of logs weighs.
std::vector<LoggedAttempt> attemptsIn(const LogIndex &index, qint64 now);
/// Whether a healthy server logs it now and then: a cancelled upload, a slow search, a client that the proxy turns
/// away.
bool isOfOneRequest(Code code, const Evidence &evidence);
/// The activity that the entry's own structure shows to have failed; may be null.
const Activity *failedActivity(const LogIndex &index, const LogEntry &entry);
/// `activity`, `from`, `to`, and how many attempts `failed`. Leaves out those up to `after` and to their activity's
/// time in `told`, which moves on.
std::vector<LoggedOutcome> outcomesOf(const LogIndex &index, const std::vector<LoggedAttempt> &attempts, qint64 after,
                                      QHash<QString, qint64> &told);

} // namespace rollcall
