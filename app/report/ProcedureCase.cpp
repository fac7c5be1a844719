// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/ProcedureCase.h"

#include "base/JournalEnding.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/RolloutReport.h"
#include "health/wording/Phrases.h"

#include <QDir>

namespace rollcall {

std::vector<ProcedureCase> proceduresIn(const QString &folder, const QString &cluster, qint64 from, qint64 to)
{
    std::vector<ProcedureCase> found;
    for (const QFileInfo &file : QDir(folder).entryInfoList({u'*' + journals::Ending}, QDir::Files)) {
        if (file.lastModified().toMSecsSinceEpoch() < from)
            continue;
        const auto entries = Journal::read(file.filePath());
        if (!entries || entries.value().empty() || entries.value().front()[u"plan"][u"cluster"] != cluster)
            continue;
        Result<RolloutState> state = rolloutFrom(entries.value());
        if (!state || state.value().startedAt.toMSecsSinceEpoch() > to)
            continue;
        const QDateTime last =
            std::max(state.value().startedAt, RolloutEvent::fromJson(entries.value().back()).value().utc);
        if (last.toMSecsSinceEpoch() >= from)
            found.push_back({file.filePath(), std::make_shared<const RolloutState>(std::move(state).value()), last});
    }
    return found;
}

AccountRow accountRowOf(const ProcedureCase &of, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    const RolloutState &state = *of.state;
    const ProcedurePlan &plan = *state.plan;
    AccountRow row{.procedure = of.journal,
                   .title = plan.title.in(wording.language()),
                   .severity = Severity::Info,
                   .begin = state.startedAt,
                   .end = of.lastAt,
                   .length = phrases.duration(std::chrono::seconds(state.startedAt.secsTo(of.lastAt)))};
    const bool isRollback = plan.isRollback();
    if (!plan.from.isEmpty() && !plan.to.isEmpty() && plan.from != plan.to &&
        (isRollback ? !plan.request.kind().isMaintenance() : plan.kind().isUpgrade()))
        row.title = phrases.say({isRollback ? QT_TRANSLATE_NOOP("Wording", "Rollback from {from} to {to}")
                                            : QT_TRANSLATE_NOOP("Wording", "Upgrade from {from} to {to}")},
                                {{"from", Wording::plain(plan.from)}, {"to", Wording::plain(plan.to)}});
    if (state.phase != RolloutPhase::Completed)
        row.title = phrases.say({state.isOver() ? QT_TRANSLATE_NOOP("Wording", "{title} (aborted)")
                                                : QT_TRANSLATE_NOOP("Wording", "{title} (not finished)")},
                                {{"title", row.title}});
    if (state.impact.failed > 0)
        row.impact = state.impact.requestsText().in(wording.language());
    if (state.impact.failedOfUsers > 0)
        row.failedRequests = state.impact.failedOfUsers;
    return row;
}

Account accountOf(const ProcedureCase &of, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    const RolloutState &state = *of.state;
    Account account{accountRowOf(of, wording)};
    account.figures = {{phrases.text({QT_TRANSLATE_NOOP("Wording", "Lasted")}),
                        exactLength(state.startedAt.secsTo(of.lastAt), wording)},
                       {phrases.text({QT_TRANSLATE_NOOP("Wording", "Who")}), phrases.list(state.people, 2)}};
    QStringList lines;
    for (const GuideText &line : experienceOf(state))
        lines << line.in(wording.language());
    account.row.impact = lines.join(u'\n');
    for (std::size_t i = 0; i < state.times.size(); ++i) {
        if (state.times[i].begunAt.isValid())
            account.timeline.push_back({state.times[i].begunAt, state.plan->steps[i].title.in(wording.language())});
    }
    if (state.isOver())
        account.timeline.push_back(
            {state.endedAt, phrases.text({state.phase == RolloutPhase::Completed
                                              ? QT_TRANSLATE_NOOP("Wording", "The procedure was completed")
                                              : QT_TRANSLATE_NOOP("Wording", "The procedure was aborted")})});
    return account;
}

QJsonObject caseJson(const ProcedureCase &of)
{
    QJsonObject json = accountJson(accountRowOf(of));
    json[u"procedure"] = of.state->plan->procedure;
    json[u"phase"] = phaseName(of.state->phase);
    json[u"closedAt"] = of.state->isOver() ? json.value(u"lastSeenAt") : QJsonValue();
    return json;
}

} // namespace rollcall
