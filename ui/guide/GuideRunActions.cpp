// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The questions before a command runs on a host, or is stopped there.
#include "alerts/ClusterAlerts.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/run/RunListing.h"
#include "ui/guide/GoAheadDialog.h"
#include "ui/guide/GuideForm.h"
#include "ui/guide/GuidePage.h"
#include "ui/models/GuideWords.h"
#include "ui/models/Words.h"

#include <QPointer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<Prompts::Confirmation::Section> consentDetails(const StepOffer &offer)
{
    std::vector<Prompts::Confirmation::Section> sections;
    const auto add = [&sections](const QString &heading, const QString &command) {
        if (sections.empty() || sections.back().heading != heading)
            sections.push_back({heading, {}});
        sections.back().lines +=
            command.contains(u'\n') ? RunListing::linesOf(command) : QStringList{u"$ "_s + command};
    };

    for (const ProcedureCommand &each : offer.byHand)
        add(each.host.isEmpty() ? GuidePage::tr("Not included: run this yourself on this computer")
                                : GuidePage::tr("Not included: run this yourself on %1").arg(Wording::plain(each.host)),
            each.run);
    for (const StepOffer::Command &each : offer.commands) {
        const QString jump = each.remote.jumpHost.isEmpty() ? QString() : u"-J %1 "_s.arg(each.remote.jumpHost);
        add(each.remote.login == RemoteCommand::Here
                ? GuidePage::tr("On this computer")
                : GuidePage::tr("On %1 (ssh %2)").arg(Wording::plain(each.host), QString(jump + each.remote.login)),
            each.remote.shell);
    }
    return sections;
}

} // namespace

QString GuidePage::nameToType() const
{
    const auto file = m_clusters.state(m_cluster)->file;
    return file->environment == ClusterFile::Environment::Production && !m_named.contains(m_cluster) ? file->name
                                                                                                     : QString();
}

void GuidePage::start(bool runs)
{
    if (!m_draft.steps() || !m_draft.objection().isEmpty())
        return;
    const ProcedurePlan plan = *m_draft.steps();
    Prompts::Confirmation question{.title = guide_words::text(plan.title),
                                   .text = runs || nameToType().isEmpty() ? QString() : tr("This is production."),
                                   .confirm = runs ? tr("&Run") : tr("&Start"),
                                   .typed = nameToType()};
    if (plan.hasDowntime() && !m_draft.outline().answers.empty())
        question.text = QString(m_draft.outline().answers.at(0).text + u' ' + question.text).trimmed();
    const QStringList others =
        m_cluster.alerts() ? m_cluster.alerts()->plans().warnings(words::wording().language()) : QStringList();
    question.text = (others + QStringList{question.text}).join(u"\n\n");
    const PlanOutline outline = m_draft.outline();
    QStringList warnings;
    for (const Check &check : outline.checks) {
        if (check.result == Check::Result::Fail)
            warnings << check.message;
    }
    const bool hasFailedChecks = !warnings.isEmpty();
    if (!plan.hasDowntime() && !outline.answers.empty() && outline.answers.at(0).tone == PlanOutline::Tone::Warning)
        warnings << outline.answers.at(0).text;
    std::ranges::transform(outline.warnings, std::back_inserter(warnings), &PlanOutline::Line::text);
    if (!warnings.isEmpty())
        question.sections.push_back({tr("Warnings"), warnings});
    std::optional<RunScope> scope;
    if (runs) {
        const Result<void> possible = m_guide.isRehearsal(m_cluster) ? checkRehearsal(plan) : Result<void>();
        const Result<RunScope> all =
            possible ? RunScope::of(plan, 0, *m_clusters.state(m_cluster), m_guide.isRehearsal(m_cluster))
                     : possible.error();
        if (!all)
            return report(all.error());
        addGoAhead(question, scope.emplace(all.value()));
    }
    const auto begin = [this, cluster = m_cluster, plan, scope] {
        const Result<void> started = cluster.isOpen() ? m_guide.start(cluster, plan, m_form->soak()) : Result<void>();
        report(started);
        if (!started || !cluster.isOpen())
            return;
        m_named.insert(cluster);
        if (scope)
            m_guide.of(cluster)->run(*scope);
    };
    if (runs || hasFailedChecks || !others.isEmpty() || !question.typed.isEmpty())
        m_prompts.confirm(this, question, begin);
    else
        begin();
}

