// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does on the guide page.
#include "guide/plan/PlanWording.h"
#include "guide/plan/Stages.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/run/KeptFetch.h"
#include "platform/SavedFile.h"
#include "trust/HostAgreement.h"
#include "ui/guide/GoAheadDialog.h"
#include "ui/guide/GuidePage.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/TrialDialog.h"
#include "ui/models/GuideSections.h"
#include "ui/models/GuideWords.h"
#include "ui/models/Words.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/Speech.h"

#include <QApplication>
#include <QClipboard>
#include <QJsonDocument>
#include <QPointer>
#include <QRegularExpression>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// As required by Rollout::overrideGate().
constexpr int ShortestReason = 10;

/// For a file name.
QString fileWord(const QString &text)
{
    static const QRegularExpression others(u"[^\\w.-]+"_s, QRegularExpression::UseUnicodePropertiesOption);
    return QString(text).replace(others, u"-"_s).left(60);
}

QStringList linesOf(const std::vector<GuideRow> &rows)
{
    QStringList lines;
    for (const GuideRow &row : rows)
        lines << row.text << row.details;
    return lines;
}

/// What is undone, then what is lost all the same.
std::vector<Prompts::Confirmation::Section> withLosses(Prompts::Confirmation::Section undone, const Rollout &rollout)
{
    std::vector sections{std::move(undone)};
    if (const GuideSection lost = guide_sections::losses(rollout); !lost.rows.empty())
        sections.push_back({lost.heading, linesOf(lost.rows)});
    return sections;
}

} // namespace

void GuidePage::report(const Result<void> &result)
{
    if (!result)
        m_prompts.showError(this, tr("This did not work"), result.error().message, {});
}

void GuidePage::copy(const QString &command)
{
    QApplication::clipboard()->setText(command);
    Q_EMIT announced(tr("Copied the command."));
}

void GuidePage::act(const QString &action, const QString &row)
{
    if (action == "open"_L1)
        Q_EMIT openWanted();
    if (!m_cluster.isOpen())
        return;
    if (action == "stage"_L1 || action == "finish"_L1)
        m_draft.setVersion(row);
    else if (action == "result"_L1 || action == "forget"_L1)
        changeTrial(action);
    else if (action == "continue"_L1)
        report(m_guide.resume(m_cluster, row));
    else if (action == "major"_L1)
        m_draft.allowUnknownMajor();
    else if (action == "upgrade-database"_L1 || action == "restore"_L1)
        reveal({.search = action + u' ' + row});
    else if (action == "backup"_L1)
        reveal({.search = action});
    else if (action == "hosts"_L1)
        readHosts(true);
    else if (action == "kept"_L1)
        askForKept();
    else if (action == "check"_L1)
        checkAgain();
    else if (action == "aside"_L1)
        report(m_guide.setAside(row));
    else if (action == "output"_L1) {
        Q_EMIT announced(m_draft.addOutput(row, m_sheet->fieldText(row)));
    } else if (!session()) {
        return;
    } else if (action == "rehearse"_L1)
        rehearse();
    else if (action == "run"_L1 || action == "rerun"_L1 || action == "terminal"_L1)
        runStep(action);
    else if (action == "cancel"_L1 || action == "abandon"_L1)
        stopRun(action == "abandon"_L1);
    else if (action == "drain"_L1)
        report(session()->rollout().setAside());
    else if (action == "run-all"_L1)
        runRest();
    else if (action == "go-on"_L1 && session()->goAhead())
        session()->goAhead()->goOn();
    else if (action == "by-hand"_L1)
        session()->endRun();
    else if (action == "export"_L1)
        exportReport();
    else if (action == "resume"_L1 || action == "deny"_L1)
        pauseOrResume();
    else if (action == "abort"_L1)
        abort();
    else if (action == "confirm"_L1)
        report(session()->rollout().confirm(row));
    else if (action == "prove"_L1)
        prove(row);
    else if (action == "override"_L1)
        overrideGate(row);
}

void GuidePage::checkAgain()
{
    Q_EMIT probeWanted();
    if (!session())
        readHosts(false);
}

void GuidePage::changeTrial(const QString &action)
{
    // By the time a trial ends, another cluster may be shown, or this one closed.
    const auto keep = [this, path = m_guide.trialPath(m_cluster)](const std::optional<TrialResult> &trial) {
        report(m_guide.keepTrial(path, trial));
    };
    if (action == "forget"_L1) {
        m_prompts.confirm(this,
                          {.title = tr("Forget the trial"),
                           .text = tr("Its result is deleted, and the plan goes back to guesses."),
                           .confirm = tr("&Forget"),
                           .typed = {}},
                          [keep] { keep(std::nullopt); });
    } else if (action == "result"_L1) {
        m_prompts.askOpenFile(this, tr("Open the result of a trial"), [this, keep](const QString &path) {
            if (path.isEmpty())
                return;
            const Result<TrialResult> trial = loadTrialResult(path);
            trial ? keep(trial.value()) : report(trial.error());
        });
    } else if (m_draft.prepared()) {
        auto *dialog = new TrialDialog(m_theme, m_draft.prepared()->stage.to, window());
        if (!m_guide.isRehearsal(m_cluster))
            dialog->offerFetch(m_guide.clock(), trialInputs(*m_draft.prepared()), nameToType());
        connect(dialog, &TrialDialog::tried, this, keep);
        dialog->show();
    }
}

