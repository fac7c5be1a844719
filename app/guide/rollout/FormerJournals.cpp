// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/FormerJournals.h"

#include "guide/plan/LastingChanges.h"

#include <QRegularExpression>
#include <algorithm>

namespace rollcall::former {

using namespace Qt::StringLiterals;

namespace {

using Values = QMap<QString, QString>;

/// A value of a request: what an earlier release left on the hosts. That is a `download` in the old place, or also
/// `copies` of the installation, which 0.5 and earlier made instead of renaming, or a `database` that is not noted as
/// kept.
constexpr QLatin1StringView LeftoversKey("leftovers");
constexpr QLatin1StringView ConversionStep("convert-leftovers");

QString firstCapture(const QRegularExpression &pattern, std::span<const ProcedureStep> steps)
{
    for (const ProcedureStep &step : steps) {
        for (const ProcedureCommand &command : step.commands) {
            if (const QRegularExpressionMatch match = pattern.match(command.run); match.hasMatch())
                return match.captured(1);
        }
    }
    return {};
}

/// 0.1 recorded them only as patterns in its commands for nginx.
Values upstreamsOf(const ProcedurePlan &plan)
{
    static const QRegularExpression Upstream(uR"(server\\s\+(\S+:\d+)\[)"_s);
    static const QRegularExpression Escapes(uR"([][\\'])"_s);
    Values values;
    for (const ProcedureStep &step : plan.steps) {
        if (QString address = firstCapture(Upstream, {&step, 1}); !address.isEmpty() && !step.nodes.isEmpty())
            values.insert(step.nodes.front() + u".address"_s, address.remove(Escapes));
    }
    return values;
}

Values valuesBefore060(const ProcedurePlan &plan)
{
    const ProcedureRequest &request = plan.request;
    Values values = upstreamsOf(plan);
    values.insert(u"stopsProxy"_s, u"yes"_s);
    values.insert(u"isUndoneWithRestart"_s, u"no"_s);
    // 0.3 and earlier did not look for variables.
    if (!request.kind().isRepair() && request.strategy != "one-at-a-time"_L1 &&
        !request.values.contains(u"ownSettings"_s))
        values.insert(u"seeksVariables"_s, u"no"_s);
    // Nor did they note what a rollback loses.
    if (request.values.value(u"schema"_s, u"same"_s) != u"same" && !lastingChangesOf(plan, true).empty())
        values.insert(u"hasLosses"_s, u"yes"_s);
    return values;
}

/// 0.6 had other names for what it made.
Values namesOf060(const ProcedurePlan &plan)
{
    const QString stamp = plan.request.values.value(u"stamp"_s);
    if (plan.request.kind().isDatabaseUpgrade())
        return {{u"copyContainer"_s, u"postgres-"_s + stamp},
                {u"newCluster"_s, plan.request.values.value(u"pgCluster"_s, u"main"_s) + u'_' + stamp}};
    static const QRegularExpression Restored(uR"(([\w-]+)_restored_\d{8}T\d{6}Z)"_s);
    const QString database = firstCapture(Restored, plan.steps);
    if (database.isEmpty())
        return {};
    return {{u"restoredDb"_s, database + u"_restored_"_s + stamp}, {u"replacedDb"_s, database + u"_before_"_s + stamp}};
}

QString renamed(const QString &id, const QString &before, const QString &now)
{
    return id.section(u'.', -1) == before ? QString(id.chopped(before.size()) + now) : id;
}

/// The times of the step of this name that is about the node.
RolloutState::StepTimes timesOf(const RolloutState &journal, const QString &name, const QString &node)
{
    const std::vector<ProcedureStep> &steps = journal.plan->steps;
    const auto step = std::ranges::find_if(
        steps, [&](const ProcedureStep &each) { return each.name() == name && each.nodes.contains(node); });
    return step == steps.end() ? RolloutState::StepTimes() : journal.times[std::size_t(step - steps.begin())];
}

/// See LeftoversKey. Empty if there are none.
QString leftoversOf(const RolloutState &journal, bool isOf060)
{
    const ProcedurePlan &plan = *journal.plan;
    // Halfway back, only that note tells a copy that users wrote to from an unused one.
    if (!plan.request.undo.filter(u"start-on-copy"_s).isEmpty())
        return u"database"_s;
    if (!plan.request.kind().isUpgrade())
        return {};
    const auto step = std::ranges::find(plan.steps, u"prepare"_s, &ProcedureStep::name);
    const RolloutState::StepTimes prepare =
        step == plan.steps.end() ? RolloutState::StepTimes() : journal.times[std::size_t(step - plan.steps.begin())];
    if (!plan.isRollback() && !prepare.begunAt.isValid())
        return {};
    return !isOf060 && (plan.isRollback() || prepare.doneAt.isValid()) ? u"copies"_s : u"download"_s;
}

/// Before the round in which the program is next moved, so that no server is stopped for longer. A download can wait.
std::size_t placeOfConversion(const ProcedurePlan &plan, std::size_t next, bool hasCopies)
{
    const std::span left = std::span(plan.steps).subspan(next);
    const auto named = [&left](const QString &names) {
        return std::ranges::find_if(left, [&](const auto &step) { return names.split(u' ').contains(step.name()); });
    };
    auto place = hasCopies ? named(u"replace undo-start undo-replace"_s) : left.end();
    if (place == left.end())
        place = named(u"tidy undo-prepare undo-switch-database"_s);
    else if (place->round != 0 && !plan.isRollback())
        place = std::ranges::find(left, place->round, &ProcedureStep::round);
    return next + std::size_t(place - left.begin());
}

/// Says for each node how far the earlier release came.
ProcedureRequest conversionRequest(const ProcedurePlan &plan, const RolloutState &journal)
{
    ProcedureRequest request = plan.request;
    if (plan.isRollback() || request.values.value(LeftoversKey) != "copies"_L1)
        return request;
    for (const QString &node : plan.nodes) {
        const RolloutState::StepTimes replace = timesOf(journal, u"replace"_s, node);
        if (!replace.doneAt.isValid())
            request.values.insert(node + u".programIs"_s, replace.begunAt.isValid() ? u"mixed"_s : u"packed"_s);
    }
    return request;
}

} // namespace

std::shared_ptr<const ProcedurePlan> migrated(const RolloutState &journal)
{
    if (journal.plan->request.values.contains(RevisionKey))
        return journal.plan;
    auto plan = std::make_shared<ProcedurePlan>(*journal.plan);
    Values &own = plan->request.values;
    const bool isOf060 = own.take(u"isFormer"_s) == "no"_L1; // `yes` if 0.6 went on with an earlier one
    Values values = isOf060 ? namesOf060(*plan) : valuesBefore060(*plan);
    values.insert(u"stamp"_s, journal.startedAt.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'"_s));
    if (const QString leftovers = leftoversOf(journal, isOf060); !leftovers.isEmpty())
        values.insert(LeftoversKey, leftovers);
    values.insert(own);
    values.insert(RevisionKey, Revision);
    own = values;
    for (QString &id : plan->request.undo)
        id = successorOf(id);
    plan->request.undo.removeDuplicates();
    return plan;
}

void tellSharedCopy(ProcedureRequest &rollback, const RolloutState &journal)
{
    constexpr qint64 Slack = 2; // seconds, between the host's clock and this one
    const std::vector<ProcedureStep> &steps = journal.plan->steps;
    const auto copies = std::ranges::find(steps, rollback.kind().isRepair() ? u"stage-config"_s : u"backup-config"_s,
                                          &ProcedureStep::name);
    if (rollback.values.contains(u"copyMark"_s) || copies == steps.end())
        return;
    if (const RolloutState::StepTimes &times = journal.times[std::size_t(copies - steps.begin())];
        times.doneAt.isValid())
        rollback.values.insert(
            u"copiedBetween"_s,
            u"%1 %2"_s.arg(times.begunAt.toSecsSinceEpoch() - Slack).arg(times.doneAt.toSecsSinceEpoch() + Slack));
}

QString successorOf(const QString &id)
{
    return renamed(equalOf(id), u"copy-database"_s, u"switch-database"_s);
}

QString equalOf(const QString &id)
{
    return renamed(id, u"undo-copy-database"_s, u"undo-switch-database"_s);
}

Result<ProcedurePlan> withConversion(ProcedurePlan plan, std::size_t next, const RolloutState &journal,
                                     const ClusterFile &file)
{
    const QString leftovers = plan.request.values.value(LeftoversKey);
    const bool isInImage =
        leftovers != "database"_L1 && file.settings(TargetId{0}).install.kind == InstallSettings::Kind::Docker;
    if (leftovers.isEmpty() || isInImage || file.kubernetes ||
        std::ranges::count(plan.steps, ConversionStep, &ProcedureStep::name) > 0)
        return plan;
    const std::size_t place = placeOfConversion(plan, next, leftovers == "copies"_L1);
    if (place == plan.steps.size())
        return plan;
    const Result<ProcedureStep> made =
        ProcedureBook::builtIn(plan.product).value().stepAlone(ConversionStep, file, conversionRequest(plan, journal));
    if (!made) // only a product whose layout has changed has this step
        return made.error().code == "procedure.unknown"_L1 ? Result<ProcedurePlan>(plan) : made.error();
    ProcedureStep step = made.value();
    // The nodes are as the step before left them, or as the journal was interrupted.
    const ProcedureStep &around = plan.steps[place];
    const bool isInRound = plan.isRollback() || (place > 0 && plan.steps[place - 1].round == around.round);
    if (isInRound || timesOf(journal, around.name(), around.nodes.value(0)).begunAt.isValid()) {
        step.drained = around.drained;
        step.worked = around.worked;
        step.round = around.round;
    }
    step.isMixed = around.isMixed;
    plan.steps.insert(plan.steps.begin() + std::ptrdiff_t(place), step);
    return plan;
}

} // namespace rollcall::former
