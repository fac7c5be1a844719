// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/ProcedureDialogs.h"

#include "alerts/ClusterAlerts.h"
#include "guide/plan/PlanWording.h"
#include "guide/plan/Stages.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/rollout/ReportOutline.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/run/ScriptExport.h"
#include "platform/SavedFile.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QJsonDocument>
#include <QPointer>
#include <QTimer>
#include <ranges>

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
        add(each.host.isEmpty()
                ? ProcedureDialogs::tr("Not included: run this yourself on this computer")
                : ProcedureDialogs::tr("Not included: run this yourself on %1").arg(Wording::plain(each.host)),
            each.run);
    for (const StepOffer::Command &each : offer.commands) {
        const QString jump = each.remote.jumpHost.isEmpty() ? QString() : u"-J %1 "_s.arg(each.remote.jumpHost);
        add(each.remote.login == RemoteCommand::Here ? ProcedureDialogs::tr("On this computer")
            : !runsOverSsh(each.remote)              ? ProcedureDialogs::tr("To the API of %1, with Rollcall's token")
                                              .arg(Wording::plain(api::nodeOf(each.host)))
                                        : ProcedureDialogs::tr("On %1 (ssh %2)")
                                              .arg(Wording::plain(each.host), QString(jump + each.remote.login)),
            each.remote.shell);
    }
    return sections;
}

/// What is undone, then what is lost all the same.
std::vector<Prompts::Confirmation::Section> undoingSections(const Rollout &rollout)
{
    std::vector<Prompts::Confirmation::Section> sections;
    for (const ReportOutline::Section &each : undoingOf(rollout, words::wording())) {
        sections.push_back(
            {sections.empty() ? ProcedureDialogs::tr("What the rollback will do, in this order") : each.heading, {}});
        std::ranges::transform(each.lines, std::back_inserter(sections.back().lines), &ReportOutline::Line::text);
    }
    return sections;
}

} // namespace

ProcedureDialogs::ProcedureDialogs(const PageContext &context, GuideSessions &guide, Page &page)
    : m_clusters(context.clusters), m_prompts(context.prompts), m_guide(guide), m_page(page)
{}

void ProcedureDialogs::report(const Result<void> &result)
{
    if (!result)
        m_prompts.showError(&m_page, tr("This did not work"), result.error().message, {});
}

QString ProcedureDialogs::nameToType() const
{
    const auto file = m_clusters.state(m_page.cluster())->file;
    const bool isProduction = file->environment == ClusterFile::Environment::Production;
    return isProduction && !m_named.contains(m_page.cluster()) ? file->name : QString();
}

