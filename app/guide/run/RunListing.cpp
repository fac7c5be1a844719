// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/RunListing.h"

#include "guide/gates/GateWording.h"
#include "guide/plan/Stages.h"
#include "guide/procedure/ScriptFiles.h"
#include "guide/rollout/HostLock.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class Lister
{
public:
    explicit Lister(const Wording::Language &language) : m_language(language) {}

    QString say(const char *text, QJsonObject values = {}) const
    {
        return guideText(text, std::move(values)).in(m_language);
    }
    QString titleOf(const RunScope::Step &step) const
    {
        return (step.number > 0 ? u"%1. "_s.arg(step.number) : QString()) + step.title.in(m_language);
    }

    RunListing::Step logins(const std::vector<StepOffer::Command> &checks) const
    {
        RunListing::Step step{say(QT_TRANSLATE_NOOP("Wording", "First, to test the logins"))};
        for (const StepOffer::Command &each : checks) {
            const QString jump = each.remote.jumpHost.isEmpty() ? QString() : u"-J %1 "_s.arg(each.remote.jumpHost);
            step.scripts.push_back({say(QT_TRANSLATE_NOOP("Wording", "On {host} (ssh {login}):"),
                                        {{u"host"_s, each.host}, {u"login"_s, QString(jump + each.remote.login)}}),
                                    each.remote.shell, u"%1 (ssh %2%3)"_s.arg(each.host, jump, each.remote.login)});
        }
        return step;
    }

    RunListing::Stage stage(const std::vector<StepStage> &turns, const ProcedurePlan &plan, const RunScope &scope)
    {
        const StepStage &first = turns.front();
        RunListing::Stage stage{first.name.in(m_language)};
        if (turns.size() > 1)
            stage.heading = say(QT_TRANSLATE_NOOP("Wording", "{first}, then in turn {nodes}"),
                                {{u"first"_s, stage.heading}, {u"nodes"_s, namesValue(laterNodesOf(turns))}});
        for (std::size_t i = first.first; i < first.end; ++i) {
            std::vector<Use> uses;
            for (const StepStage &turn : turns) {
                if (const RunScope::Step *step = scope.find(plan.steps[turn.first + i - first.first].id)) {
                    for (const StepOffer::Command &command : step->commands)
                        uses.push_back({command, turns.size() > 1 ? turn.nodes : QStringList{command.host}});
                }
            }
            const ProcedureStep &step = plan.steps[i];
            stage.steps.push_back(
                {titleOf({step.id, i + 1, step.title, {}}), step.why.in(m_language), scriptsOf(uses)});
            if (step.traits.has(PlanTrait::Migrates))
                effects << QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Applies any migrations to the database."));
        }
        return stage;
    }

    /// Leaves out the steps whose commands are listed already, which is usual.
    RunListing::Stage onHold(const RunScope &scope)
    {
        RunListing::Stage stage{say(QT_TRANSLATE_NOOP("Wording", "Only on a hold"))};
        for (const RunScope::Step &step : scope.onHold) {
            std::vector<Use> uses;
            uses.reserve(step.commands.size());
            for (const StepOffer::Command &command : step.commands)
                uses.push_back({command, {command.host}});
            if (!std::ranges::all_of(uses, [this](const Use &use) { return m_listed.contains(use.key()); }))
                stage.steps.push_back({titleOf(step), {}, scriptsOf(uses)});
        }
        return stage;
    }

    /// Of the scripts that were listed so far, in English.
    QStringList effects;

private:
    struct Use
    {
        StepOffer::Command command;
        QStringList about; ///< the nodes

        QString key() const { return command.host + u'\n' + command.remote.shell; }
    };

    std::vector<RunListing::Script> scriptsOf(const std::vector<Use> &uses)
    {
        std::vector<RunListing::Script> scripts;
        std::vector<procedures::ScriptParts> shown;
        std::vector<QStringList> hosts;
        for (const Use &use : uses) {
            const RemoteCommand &remote = use.command.remote;
            const procedures::ScriptParts parts = procedures::partsOf(remote.shell);
            const auto at =
                std::size_t(std::ranges::find(shown, parts.rest, &procedures::ScriptParts::rest) - shown.begin());
            if (at == shown.size()) {
                shown.push_back(parts);
                scripts.push_back({{}, remote.shell});
                hosts.emplace_back();
            } else if (parts.values != shown[at].values) {
                QStringList own = parts.values;
                own.removeIf([&](const QString &value) { return shown[at].values.contains(value); });
                scripts[at].variants.push_back({say(QT_TRANSLATE_NOOP("Wording", "For {nodes}, with these values:"),
                                                    {{u"nodes"_s, namesValue(use.about)}}),
                                                own, remote.shell});
            }
            hosts[at] << (remote.login == RemoteCommand::Here ? QString() : use.command.host);
            m_listed.insert(use.key());
            if (!parts.effect.isEmpty())
                effects << parts.effect;
        }
        for (std::size_t i = 0; i < scripts.size(); ++i) {
            hosts[i].removeDuplicates();
            scripts[i].where = on(hosts[i]);
            scripts[i].hosts = hosts[i].join(u", "_s);
        }
        return scripts;
    }

    QString on(QStringList hosts) const
    {
        if (std::ranges::none_of(hosts, &QString::isEmpty, api::nodeOf)) {
            std::ranges::transform(hosts, hosts.begin(), api::nodeOf);
            return say(QT_TRANSLATE_NOOP("Wording", "To the API of {nodes}, with Rollcall's token:"),
                       {{u"nodes"_s, hosts.join(u", "_s)}});
        }
        return hosts.front().isEmpty()
                   ? say(QT_TRANSLATE_NOOP("Wording", "On this computer:"))
                   : say(QT_TRANSLATE_NOOP("Wording", "On {hosts}:"),
                         {{u"hosts"_s, hosts.size() > 5 ? QJsonValue(hosts.join(u", "_s)) : namesValue(hosts)}});
    }

    const Wording::Language &m_language;
    QSet<QString> m_listed;
};

} // namespace