void GuidePage::runRest()
{
    const QPointer<GuideSession> running = session();
    const Result<RunScope> scope = running->scope();
    if (!scope)
        return report(scope.error());
    Prompts::Confirmation question{.title = guide_words::text(running->state().plan->title),
                                   .text = {},
                                   .confirm = tr("&Run"),
                                   .typed = nameToType()};
    const ProcedureStep *step = running->state().current();
    question.destroys = step && step->traits.has(PlanTrait::AsksAgain);
    addGoAhead(question, scope.value());
    m_prompts.confirm(this, question, [this, running, shown = scope.value()] {
        if (!running || running->state().isOver())
            return;
        m_named.insert(running->cluster());
        running->run(shown);
    });
}

std::function<void()> GuidePage::haltRun()
{
    const QPointer<GoAhead> run = session()->goAhead();
    const bool wasGoing = run && !session()->state().isOver() && run->halt();
    return [run, wasGoing] {
        if (wasGoing && run && run->stop() && run->stop()->kind == RunStop::Kind::Halted)
            run->goOn();
    };
}

void GuidePage::runStep(const QString &action)
{
    const bool isInTerminal = action == "terminal"_L1;
    const QPointer<GuideSession> running = session();
    const StepOffer offer = running->runner().offer(action == "rerun"_L1);
    if (offer.commands.empty())
        return;
    const ProcedureStep &step = *running->state().current();
    Prompts::Confirmation question{
        .title = guide_words::text(step.title),
        .text = isInTerminal ? tr("Open your terminal with these commands?")
                : offer.limit == Milliseconds(0)
                    ? tr("Run these commands, in this order? The first failure stops the rest. If ssh or sudo needs a "
                         "password, your terminal opens instead.")
                : !offer.needsSsh()
                    ? tr("Run these commands, in this order? The first failure stops the rest, and each may "
                         "take up to %1.")
                          .arg(words::wording().duration(offer.limit))
                    : tr("Run these commands, in this order? The first failure stops the rest, and each may "
                         "take up to %1. If ssh or sudo needs a password, your terminal opens instead.")
                          .arg(words::wording().duration(offer.limit)),
        .confirm = tr("&Run"),
        .typed = {},
        .sections = consentDetails(offer),
        .refuse = tr("Cancel"),
        .help = offer.needsSsh() ? u"run-a-step"_s : u"kubernetes"_s};
    question.typed = nameToType();
    if (!question.typed.isEmpty())
        question.text += u"\n\n"_s + tr("This is production.");
    m_prompts.confirm(this, question, [this, running, offer, isInTerminal] {
        if (!running)
            return;
        m_named.insert(running->cluster());
        report(isInTerminal ? running->runner().runInTerminal(offer) : running->runner().run(offer));
    });
}

void GuidePage::stopRun(bool isAbandoned)
{
    const CommandRun *run = session()->state().openRun();
    const Prompts::Confirmation question{
        .title = isAbandoned ? tr("Stop waiting") : tr("Stop the command"),
        .text = isAbandoned ? tr("The command may still be running, and its result will not "
                                 "be recorded. Check the host before you run it again.")
                            : tr("This kills the command, with sudo if necessary, and skips "
                                 "those after it. Its work may be left half done."),
        .confirm = tr("&Stop"),
        .typed = {},
        .refuse = tr("Keep Waiting"),
        .help = run && run->login == RemoteCommand::Here ? u"kubernetes"_s : u"run-a-step"_s};
    m_prompts.confirm(this, question,
                      [running = QPointer(session()), runs = session()->state().runs.size(), isAbandoned] {
                          if (running && isAbandoned && running->state().runs.size() == runs)
                              running->runner().abandon();
                          else if (running && !isAbandoned)
                              running->runner().cancel();
                      });
}

} // namespace rollcall
