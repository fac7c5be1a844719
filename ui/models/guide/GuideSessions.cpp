// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/guide/GuideSessions.h"

#include "base/ShellQuoting.h"
#include "guide/plan/PlanTrial.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/rollout/JournalFolder.h"
#include "guide/rollout/PastProcedures.h"
#include "guide/rollout/RehearsalSender.h"
#include "platform/BackgroundTask.h"
#include "ui/models/Words.h"
#include "watch/inspection/DumpFetch.h"

#include <QDir>
#include <QFile>
#include <QTextStream>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Older ones are hardly of use, and each has to be read.
constexpr qsizetype MostSearched = 30;

std::vector<GuideSessions::Interrupted> interruptedIn(const QString &folder)
{
    std::vector<GuideSessions::Interrupted> found;
    const QStringList names =
        QDir(folder).entryList({u'*' + journals::Ending}, QDir::Files, QDir::Time).mid(0, MostSearched);
    for (const QString &name : names) {
        // Opened for writing, because that fails while another process is using it.
        const QString path = folder + u'/' + name;
        const Result<Journal> journal = Journal::open(path);
        if (!journal)
            continue;
        const Result<RolloutState> state = rolloutFrom(journal.value().entries());
        if (state && !state.value().isOver())
            found.push_back({path, state.value().plan, state.value().step, state.value().startedAt});
    }
    return found;
}

bool fits(const ProcedurePlan &plan, const ClusterFile &file)
{
    return plan.cluster == file.name && std::all_of(plan.nodes.begin(), plan.nodes.end(), [&file](const QString &name) {
               return name == file.targetName(file.workloadId()) ||
                      std::any_of(file.nodes.begin(), file.nodes.end(),
                                  [&name](const Node &node) { return node.name == name; });
           });
}

} // namespace

GuideSessions::Places GuideSessions::Places::usual()
{
    return {.journals = journals::usualFolder()};
}

GuideSessions::GuideSessions(OpenClusters &clusters, Clock &clock, Places places, Rehearsal rehearsal,
                             HostAccess *hosts, QObject *parent)
    : QObject(parent),
      m_clusters(clusters),
      m_clock(clock),
      m_places(std::move(places)),
      m_rehearsal(std::move(rehearsal)),
      m_hosts(hosts)
{
    connect(&clusters, &OpenClusters::closed, this, [this](ClusterKey cluster) {
        const auto session = m_sessions.find(cluster);
        if (session == m_sessions.end())
            return;
        const bool isOver = session->second->state().isOver();
        retire(cluster);
        Q_EMIT changed(cluster);
        if (!isOver)
            search(); // it can be continued once the cluster is open again
    });
    connect(&clusters, &OpenClusters::changed, this, [this](ClusterKey cluster) {
        if (GuideController *session = of(cluster))
            session->observe();
    });
    connect(&clusters, &OpenClusters::opened, this, &GuideSessions::changed);
    search();
}

GuideSessions::~GuideSessions() = default;

void GuideSessions::search(std::function<void()> done)
{
    using Found = std::tuple<std::vector<Interrupted>, std::vector<PastRollback>, std::vector<PastTimes>>;
    runInBackground<Found>(
        this,
        [folder = m_places.journals] {
            return Found(interruptedIn(folder), pastRollbacksIn(folder), pastTimesIn(folder));
        },
        [this, done = std::move(done)](Found &&found) {
            std::tie(m_interrupted, m_rollbacks, m_times) = std::move(found);
            m_isSearched = true;
            announceAll();
            if (done)
                done();
        });
}

void GuideSessions::findInterrupted(const ClusterFile &file, std::function<void(bool)> done)
{
    search([this, file, done = std::move(done)] {
        done(std::ranges::any_of(m_interrupted, [&file](const Interrupted &each) { return fits(*each.plan, file); }));
    });
}

void GuideSessions::announceAll()
{
    for (const ClusterKey cluster : m_clusters.keys())
        Q_EMIT changed(cluster);
}

GuideController *GuideSessions::of(ClusterKey cluster) const
{
    const auto session = m_sessions.find(cluster);
    return session == m_sessions.end() ? nullptr : session->second.get();
}