QStringList RunListing::linesOf(const QString &shell)
{
    QStringList lines = shell.split(u'\n');
    for (QString &line : lines)
        line.prepend(&line == &lines.front() ? u"$ " : u"> ");
    return lines;
}

RunListing RunListing::of(const ProcedurePlan &plan, const RunScope &scope, const Wording::Language &language)
{
    Lister lister(language);
    RunListing listing;
    listing.isRehearsal = scope.isRehearsal;
    listing.lead = lister.say(
        scope.isRehearsal
            ? QT_TRANSLATE_NOOP("Wording", "This is a rehearsal: the built-in cluster acts out each step, and "
                                           "none of these commands is run.")
            : QT_TRANSLATE_NOOP("Wording", "Rollcall runs these commands and no others, each step as soon as "
                                           "it is safe. It stops at anything unexpected, and never retries "
                                           "or rolls back by itself."));
    if (std::ranges::any_of(scope.checks, [](const auto &check) { return hostLock::isNeededBy(check.remote.shell); }))
        listing.lead +=
            u' ' + lister.say(QT_TRANSLATE_NOOP(
                       "Wording", "Each host where it uses sudo stays locked to other runs until this one ends."));
    if (!scope.onHold.empty())
        listing.lead +=
            u' ' +
            lister.say(QT_TRANSLATE_NOOP(
                "Wording",
                "If the change proves worse, Rollcall keeps users from the changed node where it can, and stops."));
    for (const Gate &gate : scope.questions)
        listing.questions << gate.question.in(language);
    const auto remark = [&](const char *heading, const QStringList &lines) {
        if (!lines.isEmpty())
            listing.remarks.push_back({lister.say(heading), lines});
    };
    QStringList unseen;
    for (const Gate &gate : scope.unseen)
        unseen << conditionText(gate, language);
    remark(QT_TRANSLATE_NOOP("Wording", "The run goes on without these checks if Rollcall cannot see them"), unseen);
    QStringList tasks;
    for (const PlanTask &task : scope.tasks) {
        QStringList sentences{task.title, task.action};
        if (!task.condition.isEmpty())
            sentences.prepend(
                lister.say(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."), {{u"value"_s, task.condition}}));
        tasks << sentences.join(u' ') << task.sql.split(u'\n', Qt::SkipEmptyParts);
    }
    remark(
        QT_TRANSLATE_NOOP("Wording", "The run does not wait for these tasks. To do them in between, go step by step"),
        tasks);
    QStringList yours;
    for (const RunScope::Step &step : scope.yours)
        yours << lister.titleOf(step);
    remark(QT_TRANSLATE_NOOP("Wording", "Stay close: the run waits for you at these steps"), yours);
    remark(QT_TRANSLATE_NOOP("Wording", "Rollcall asks again before this step"),
           scope.until ? QStringList{lister.titleOf(*scope.until)} : QStringList());

    listing.logins = lister.logins(scope.checks);
    for (const auto &turns : foldedStagesOf(plan, scope.first, scope.until ? scope.until->number - 1 : SIZE_MAX))
        listing.stages.push_back(lister.stage(turns, plan, scope));
    if (RunListing::Stage held = lister.onHold(scope); !held.steps.empty())
        listing.stages.push_back(std::move(held));
    lister.effects.removeDuplicates();
    std::ranges::stable_partition(lister.effects, [](const QString &each) { return !each.startsWith("Changes "_L1); });
    for (const QString &effect : std::as_const(lister.effects))
        listing.effects << GuideText{effect}.in(language);
    return listing;
}

} // namespace rollcall
