// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/StagedUpgrade.h"

#include "cluster/ProductProfile.h"
#include "guide/gates/BackgroundMigrations.h"
#include "guide/plan/Maintaining.h"
#include "guide/plan/PackageFacts.h"
#include "health/wording/Phrases.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QString postgresToCheck(const Preparation &made, const UpgradeData &data, const ClusterFacts &facts)
{
    const QString postgres = u"PostgreSQL"_s;
    if (made.plan.path.empty() || facts.value(postgres).toInt() > 0)
        return {};
    QString least;
    for (const Minimum &minimum : data.minimums) {
        if (made.plan.from < minimum.minor && minimum.minor <= made.plan.path.front().version)
            least = minimum.needs.value(postgres, least);
    }
    return least;
}

void prepareStage(Preparation &made, const ClusterState &state, const PlanInput &input, const UpgradeData &data,
                  const Wording &wording)
{
    using Kind = PlanReason::Kind;
    using enum PlanReason::Weight;
    Plan &plan = made.plan;
    addReason(plan, {Kind::Untried, Remark, {{u"product"_s, profileOf(plan.product).displayName}}});
    if (plan.path.empty())
        return;

    if (!hasDowntime(plan) && input.nodes.size() < 2)
        addReason(plan, {Kind::OneWebNode, Refusal});
    if (const GateResult seen = judgeBackgroundMigrations(state); !seen.holds())
        addReason(plan, {Kind::BackgroundMigrations,
                         seen.isForPerson ? Remark : Refusal,
                         {{u"seen"_s, seen.evidence.in(wording.language())}}});

    QMap<QString, QString> &values = made.stage.values;
    values.insert(u"edition"_s, input.facts.value(u"edition"_s) == u"enterprise" ? u"ee"_s : u"ce"_s);
    values.insert(u"hosts"_s, input.facts.value(u"nodes"_s));
    skipGuests(made.stage, state);
    for (const QString &guest : guestsOf(state))
        values.insert(guest + u".isGuest"_s, u"yes"_s);
    if (input.facts.contains(u"pgbouncer"_s))
        values.insert(u"pgbouncer"_s, input.facts.value(u"pgbouncer"_s));
    if (input.facts.value(u"database"_s) == u"external")
        values.insert(u"hasExternalDatabase"_s, u"yes"_s);
    const PlanStage &stage = plan.path.front();
    values.insert(u"release"_s, stage.version.release());
    for (const PlanNote &row : plan.notes) {
        if (!row.note.sets.isEmpty() && row.stage == stage && row.part != PlanNote::Part::NotConcerned)
            values.insert(row.note.sets, u"yes"_s);
    }
    if (const QString least = postgresToCheck(made, data, input.facts); !least.isEmpty()) {
        values.insert(u"checksPostgres"_s, u"yes"_s);
        values.insert(u"postgres"_s, least.section(u'.', 0, 0));
    }
}

QString stageNotice(const Plan &plan, const Wording &wording)
{
    if (plan.path.size() < 2 || plan.decision == Plan::Decision::Refuse)
        return {};
    return Phrases(wording.language(), nullptr)
        .say({QT_TRANSLATE_NOOP("Wording", "Each stage is an upgrade of its own. These steps only lead to {stage}, so "
                                           "plan again afterwards to reach {to}.")},
             {{"stage", plan.path.front().toString()}, {"to", plan.path.back().advised()}});
}

Result<void> checkStage(const Preparation &made)
{
    if (!findReason(made.plan, PlanReason::Kind::Untried))
        return {};
    if (!made.plan.from)
        return Error{
            u"procedure.value"_s,
            u"the running version is unknown, and so is the path; add a token to the cluster file, or turn on the metrics"_s};
    if (made.file->kubernetes)
        return Error{u"procedure.install"_s,
                     u"there are no steps for this upgrade on Kubernetes; follow the vendor's"_s};
    return {};
}

} // namespace rollcall