const GuideSessions::Interrupted *GuideSessions::interrupted(ClusterKey cluster) const
{
    const GuideController *session = of(cluster);
    if (!m_clusters.contains(cluster) || (session && !session->state().isOver()))
        return nullptr;
    const ClusterStatePtr state = m_clusters.state(cluster);
    const auto found = std::find_if(m_interrupted.begin(), m_interrupted.end(),
                                    [&state](const Interrupted &each) { return fits(*each.plan, *state->file); });
    return found == m_interrupted.end() ? nullptr : &*found;
}

Result<void> GuideSessions::start(ClusterKey cluster, ProcedurePlan plan, Milliseconds soak, SudoPasswords passwords)
{
    const Result<QString> path = journals::newPath(m_places.journals, m_clock.utc(), plan.procedure);
    if (!path)
        return Error{path.error().code, tr("The folder %1 cannot be created.").arg(m_places.journals)};
    return open(cluster, {.plan = std::move(plan), .journal = path.value(), .soak = soak}, std::move(passwords));
}

Result<void> GuideSessions::resume(ClusterKey cluster, const QString &journal)
{
    return open(cluster, {.journal = journal});
}

RolloutSession::Cluster GuideSessions::accessTo(ClusterKey cluster)
{
    OpenClusters &clusters = m_clusters;
    RolloutSession::Cluster access;
    access.state = [&clusters, cluster] { return clusters.state(cluster); };
    access.expect = [&clusters, cluster](const PlannedWork &work) {
        if (clusters.contains(cluster))
            clusters.expect(cluster, work);
    };
    access.probeNow = [&clusters, cluster](TargetId target) {
        if (clusters.whyNotAsked(cluster).isEmpty())
            clusters.probeNow(cluster, target);
    };
    access.testNow = [&clusters, cluster] {
        if (clusters.whyNotAsked(cluster).isEmpty())
            clusters.testNow(cluster);
    };
    access.withoutSecrets = [&clusters, cluster](const QString &text) {
        return clusters.contains(cluster) ? clusters.withoutSecrets(cluster, text) : text;
    };
    access.post = std::bind_front(&OpenClusters::post, &clusters, cluster);
    access.readStacks = [&clusters, cluster](const QStringList &nodes, auto done) {
        return DumpFetch::start(clusters.bundleSource(cluster), nodes, std::move(done));
    };
    access.rehearse = [this](const ProcedurePlan &plan, const ProcedureStep &step, GoAhead::Done done) {
        RehearsalSender{.send = m_rehearsal.send, .done = std::move(done)}.run(rehearsalOf(plan, step));
    };
    return access;
}

Result<void> GuideSessions::open(ClusterKey cluster, RolloutSession::Options options, SudoPasswords passwords)
{
    const QString journal = options.journal;
    options.workFolder = m_places.work;
    options.isRehearsal = isRehearsal(cluster);
    options.asksForPassword = true;
    options.language = words::wording().language();
    if (const QString path = m_clusters.path(cluster); options.isRehearsal || !path.isEmpty())
        options.clusterFile = options.isRehearsal ? u"--demo"_s : path;
    RolloutSession::Cluster access = accessTo(cluster);
    *access.passwords = std::move(passwords);
    Result<std::unique_ptr<GuideController>> opened = GuideController::open(std::move(access), m_clock, options);
    if (!opened)
        return opened.error();
    forget(journal);
    // The earlier one first: its end takes back what the watch was told.
    if (const GuideController *earlier = of(cluster))
        m_times.insert(m_times.begin(), pastTimesOf(earlier->state()));
    retire(cluster);
    GuideController &session = *m_sessions.emplace(cluster, std::move(opened).value()).first->second;
    connect(&session, &GuideController::changed, this, [this, cluster] { Q_EMIT changed(cluster); });
    const auto noteRollback = [this, &session] {
        if (const std::optional<PastRollback> rollback = pastRollbackOf(session.state()))
            m_rollbacks.insert(m_rollbacks.begin(), *rollback);
    };
    connect(&session, &GuideController::turned, this, [this, noteRollback](const RolloutState &former) {
        m_times.insert(m_times.begin(), pastTimesOf(former));
        noteRollback();
    });
    noteRollback();
    // Not only with the next answer: what is known already may be enough.
    session.observe();
    Q_EMIT changed(cluster);
    return {};
}