void ProcedureDialogs::start(const GuideDraft &draft, Milliseconds soak, bool runs)
{
    const ClusterHandle cluster(m_clusters, m_page.cluster());
    if (!draft.steps() || !draft.objection().isEmpty())
        return;
    const ProcedurePlan plan = *draft.steps();
    Prompts::Confirmation question{.title = guide_words::text(plan.title),
                                   .text = runs || nameToType().isEmpty() ? QString() : tr("This is production."),
                                   .confirm = !runs               ? tr("&Start")
                                              : draft.isUpgrade() ? tr("&Run the Upgrade")
                                                                  : tr("&Run"),
                                   .typed = nameToType()};
    if (!runs && plan.hasDowntime() && !draft.outline().answers.empty())
        question.text = QString(draft.outline().answers.at(0).text + u' ' + question.text).trimmed();
    const QStringList others =
        cluster.alerts() ? cluster.alerts()->plans().warnings(words::wording().language()) : QStringList();
    question.text = (others + QStringList{question.text}).join(u"\n\n");
    const PlanOutline outline = draft.outline();
    QStringList warnings;
    for (const Check &check : outline.checks) {
        if (check.result == Check::Result::Fail)
            warnings << check.message;
    }
    const bool hasFailedChecks = !warnings.isEmpty();
    if (!runs && !plan.hasDowntime() && !outline.answers.empty() &&
        outline.answers.at(0).tone == PlanOutline::Tone::Warning)
        warnings << outline.answers.at(0).text;
    std::ranges::transform(outline.circumstances, std::back_inserter(warnings), &PlanOutline::Line::text);
    std::ranges::transform(outline.warnings, std::back_inserter(warnings), &PlanOutline::Line::text);
    if (!warnings.isEmpty())
        question.sections.push_back({tr("Warnings"), warnings});
    QStringList tasks;
    std::ranges::transform(outline.first.lines, std::back_inserter(tasks), &PlanOutline::Line::text);
    if (runs && !tasks.isEmpty()) // the review asks whether they are done
        question.sections.push_back({outline.first.heading, tasks});
    for (const PlanOutline::Line &line : runs ? outline.purpose : std::vector<PlanOutline::Line>())
        question.text += u' ' + line.text;
    std::optional<RunScope> scope;
    if (runs) {
        const Result<void> possible = m_guide.isRehearsal(cluster) ? checkRehearsal(plan) : Result<void>();
        const Result<RunScope> all =
            possible ? RunScope::of(plan, 0, *m_clusters.state(cluster), m_guide.isRehearsal(cluster))
                     : possible.error();
        if (!all)
            return report(all.error());
        scope = all.value();
    }
    const auto begin = [this, cluster, plan, soak, scope, passwords = draft.passwords()] {
        const Result<void> started = cluster.isOpen() ? m_guide.start(cluster, plan, soak, passwords) : Result<void>();
        report(started);
        if (!started || !cluster.isOpen())
            return;
        m_named.insert(cluster);
        if (scope)
            std::ignore = m_guide.of(cluster)->perform({.kind = ProcedureAction::Kind::RunRest, .scope = scope});
    };
    GuideSection answers = guide_sections::answers(draft);
    for (GuideRow &row : answers.rows | std::views::drop(1)) // the plan has just given their reasons
        row.details.clear();
    if (scope)
        askForGoAhead({question, {}, answers, begin}, plan, *scope);
    else if (hasFailedChecks || !others.isEmpty() || !question.typed.isEmpty())
        m_prompts.confirm(&m_page, question, begin);
    else
        begin();
}

void ProcedureDialogs::askForGoAhead(Review review, const ProcedurePlan &plan, const RunScope &scope)
{
    review.listing = RunListing::of(plan, scope, words::wording().language());
    review.exported = [this, plan] { exportScripts(plan); };
    Q_EMIT reviewWanted(review);
}

void ProcedureDialogs::askForPassword(QStringList lines, std::function<void(const QString &)> done,
                                      std::function<void()> refused)
{
    lines << tr("Rollcall keeps it in memory for this procedure, and stores it nowhere.");
    Question question{.title = tr("Password for sudo"),
                      .text = lines.join(u'\n'),
                      .confirm = tr("&Go On"),
                      .typed = {},
                      .isSecret = true};
    question.refused = std::move(refused);
    m_prompts.askReason(&m_page, question, tr("Password"), 1, std::move(done));
}

void ProcedureDialogs::exportScripts(const ProcedurePlan &plan)
{
    const QString name = plan.procedure + u'-' + guide_words::inFileName(plan.cluster) + u"-scripts/"_s;
    m_prompts.askSaveFile(&m_page, tr("Name a new folder for the scripts"), name, [this, plan](const QString &folder) {
        const Result<void> written = rollcall::exportScripts(plan, folder);
        report(written);
        if (written)
            Q_EMIT m_page.announced(tr("Wrote %1").arg(folder));
    });
}