void GuidePage::rehearse()
{
    if (!session()->state().current())
        return;
    m_rehearsed = session()->state().current()->id;
    m_guide.rehearse(m_cluster, [page = QPointer<GuidePage>(this), cluster = m_cluster](const Result<void> &done) {
        if (!page)
            return;
        page->report(done);
        if (!done)
            page->m_rehearsed.clear();
        page->showStep();
        if (done && cluster.isOpen()) {
            speech::say(*page, tr("Done on the built-in cluster."));
            page->m_clusters.probeNow(cluster, {});
        }
    });
}

void GuidePage::prove(const QString &gate)
{
    const QString output = pasted(gate);
    if (output.trimmed().isEmpty()) {
        Q_EMIT announced(tr("Paste the output of the command first."));
        return;
    }
    const Result<ProofResult> proof = session()->rollout().prove(gate, output);
    if (!proof) {
        report(proof.error());
        return;
    }
    m_sheet->clearField(gate);
    m_question->clearField(gate);
    Q_EMIT announced(guide_words::text(proof.value().evidence));
}

void GuidePage::overrideGate(const QString &gate)
{
    const std::vector<GateStatus> &gates = session()->rollout().gates();
    const auto status =
        std::find_if(gates.begin(), gates.end(), [&gate](const GateStatus &each) { return each.gate.id == gate; });
    if (status == gates.end())
        return;
    const Prompts::Confirmation question{
        .title = tr("Override"),
        .text = tr("Go on although this is not proven? The reason stays visible to the end, and in the report."),
        .confirm = tr("&Override"),
        .typed = {},
        .sections = {{guide_words::gate(status->gate), {guide_words::text(status->result.evidence)}}}};
    m_prompts.askReason(this, question, tr("Reason"), ShortestReason, [this, gate](const QString &reason) {
        if (GuideSession *running = session())
            report(running->rollout().overrideGate(gate, reason));
    });
}

void GuidePage::pauseOrResume()
{
    if (GuideSession *running = session())
        report(running->state().isPaused ? running->rollout().resume() : running->rollout().pause());
}

void GuidePage::abort()
{
    const GuideSession *running = session();
    if (!running)
        return;
    const std::function<void()> goOn = haltRun();
    session()->runner().dropUnsent();
    if (running->state().openRun())
        return report(Error{{}, tr("A command is still running. Wait for it or stop it before you abort.")});
    QStringList lines = linesOf(guide_sections::undo(running->rollout()));
    if (lines.isEmpty())
        lines << tr("Nothing.");
    const Prompts::Confirmation question{
        .title = tr("Abort"),
        .text = tr("End this procedure? It cannot be continued. The commands for undoing it are shown next."),
        .confirm = tr("&Abort"),
        .typed = {},
        .sections = withLosses({tr("To be undone, in this order"), lines}, running->rollout()),
        .refused = goOn,
        .destroys = true};
    m_prompts.askReason(this, question, tr("Reason (optional)"), 0, [this](const QString &reason) {
        if (GuideSession *session = m_guide.of(m_cluster))
            report(session->rollout().abort(reason));
    });
}