Result<void> GuideSessions::setAside(const QString &journal)
{
    if (!QFile::rename(journal, journal + u".aside"_s))
        return Error{u"journal.unwritable"_s, tr("%1 cannot be renamed.").arg(journal)};
    const bool isRehearsed = std::ranges::any_of(m_clusters.keys(), [&](ClusterKey cluster) {
        const Interrupted *offered = interrupted(cluster);
        return isRehearsal(cluster) && offered && offered->journal == journal;
    });
    forget(journal);
    announceAll();
    if (isRehearsed)
        Q_EMIT rehearsalSetAside();
    return {};
}

void GuideSessions::forget(const QString &journal)
{
    std::erase_if(m_interrupted, [&journal](const Interrupted &each) { return each.journal == journal; });
}

void GuideSessions::close(ClusterKey cluster)
{
    const GuideController *session = of(cluster);
    if (!session || !session->state().isOver())
        return;
    m_times.insert(m_times.begin(), pastTimesOf(session->state()));
    retire(cluster);
    Q_EMIT changed(cluster);
}

void GuideSessions::retire(ClusterKey cluster)
{
    auto entry = m_sessions.extract(cluster);
    if (!entry || !entry.mapped()->isUnlocking())
        return;
    GuideController *session = entry.mapped().release();
    session->setParent(this);
    session->disconnect(this);
    connect(session, &GuideController::changed, this, [session] {
        if (!session->isUnlocking())
            session->deleteLater();
    });
}

bool GuideSessions::mayRun(ClusterKey cluster, const ProcedurePlan *plan) const
{
    const ClusterStatePtr state = m_clusters.state(cluster);
    if (plan && plan->request.kind().disablesPlugin()) // it may need no login
        return RunScope::of(*plan, 0, *state, isRehearsal(cluster)).ok();
    return isRehearsal(cluster) || state->file->kubernetes ||
           std::ranges::any_of(state->targets, [](const TargetStatePtr &target) {
               return target->settings.isNode() && !target->settings.ssh.isEmpty();
           });
}

QString GuideSessions::resumeCommand(ClusterKey cluster) const
{
    const GuideController *session = of(cluster);
    if (!session || !session->goAhead() || session->state().isOver())
        return {};
    const QString path = m_clusters.path(cluster);
    return u"rollcall guide %1 --run %2 %3"_s.arg(isRehearsal(cluster) ? u"--demo"_s
                                                  : path.isEmpty()     ? u"FILE"_s
                                                                       : shellWord(path),
                                                  session->state().plan->isRollback() ? u"rollback"_s : u"--resume"_s,
                                                  shellWord(session->rollout().journalPath()));
}

void GuideSessions::endRuns()
{
    for (const auto &[cluster, session] : m_sessions) {
        if (const QString command = resumeCommand(cluster); !command.isEmpty()) {
            QTextStream(stderr) << "rollcall: no further step begins; to go on: " << Wording::plain(command, 4000)
                                << '\n';
            std::ignore = session->perform({ProcedureAction::Kind::Leave});
        }
    }
}

std::vector<PastRollback> GuideSessions::rollbacks(ClusterKey cluster) const
{
    std::vector<PastRollback> own = m_rollbacks;
    std::erase_if(own, [&](const PastRollback &each) { return each.cluster != m_clusters.state(cluster)->file->name; });
    return own;
}

QString GuideSessions::trialPath(ClusterKey cluster) const
{
    const QString path = isRehearsal(cluster) ? QString() : m_clusters.path(cluster);
    return keptTrialPath(m_places.journals, path.isEmpty() ? m_clusters.state(cluster)->file->name : path);
}

const std::optional<TrialResult> &GuideSessions::trial(ClusterKey cluster)
{
    const auto [kept, isNew] = m_trials.try_emplace(trialPath(cluster));
    if (isNew) {
        if (const Result<TrialResult> loaded = loadTrialResult(kept->first))
            kept->second = loaded.value();
    }
    return kept->second;
}

Result<void> GuideSessions::keepTrial(const QString &path, const std::optional<TrialResult> &trial)
{
    m_trials[path] = trial;
    announceAll();
    return keepTrialAt(path, trial);
}

QStringList GuideSessions::rehearsal(ClusterKey cluster) const
{
    const GuideController *session = of(cluster);
    if (!session || !session->state().current() || !isRehearsal(cluster))
        return {};
    return rehearsalOf(*session->state().plan, *session->state().current());
}

void GuideSessions::rehearse(ClusterKey cluster, std::function<void(const Result<void> &)> done)
{
    RehearsalSender{.send = m_rehearsal.send, .done = std::move(done)}.run(rehearsal(cluster));
}

} // namespace rollcall
