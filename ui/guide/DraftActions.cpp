// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/DraftActions.h"

#include "guide/run/KeptFetch.h"
#include "trust/HostAgreement.h"
#include "ui/guide/TrialDialog.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/HostConsent.h"

namespace rollcall {

using namespace Qt::StringLiterals;

DraftActions::DraftActions(const PageContext &context, GuideSessions &guide, GuideDraft &draft,
                           ProcedureDialogs &dialogs, Page &page)
    : m_clusters(context.clusters),
      m_theme(context.theme),
      m_prompts(context.prompts),
      m_guide(guide),
      m_draft(draft),
      m_dialogs(dialogs),
      m_page(page)
{
    const auto goOn = [this] {
        if (m_afterReading && !m_draft.isReadingKept())
            std::exchange(m_afterReading, {})();
    };
    // Queued, because the list of a clean-up is read right after the hosts.
    connect(&draft, &GuideDraft::changed, this, goOn, Qt::QueuedConnection);
}

void DraftActions::follow(const QString &link, const QString &row)
{
    if (link == "stage"_L1 || link == "finish"_L1) {
        m_draft.setVersion(row);
    } else if (link == "major"_L1) {
        m_draft.allowUnknownMajor();
    } else if (link == "result"_L1) {
        openTrial();
    } else if (link == "forget"_L1) {
        forgetTrial();
    } else if (link == "continue"_L1) {
        m_dialogs.report(m_guide.resume(m_page.cluster(), row));
    } else if (link == "aside"_L1) {
        m_dialogs.report(m_guide.setAside(row));
    } else if (link == "kept"_L1) {
        askForKept();
    } else if (link == "hosts"_L1) {
        readHosts(true);
    } else if (link == "password"_L1) {
        askForPassword({});
    } else if (link == "check"_L1) {
        Q_EMIT m_page.probeWanted();
        readHosts(false);
    }
}

void DraftActions::readHosts(bool mayAsk, const std::function<void()> &then)
{
    const ClusterKey cluster = m_page.cluster();
    if (!m_guide.hosts() || !m_clusters.whyNotAsked(cluster).isEmpty())
        return;
    const auto read = [this, then] {
        m_draft.readHosts(*m_guide.hosts());
        m_afterReading = [this, then] {
            if (m_draft.isPasswordWrong())
                askForPassword(then);
            else if (then)
                then();
        };
    };
    AgreementRequest request = mayAsk ? m_clusters.awaitedForHosts(cluster) : AgreementRequest();
    if (mayAsk && request.agreements.empty() && m_draft.lacksInstallation()) {
        request.agreements = installationAgreements(*m_clusters.state(cluster)->file);
        for (const Agreement &each : request.agreements)
            request.groups.push_back({{each}, {{each.to}}});
    }
    if (request.agreements.empty())
        read();
    else
        askForHosts(&m_page, m_prompts, m_clusters, request, read);
}

void DraftActions::run(Milliseconds soak, bool mayAskForConsent)
{
    const ClusterKey cluster = m_page.cluster();
    const auto retry = [this, cluster, soak](bool mayAsk) {
        if (m_page.cluster() == cluster && m_page.isVisible() && !m_guide.of(cluster))
            run(soak, mayAsk);
    };
    const bool canRead = m_guide.hosts() && !m_guide.isRehearsal(cluster) && m_clusters.whyNotAsked(cluster).isEmpty();
    if (canRead && m_draft.isReadingKept()) {
        m_afterReading = std::bind_front(retry, mayAskForConsent);
        Q_EMIT m_page.announced(tr("Reading the hosts…"));
    } else if (canRead && mayAskForConsent && m_draft.lacksInstallation() &&
               !installationAgreements(*m_draft.state()->file).empty()) {
        readHosts(true, std::bind_front(retry, false));
    } else if (m_draft.runsOnUnreadHost()) {
        askForPassword(std::bind_front(retry, false));
    } else {
        m_dialogs.start(m_draft, soak, true);
    }
}

QString DraftActions::whoNeedsPassword() const
{
    return (m_draft.isPasswordWrong() ? tr("sudo did not accept the password for %1.")
                                      : tr("To read the installation, sudo needs a password for %1."))
        .arg(Wording::plain(m_draft.needPassword().join(u", "_s), 400));
}

QString DraftActions::whyNoRun() const
{
    return tr("Rollcall runs nothing on a host that it has not read. Enter the password, or export the plan and "
              "follow it by hand.");
}

GuideSection DraftActions::passwordSection() const
{
    GuideSection section{.id = u"password"_s};
    if (!m_draft.needPassword().isEmpty())
        section.rows.push_back({.id = u"password"_s,
                                .mark = GuideMark::Warning,
                                .text = whoNeedsPassword(),
                                .details = m_draft.runsOnUnreadHost() ? QStringList{whyNoRun()} : QStringList(),
                                .actions = {{u"password"_s, tr("Enter the Password…")}}});
    return section;
}

void DraftActions::askForPassword(const std::function<void()> &then)
{
    m_dialogs.askForPassword(
        {whoNeedsPassword()},
        [this, then, cluster = m_page.cluster()](const QString &password) {
            if (m_page.cluster() != cluster)
                return;
            m_draft.setPassword(password);
            readHosts(false, then);
            Q_EMIT m_page.announced(tr("Reading the hosts…"));
        },
        [this] {
            if (m_draft.runsOnUnreadHost())
                Q_EMIT m_page.announced(whyNoRun());
        });
}

void DraftActions::readChanges()
{
    const ClusterKey cluster = m_page.cluster();
    if (SeriesSource *series = m_clusters.series(cluster))
        m_changes = series->read({{}, 0, m_guide.utc().toMSecsSinceEpoch()}, [this, cluster](SeriesAnswer &&answer) {
            if (m_page.cluster() == cluster)
                m_draft.setChanges(std::move(answer.events));
        });
}

void DraftActions::askForKept()
{
    if (!m_guide.hosts() || !m_draft.prepared() || !m_draft.prepared()->cleanUp)
        return;
    AgreementRequest request;
    for (const KeptFetch::Request &each :
         KeptFetch::requestsFor(*m_draft.prepared()->cleanUp, *m_draft.state()->file)) {
        const Agreement &agreement = request.agreements.emplace_back(agreementOn(each.machine, each.command));
        request.groups.push_back({{agreement}, {{agreement.to}}});
    }
    askForHosts(&m_page, m_prompts, m_clusters, request, [this] { m_draft.readKept(*m_guide.hosts()); });
}

std::function<void(const std::optional<TrialResult> &)> DraftActions::trialKeeper()
{
    return [this, path = m_guide.trialPath(m_page.cluster())](const std::optional<TrialResult> &trial) {
        m_dialogs.report(m_guide.keepTrial(path, trial));
    };
}

void DraftActions::tryOnCopy()
{
    if (!m_draft.prepared())
        return;
    auto *dialog = new TrialDialog(m_theme, m_draft.prepared()->stage.to, m_page.window());
    if (!m_guide.isRehearsal(m_page.cluster()))
        dialog->offerFetch(m_guide.clock(), trialInputs(*m_draft.prepared()), m_dialogs.nameToType());
    connect(dialog, &TrialDialog::tried, this, trialKeeper());
    dialog->show();
}

void DraftActions::openTrial()
{
    m_prompts.askOpenFile(&m_page, tr("Open the result of a trial"), [this, keep = trialKeeper()](const QString &path) {
        if (path.isEmpty())
            return;
        const Result<TrialResult> trial = loadTrialResult(path);
        trial ? keep(trial.value()) : m_dialogs.report(trial.error());
    });
}

void DraftActions::forgetTrial()
{
    m_prompts.confirm(&m_page,
                      {.title = tr("Forget the trial"),
                       .text = tr("Its result is deleted, and the plan goes back to guesses."),
                       .confirm = tr("&Forget"),
                       .typed = {}},
                      [keep = trialKeeper()] { keep(std::nullopt); });
}

void DraftActions::exportPlan()
{
    m_dialogs.save(tr("Export the plan"),
                   m_draft.request().procedure + u'-' + guide_words::inFileName(m_draft.state()->file->name) + u".md"_s,
                   [markdown = m_draft.markdown()](const QString &) { return markdown.toUtf8(); });
}

} // namespace rollcall
