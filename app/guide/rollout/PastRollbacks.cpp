// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/PastRollbacks.h"

#include "guide/rollout/Journal.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/Hold.h"

#include <QDir>

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<PastRollback> pastRollbackOf(const RolloutState &state)
{
    const ProcedureRequest &request = state.plan->request;
    if (request.undo.isEmpty() || request.to.isEmpty())
        return std::nullopt;
    const QJsonObject account = priorAccountOf(*state.plan);
    PastRollback rollback{state.plan->cluster, request.to, state.startedAt};
    if (const QJsonObject hold = account[u"hold"].toObject(); !hold.isEmpty())
        rollback.cause = soak::reasonOf(hold);
    else
        rollback.cause.text = account[u"cause"].toString();
    return rollback;
}

std::vector<PastRollback> pastRollbacksIn(const QString &folder)
{
    constexpr qsizetype MostRead = 20;
    std::vector<PastRollback> found;
    const QStringList names =
        QDir(folder).entryList({rollbackJournalOf(u"*"_s)}, QDir::Files, QDir::Time).mid(0, MostRead);
    for (const QString &name : names) {
        const Result<std::vector<QJsonObject>> entries = Journal::read(folder + u'/' + name);
        const Result<RolloutState> state = entries ? rolloutFrom(entries.value()) : entries.error();
        if (const std::optional<PastRollback> rollback = state ? pastRollbackOf(state.value()) : std::nullopt)
            found.push_back(*rollback);
    }
    return found;
}

} // namespace rollcall