void ProcedureDialogs::act(const ProcedureAction &wanted)
{
    using enum ProcedureAction::Kind;
    constexpr int ShortestReason = 10; // as Rollout::overrideGate() requires
    const QPointer<GuideController> guide = m_guide.of(m_page.cluster());
    if (!guide)
        return;
    const Result<ProcedureAction> prepared = guide->prepare(wanted);
    if (!prepared)
        return report(prepared.error());
    const ProcedureAction &shown = prepared.value();
    if (shown.kind >= RunStep && shown.offer.commands.empty())
        return;
    const auto perform = [this, guide, shown, cluster = m_page.cluster()](const QString &reason = {}) {
        if (!guide)
            return;
        ProcedureAction action = shown;
        action.text = reason;
        if (action.kind >= RunRest)
            m_named.insert(cluster);
        const Result<ProofResult> done = guide->perform(action);
        if (!done && done.error().code == "rollback.changed"_L1)
            QTimer::singleShot(0, this, [this] { act({RollBack}); });
        else if (!done)
            report(done.error());
    };
    const auto decline = [guide, shown] { guide ? guide->decline(shown) : void(); };
    if (shown.kind == Password && guide->stop()) {
        QStringList lines;
        std::ranges::transform(guide->stop()->advice.details, std::back_inserter(lines), guide_words::text);
        return askForPassword(lines, perform, decline);
    }
    std::optional<Question> question = questionFor(*guide, shown);
    if (!question)
        return perform();
    question->refused = decline;
    if (shown.scope)
        askForGoAhead({*question, {}, {}, perform}, shown.wayBack ? *shown.wayBack : *guide->state().plan,
                      *shown.scope);
    else if (shown.kind == Override)
        m_prompts.askReason(&m_page, *question, tr("Reason"), ShortestReason, perform);
    else if (shown.kind == Abort)
        m_prompts.askReason(&m_page, *question, tr("Reason (optional)"), 0, perform);
    else
        m_prompts.confirm(&m_page, *question, perform);
}

std::optional<ProcedureDialogs::Question> ProcedureDialogs::questionFor(const GuideController &guide,
                                                                        const ProcedureAction &action) const
{
    using enum ProcedureAction::Kind;
    const RolloutState &state = guide.state();
    if (action.wayBack)
        return beforeRollback(guide, action);
    if (action.scope)
        return Question{.title = guide_words::text(state.plan->title),
                        .text = {},
                        .confirm = tr("&Run"),
                        .typed = nameToType(),
                        .destroys = state.current() && state.current()->traits.has(PlanTrait::AsksAgain)};
    if (!action.offer.commands.empty())
        return beforeStep(guide, action);
    if (action.kind == Abort)
        return Question{
            .title = tr("Abort"),
            .text = tr("End this procedure? It cannot be continued. The commands for undoing it are shown next."),
            .confirm = tr("&Abort"),
            .typed = {},
            .sections = undoingSections(guide.rollout()),
            .destroys = true};
    if (action.kind == Cancel || action.kind == Abandon)
        return Question{.title = action.kind == Abandon ? tr("Stop waiting") : tr("Stop the command"),
                        .text = action.kind == Abandon ? tr("The command may still be running, and its result will not "
                                                            "be recorded. Check the host before you run it again.")
                                                       : tr("This kills the command, with sudo if necessary, and skips "
                                                            "those after it. Its work may be left half done."),
                        .confirm = tr("&Stop"),
                        .typed = {},
                        .refuse = tr("Keep Waiting"),
                        .help = state.openRun() && state.openRun()->login == RemoteCommand::Here ? u"kubernetes"_s
                                                                                                 : u"run-a-step"_s};
    for (const GateStatus &each : guide.rollout().gates()) {
        if (action.kind == Override && each.gate.id == action.gate)
            return Question{
                .title = tr("Override"),
                .text =
                    tr("Go on although this is not proven? The reason stays visible to the end, and in the report."),
                .confirm = tr("&Override"),
                .typed = {},
                .sections = {{guide_words::gate(each.gate), {guide_words::text(each.result.evidence)}}}};
    }
    return std::nullopt;
}