void GuidePage::rollBack()
{
    if (!session())
        return;
    const std::function<void()> goOn = haltRun();
    if (!session()->state().isOver() && session()->state().openRun())
        return report(Error{{}, tr("A command is still running. Wait for it or stop it, then roll back.")});
    const Result<ProcedurePlan> back = session()->wayBack();
    if (!back) {
        goOn();
        return report(back.error());
    }
    // What Rollcall ran by itself, it also takes back by itself.
    std::optional<RunScope> scope;
    if (const Result<RunScope> all =
            RunScope::of(back.value(), 0, *m_clusters.state(m_cluster), m_guide.isRehearsal(m_cluster));
        all && session()->goAhead())
        scope = all.value();
    QStringList lines;
    for (const StepStage &stage : stagesOf(back.value()))
        lines << effectOf(stage, back.value(), words::wording().language());
    QStringList text;
    if (!scope)
        text << tr("This ends the procedure, and guides you back step by step. Nothing runs without your consent.");
    if (const std::vector<GuideText> notices = lossNotices(back.value());
        !notices.empty() && guide_sections::losses(session()->rollout()).rows.empty())
        text.prepend(guide_words::text(notices.front()));
    if (const GuideText schema = schemaNotice(back.value()); !schema.isEmpty())
        text.prepend(guide_words::text(schema));
    if (back.value().hasDowntime())
        text.prepend(PlanWording(words::wording()).reason({PlanReason::Kind::Downtime}));
    auto sections = withLosses({tr("To be undone, in this order"), lines}, session()->rollout());
    std::ranges::reverse(sections); // the steps would push the losses out of view
    if (const std::optional<StepAdvice> advice = schemaAdvice(session()->state(), *m_clusters.state(m_cluster))) {
        sections.insert(sections.begin(), {guide_words::text(advice->headline), {}});
        std::ranges::transform(advice->details, std::back_inserter(sections.front().lines), guide_words::text);
    }
    Prompts::Confirmation question{.title = guide_words::text(back.value().title),
                                   .text = text.join(u' '),
                                   .confirm = tr("&Roll Back"),
                                   .typed = {},
                                   .sections = sections,
                                   .refused = goOn,
                                   .destroys = true};
    if (scope)
        addGoAhead(question, *scope);
    m_prompts.confirm(this, question, [this, running = QPointer(session()), scope, shown = back.value()] {
        if (!running)
            return;
        if (scope && running == session() && !running->isWayBack(shown))
            return QTimer::singleShot(0, this, &GuidePage::rollBack);
        const ClusterKey cluster = running->cluster();
        const Result<void> turned = m_guide.rollBack(cluster);
        report(turned);
        if (turned && scope)
            m_guide.of(cluster)->run(*scope);
    });
}

void GuidePage::readHosts(bool mayAsk)
{
    if (!m_guide.hosts() || !m_clusters.whyNotAsked(m_cluster).isEmpty())
        return;
    const auto read = [this] { m_draft.readHosts(*m_guide.hosts()); };
    AgreementRequest request = mayAsk ? m_clusters.awaitedForHosts(m_cluster) : AgreementRequest();
    if (mayAsk && request.agreements.empty() && m_draft.lacksInstallation()) {
        request.agreements = installationAgreements(*m_clusters.state(m_cluster)->file);
        for (const Agreement &each : request.agreements)
            request.groups.push_back({{each}, {{each.to}}});
    }
    if (request.agreements.empty())
        read();
    else
        askForHosts(this, m_prompts, m_clusters, request, read);
}

void GuidePage::askForKept()
{
    if (!m_guide.hosts() || !m_draft.prepared() || !m_draft.prepared()->cleanUp)
        return;
    AgreementRequest request;
    for (const KeptFetch::Request &each :
         KeptFetch::requestsFor(*m_draft.prepared()->cleanUp, *m_draft.state()->file)) {
        const Agreement &agreement = request.agreements.emplace_back(agreementOn(each.machine, each.command));
        request.groups.push_back({{agreement}, {{agreement.to}}});
    }
    askForHosts(this, m_prompts, m_clusters, request, [this] { m_draft.readKept(*m_guide.hosts()); });
}

void GuidePage::save(const QString &title, const QString &proposed,
                     std::function<QByteArray(const QString &path)> content)
{
    m_prompts.askSaveFile(this, title, proposed, [this, content = std::move(content)](const QString &path) {
        if (path.isEmpty())
            return;
        if (const Result<void> saved = savePrivateFile(path, content(path)); !saved)
            m_prompts.showError(this, tr("Cannot write the file"), tr("%1: %2").arg(path, saved.error().message), {});
        else
            Q_EMIT announced(tr("Wrote %1").arg(path));
    });
}

void GuidePage::exportPlan()
{
    if (session()) {
        exportReport();
        return;
    }
    const QString name = m_draft.request().procedure + u'-' + fileWord(m_draft.state()->file->name);
    save(tr("Export the plan"), name + u".md"_s,
         [markdown = m_draft.markdown()](const QString &) { return markdown.toUtf8(); });
}

void GuidePage::exportReport()
{
    const auto state = std::make_shared<const RolloutState>(session()->state());
    const QString name = state->plan->procedure + u'-' + fileWord(state->plan->cluster) + u'-' +
                         state->startedAt.toString(u"yyyy-MM-dd"_s);
    save(tr("Export the report"), name + u".html"_s, [state, utc = m_guide.utc()](const QString &path) {
        return path.endsWith(".json"_L1, Qt::CaseInsensitive)
                   ? QJsonDocument(reportJson(*state, utc)).toJson(QJsonDocument::Indented)
                   : reportHtml(*state, utc, words::wording().language()).toUtf8();
    });
}

} // namespace rollcall