ProcedureDialogs::Question ProcedureDialogs::beforeStep(const GuideController &guide,
                                                        const ProcedureAction &action) const
{
    const StepOffer &offer = action.offer;
    Question question{
        .title = guide_words::text(guide.state().current()->title),
        .text = action.kind == ProcedureAction::Kind::RunInTerminal ? tr("Open your terminal with these commands?")
                : offer.needsSsh()
                    ? tr("Run these commands, in this order? The first failure stops the rest. If ssh or sudo needs a "
                         "password, your terminal opens instead.")
                    : tr("Run these commands, in this order? The first failure stops the rest."),
        .confirm = tr("&Run"),
        .typed = nameToType(),
        .sections = consentDetails(offer),
        .refuse = tr("Cancel"),
        .help = offer.needsSsh() || offer.needsApi() ? u"run-a-step"_s : u"kubernetes"_s};
    if (!question.typed.isEmpty())
        question.text += u"\n\n"_s + tr("This is production.");
    return question;
}

ProcedureDialogs::Question ProcedureDialogs::beforeRollback(const GuideController &guide,
                                                            const ProcedureAction &action) const
{
    const ProcedurePlan back = action.wayBack.value_or(ProcedurePlan());
    std::vector<Question::Section> sections = undoingSections(guide.rollout());
    sections.front().lines.clear();
    for (const StepStage &stage : stagesOf(back))
        sections.front().lines << effectOf(stage, back, words::wording().language());
    QStringList text;
    if (back.hasDowntime())
        text << PlanWording(words::wording()).reason({PlanReason::Kind::Downtime});
    if (const GuideText schema = schemaNotice(back); !schema.isEmpty())
        text << guide_words::text(schema);
    if (const std::vector<GuideText> notices = lossNotices(back); !notices.empty() && sections.size() == 1)
        text << guide_words::text(notices.front());
    if (!action.scope)
        text << tr("This ends the procedure, and guides you back step by step. Nothing runs without your consent.");
    std::ranges::reverse(sections); // the steps would push the losses out of view
    if (const std::optional<StepAdvice> advice = schemaAdvice(guide.state(), *m_clusters.state(m_page.cluster()))) {
        sections.insert(sections.begin(), {guide_words::text(advice->headline), {}});
        std::ranges::transform(advice->details, std::back_inserter(sections.front().lines), guide_words::text);
    }
    Question question{.title = guide_words::text(back.title),
                      .text = text.join(u' '),
                      .confirm = tr("&Roll Back"),
                      .typed = {},
                      .sections = sections,
                      .destroys = true};
    if (action.scope) // the review lists the steps
        question.sections.pop_back();
    return question;
}

void ProcedureDialogs::save(const QString &title, const QString &name,
                            std::function<QByteArray(const QString &)> content)
{
    m_prompts.askSaveFile(&m_page, title, name, [this, content = std::move(content)](const QString &path) {
        if (path.isEmpty())
            return;
        if (const Result<void> saved = savePrivateFile(path, content(path)); !saved)
            m_prompts.showError(&m_page, tr("Cannot write the file"), tr("%1: %2").arg(path, saved.error().message),
                                {});
        else
            Q_EMIT m_page.announced(tr("Wrote %1").arg(path));
    });
}

void ProcedureDialogs::exportReport()
{
    const auto state = std::make_shared<const RolloutState>(m_guide.of(m_page.cluster())->state());
    const QString name = state->plan->procedure + u'-' + guide_words::inFileName(state->plan->cluster) + u'-' +
                         state->startedAt.toString(u"yyyy-MM-dd"_s);
    save(tr("Export the report"), name + u".html"_s, [state, utc = m_guide.utc()](const QString &path) {
        return path.endsWith(".json"_L1, Qt::CaseInsensitive)
                   ? QJsonDocument(reportJson(*state, utc)).toJson(QJsonDocument::Indented)
                   : reportHtml(*state, utc, words::wording().language()).toUtf8();
    });
}

} // namespace rollcall
