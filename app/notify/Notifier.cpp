// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "notify/Notifier.h"

#include "diagnosis/ProblemWording.h"
#include "incidents/IncidentFinding.h"
#include "incidents/IncidentStory.h"
#include "notify/NoticeBody.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The group of the notice that sums up quiet hours; the next function has that of reminders.
QString quietGroup(ClusterKey key)
{
    return QString::number(key.value) + u"/quiet"_s;
}
QString reminderGroup(ClusterKey key)
{
    return QString::number(key.value) + u"/reminder"_s;
}

Notice::Urgency urgencyOf(const Incident &incident)
{
    if (incident.code == Code::SelfOffline)
        return Notice::Urgency::Low;
    return incident.severity == Severity::Critical ? Notice::Urgency::Critical : Notice::Urgency::Normal;
}

/// Checks that stay off until somebody agrees or corrects a setting. Nobody would notice that on a recorder.
bool awaitsPerson(const Incident &incident)
{
    return incident.severity == Severity::Unknown &&
           (incident.code == Code::SecretUntrusted ||
            (incident.code == Code::SelfPath && incident.evidence->answer.isUnsent));
}

/// Whether everything is well again, although incidents only close after a while.
bool isOver(const ClusterStatePtr &state)
{
    return state && state->state == State::Ok;
}

QList<qint64> listOf(const std::set<qint64> &ids)
{
    return {ids.begin(), ids.end()};
}

/// Check again at least this often, because the wall clock may be changed and the machine may be suspended.
constexpr Milliseconds longestWait = std::chrono::minutes(5);

} // namespace

Notifier::Notifier(Clock &clock, NoticeSink &sink, Wording wording)
    : m_clock(clock), m_sink(sink), m_wording(std::move(wording)), m_timer(clock.makeTimer([this] { turn(); }))
{}

Notifier::~Notifier() = default;

void Notifier::setOptions(const Options &options)
{
    const bool isOtherPace = options.firstReminder != m_options.firstReminder;
    const bool isSwitchedOff = m_options.isOn && !options.isOn;
    m_options = options;
    for (auto &[key, cluster] : m_clusters) {
        if (isSwitchedOff) {
            for (const Batch &batch : cluster.batches)
                m_sink.withdraw(batch.group);
            m_sink.withdraw(quietGroup(key));
            m_sink.withdraw(reminderGroup(key));
        }
        if (!isOtherPace)
            continue;
        cluster.interval = options.firstReminder;
        planReminder(cluster);
    }
    turn();
}

void Notifier::take(ClusterKey key, const QString &verdict, const ClusterStatePtr &state,
                    const std::vector<IncidentChange> &changes)
{
    Cluster &known = m_clusters[key];
    known.name = state->file->name;
    known.verdict = verdict;
    known.state = state;
    for (const IncidentChange &change : changes)
        takeChange(key, known, change);
    if (!known.pending.empty() && !known.gatherAt && !isOver(state)) // it has come back
        known.gatherAt = m_clock.now() + Gathering;
    turn();
}

void Notifier::forget(ClusterKey key)
{
    const auto found = m_clusters.find(key);
    if (found == m_clusters.end())
        return;
    for (const Batch &batch : found->second.batches)
        m_sink.withdraw(batch.group);
    m_sink.withdraw(quietGroup(key));
    m_sink.withdraw(reminderGroup(key));
    m_clusters.erase(found);
    plan();
}

bool Notifier::wouldBeTold(const Incident &incident) const
{
    return !awaitsPerson(incident) && isWorthTelling(incident, m_clock.utc()); // the board asks for that itself
}

bool Notifier::hasWorsened(const Incident &before, const Incident &now)
{
    return urgencyOf(now) > urgencyOf(before) || hasSpread(before.problem, now.problem) ||
           (worstLevelOf(now) == UserImpact::Level::Outage && worstLevelOf(before) < worstLevelOf(now));
}

bool Notifier::isWorthTelling(const Incident &incident, const QDateTime &now)
{
    const bool isBad =
        incident.severity >= Severity::Warning || incident.code == Code::SelfOffline || awaitsPerson(incident);
    return isBad && incident.isRoot() && !incident.isInMaintenance && !incident.isAcknowledged(now);
}

/// Beside a service, an incident gets its final id only once the service has stored it.
void Notifier::followId(ClusterKey key, Cluster &cluster, const Incident &incident)
{
    const auto known = std::ranges::find(cluster.known, incident.key, [](const auto &each) { return each.second.key; });
    if (incident.key.isEmpty() || known == cluster.known.end() || known->first == incident.id)
        return;
    const qint64 former = known->first;
    const auto rename = [&](std::set<qint64> &ids) { return ids.erase(former) > 0 && ids.insert(incident.id).second; };
    (cluster.known[incident.id] = known->second).id = incident.id;
    cluster.known.erase(known);
    for (std::set<qint64> *ids : {&cluster.pending, &cluster.flapping, &cluster.held})
        rename(*ids);
    for (Batch &batch : cluster.batches) {
        if (rename(batch.lasting))
            updateBatch(key, cluster, batch);
    }
}

void Notifier::takeChange(ClusterKey key, Cluster &cluster, const IncidentChange &change)
{
    const Incident &incident = change.incident;
    followId(key, cluster, incident);
    if (!incident.isOpen() || change.isUnverified || change.kind == IncidentChange::Kind::Closed)
        takeClosed(key, cluster, change);
    else
        takeOpen(key, cluster, incident);
}

void Notifier::takeOpen(ClusterKey key, Cluster &cluster, const Incident &incident)
{
    const auto before = cluster.known.find(incident.id);
    const bool isKnown = before != cluster.known.end();
    if (!wouldBeTold(incident)) {
        // Keep incidents that were announced and then acknowledged: their end is announced, and reminders resume when
        // the acknowledgement expires.
        const bool wasTold = isKnown && !cluster.pending.contains(incident.id) && !cluster.held.contains(incident.id);
        if (!wasTold || !incident.isRoot() || incident.isInMaintenance) {
            drop(key, cluster, incident.id);
            return;
        }
        before->second = incident;
        for (const Batch &batch : cluster.batches) {
            if (batch.lasting.contains(incident.id))
                updateBatch(key, cluster, batch);
        }
        correctReminder(key, cluster);
        return;
    }
    const bool isWorse = isKnown && hasWorsened(before->second, incident);
    const bool hasNewCause = isKnown && (incident.evidence->log != before->second.evidence->log ||
                                         incident.problem != before->second.problem);
    cluster.known[incident.id] = incident;
    if (incident.isFlapping) {
        tellFlapping(key, cluster, incident);
        return;
    }
    cluster.flapping.erase(incident.id);
    if (isKnown && !isWorse) {
        for (const Batch &batch : cluster.batches) {
            if (hasNewCause && batch.lasting.contains(incident.id))
                updateBatch(key, cluster, batch);
        }
        if (!cluster.remindAt) // the acknowledgement was withdrawn
            planReminder(cluster);
        return;
    }
    if (isWorse) {
        drop(key, cluster, incident.id);
        cluster.known[incident.id] = incident;
    }
    cluster.pending.insert(incident.id);
    if (!cluster.gatherAt)
        cluster.gatherAt = m_clock.now() + Gathering;
}

void Notifier::takeClosed(ClusterKey key, Cluster &cluster, const IncidentChange &change)
{
    const Incident &incident = change.incident;
    if (cluster.known.erase(incident.id) == 0)
        return;
    cluster.flapping.erase(incident.id);
    if (cluster.pending.erase(incident.id) > 0) // its start was never announced
        return;
    if (cluster.held.erase(incident.id) > 0) {
        cluster.heldOver.push_back(incident);
        return;
    }
    for (auto batch = cluster.batches.begin(); batch != cluster.batches.end(); ++batch) {
        if (batch->lasting.erase(incident.id) == 0)
            continue;
        batch->over.push_back(incident);
        batch->isUnverified = batch->isUnverified || change.isUnverified;
        if (batch->lasting.empty()) {
            const Batch ended = std::move(*batch);
            cluster.batches.erase(batch);
            endBatch(key, cluster, ended);
        } else {
            updateBatch(key, cluster, *batch);
        }
        break;
    }
    correctReminder(key, cluster);
}

void Notifier::drop(ClusterKey key, Cluster &cluster, qint64 id)
{
    cluster.known.erase(id);
    cluster.pending.erase(id);
    cluster.held.erase(id);
    for (auto batch = cluster.batches.begin(); batch != cluster.batches.end(); ++batch) {
        if (batch->lasting.erase(id) == 0)
            continue;
        if (batch->lasting.empty()) {
            m_sink.withdraw(batch->group);
            cluster.batches.erase(batch);
        } else {
            updateBatch(key, cluster, *batch);
        }
        break;
    }
    correctReminder(key, cluster);
}

/// Announces flapping once, in place of the incident's notice. After that, nothing is shown until the
/// incident has ended for good.
void Notifier::tellFlapping(ClusterKey key, Cluster &cluster, const Incident &incident)
{
    if (!cluster.flapping.insert(incident.id).second)
        return;
    // Not announced yet, so it will be mentioned in the coming notice.
    if (cluster.pending.contains(incident.id) || cluster.held.contains(incident.id))
        return;
    const auto isIn = [&incident](const Batch &batch) { return batch.lasting.contains(incident.id); };
    const auto found = std::find_if(cluster.batches.begin(), cluster.batches.end(), isIn);
    if (found == cluster.batches.end()) {
        cluster.pending.insert(incident.id);
        if (!cluster.gatherAt)
            cluster.gatherAt = m_clock.now() + Gathering;
        return;
    }
    if (!m_options.isOn || !passesNow(urgencyOf(incident)))
        return;
    Notice news = notice(key, cluster, found->group, listOf(found->lasting));
    news.kind = Notice::Kind::Again;
    m_sink.show(news);
    cluster.interval = m_options.firstReminder;
    planReminder(cluster);
}

bool Notifier::passesNow(Notice::Urgency urgency) const
{
    if (!m_options.quiet.holds(m_clock.utc().toLocalTime()))
        return true;
    return urgency == Notice::Urgency::Critical && !m_options.quiet.isTotal;
}

QString Notifier::sentence(const Cluster &cluster, const Incident &incident) const
{
    // If a node is no longer in the file, only the stored message is available.
    QString text = Wording::plain(incident.message);
    if (cluster.state && cluster.state->file) {
        if (const auto finding = findingOf(*cluster.state->file, incident))
            text = m_wording.message(*cluster.state->file, *finding);
    }
    return incident.isFlapping ? tr("Comes and goes: %1").arg(text) : text;
}

QString Notifier::after(const Incident &incident) const
{
    const Milliseconds length(std::max<qint64>(0, incident.openedAt.msecsTo(incident.closedAt)));
    return m_wording.duration(length);
}

QString Notifier::causes(const Cluster &cluster, const std::vector<const Incident *> &incidents) const
{
    QStringList lines;
    for (const Incident *incident : incidents) {
        if (lines.size() == static_cast<qsizetype>(MostCauses)) {
            lines << tr("and %n more", nullptr, static_cast<int>(incidents.size() - MostCauses));
            break;
        }
        lines << sentence(cluster, *incident);
    }
    return lines.join(u'\n');
}

/// The verdict, unless it speaks of nothing as bad as these incidents: a flapping one may just be away.
QString Notifier::heading(const Cluster &cluster, const Notice &notice, const Incident &worst) const
{
    const bool isMilder = isOver(cluster.state) || (cluster.state && cluster.state->state == State::Warning &&
                                                    notice.urgency == Notice::Urgency::Critical);
    return isMilder ? sentence(cluster, worst) : cluster.verdict;
}

QString Notifier::about(const Cluster &cluster, const Incident &incident, const QString &heading) const
{
    Incident steady = incident;
    steady.isFlapping = false;
    const bool isSaid = isSaidIn(heading, sentence(cluster, steady));
    QStringList lines;
    if (!isSaid)
        lines << sentence(cluster, incident);
    else if (incident.isFlapping)
        lines << tr("It comes and goes: %n time(s) so far", nullptr, incident.times);
    lines << NoticeBody::whatToDo(m_wording, incident, cluster.state)
          << NoticeBody::footing(incident, cluster.state, m_clock.utc());
    lines.removeAll(QString());
    return lines.join(u'\n');
}

Notice Notifier::notice(ClusterKey key, const Cluster &cluster, const QString &group, const QList<qint64> &ids) const
{
    std::vector<const Incident *> incidents;
    for (const qint64 id : ids) {
        const auto found = cluster.known.find(id);
        if (found != cluster.known.end())
            incidents.push_back(&found->second);
    }
    std::stable_sort(incidents.begin(), incidents.end(),
                     [](const Incident *first, const Incident *second) { return first->severity > second->severity; });
    Notice result;
    result.cluster = key;
    result.group = group;
    result.urgency = Notice::Urgency::Low;
    for (const Incident *incident : incidents)
        result.urgency = std::max(result.urgency, urgencyOf(*incident));
    const DiagnosisPtr diagnosis = cluster.state ? diagnosisOf(*cluster.state) : nullptr;
    const Problem *problem = diagnosis && incidents.size() == 1 && !incidents.front()->isFlapping
                                 ? problemOf(*incidents.front(), *cluster.state->file, *diagnosis)
                                 : nullptr;
    QString text = incidents.empty() ? cluster.verdict : heading(cluster, result, *incidents.front());
    if (problem) {
        text = headlineOf(*cluster.state->file, *problem, m_wording);
        result.body = NoticeBody::ofProblem(m_wording, *problem, *incidents.front(), cluster.state, m_clock.utc());
    } else {
        result.body = incidents.size() == 1 ? about(cluster, *incidents.front(), text) : causes(cluster, incidents);
    }
    result.title = tr("%1: %2").arg(Wording::plain(cluster.name), text);
    result.incidents = ids;
    return result;
}

void Notifier::announce(ClusterKey key, Cluster &cluster)
{
    cluster.gatherAt.reset();
    if (isOver(cluster.state))
        return; // it went as it came
    std::set<qint64> now;
    for (const qint64 id : std::exchange(cluster.pending, {})) {
        // During quiet hours, only critical incidents are announced, without any others that began at the same time.
        if (m_options.isOn && !passesNow(urgencyOf(cluster.known.at(id))))
            cluster.held.insert(id);
        else
            now.insert(id);
    }
    if (now.empty())
        return;
    const Batch batch{QString::number(key.value) + u'/' + QString::number(*now.begin()), now, {}};
    cluster.batches.push_back(batch);
    if (m_options.isOn)
        m_sink.show(notice(key, cluster, batch.group, listOf(now)));
    cluster.interval = m_options.firstReminder;
    planReminder(cluster);
}

void Notifier::updateBatch(ClusterKey key, Cluster &cluster, const Batch &batch)
{
    QList<qint64> ids = listOf(batch.lasting);
    ids.removeIf([&](qint64 id) { return !wouldBeTold(cluster.known.at(id)); });
    if (ids.isEmpty()) {
        m_sink.withdraw(batch.group);
    } else if (m_options.isOn) {
        Notice news = notice(key, cluster, batch.group, ids);
        news.kind = Notice::Kind::Update;
        m_sink.show(news);
    }
}

void Notifier::endBatch(ClusterKey key, Cluster &cluster, const Batch &batch)
{
    if (!m_options.isOn)
        return;
    Notice news;
    news.cluster = key;
    news.group = batch.group;
    news.urgency = Notice::Urgency::Low;
    if (!passesNow(news.urgency)) {
        m_sink.withdraw(batch.group);
        cluster.heldOver.insert(cluster.heldOver.end(), batch.over.begin(), batch.over.end());
        return;
    }
    news.kind = Notice::Kind::Ended;
    const QString who = Wording::plain(cluster.name);
    if (batch.isUnverified) {
        news.title = tr("%1: no longer checked, so this may not be over").arg(who);
    } else if (batch.over.size() > 1) {
        news.title = tr("%1: %n problems are resolved", nullptr, static_cast<int>(batch.over.size())).arg(who);
    } else {
        const Incident &incident = batch.over.front();
        if (incident.code == Code::SelfOffline)
            news.title = tr("%1: this computer's network is back after %2").arg(who, after(incident));
        else if (incident.code == Code::NodeUnreachable && incident.targets.size() == 1)
            news.title =
                tr("%1: %2 is back after %3").arg(who, Wording::plain(incident.targets.front()), after(incident));
        else
            news.title = tr("%1: resolved after %2").arg(who, after(incident));
    }
    std::vector<const Incident *> over;
    for (const Incident &incident : batch.over)
        over.push_back(&incident);
    news.body = causes(cluster, over) + u'\n' + cluster.verdict;
    m_sink.show(news);
}

/// Sums up everything that was held back in one notice.
void Notifier::summarise(ClusterKey key, Cluster &cluster)
{
    const std::set<qint64> lasting = std::exchange(cluster.held, {});
    const std::vector<Incident> over = std::exchange(cluster.heldOver, {});
    if (lasting.empty() && over.empty())
        return;
    const QString group = quietGroup(key) + (lasting.empty() ? QString() : u'/' + QString::number(*lasting.begin()));
    Notice news = notice(key, cluster, group, listOf(lasting));
    const QString who = Wording::plain(cluster.name);
    const int total = static_cast<int>(lasting.size() + over.size());
    if (lasting.empty())
        news.title = tr("%1: %n problems came and went during the quiet hours", nullptr, total).arg(who);
    else
        news.title = tr("%1, held back during the quiet hours: %2").arg(who, cluster.verdict);
    if (!over.empty()) {
        std::vector<const Incident *> ended;
        ended.reserve(over.size());
        for (const Incident &incident : over)
            ended.push_back(&incident);
        if (!news.body.isEmpty())
            news.body += u'\n' + tr("Over again:") + u'\n';
        news.body += causes(cluster, ended);
    }
    if (!lasting.empty()) {
        cluster.batches.push_back({group, lasting, {}});
        cluster.interval = m_options.firstReminder;
        planReminder(cluster);
    }
    if (m_options.isOn)
        m_sink.show(news);
}

QList<qint64> Notifier::unacknowledged(const Cluster &cluster) const
{
    QList<qint64> ids;
    for (const auto &[id, incident] : cluster.known) {
        const bool isTold = !cluster.pending.contains(id) && !cluster.held.contains(id);
        if (isTold && incident.code != Code::SelfOffline && wouldBeTold(incident))
            ids << id;
    }
    return ids;
}

QList<qint64> Notifier::unacknowledged(ClusterKey key) const
{
    const auto found = m_clusters.find(key);
    return found == m_clusters.end() ? QList<qint64>() : unacknowledged(found->second);
}

void Notifier::planReminder(Cluster &cluster)
{
    cluster.remindAt.reset();
    if (cluster.interval.count() <= 0)
        return;
    if (!unacknowledged(cluster).isEmpty()) {
        cluster.remindAt = m_clock.now() + cluster.interval;
        return;
    }
    // If incidents are acknowledged for a limited time, remind after that.
    for (const auto &[id, incident] : cluster.known) {
        if (!incident.acknowledgement || !incident.acknowledgement->until.isValid())
            continue;
        const TimePoint then = m_clock.now() + Milliseconds(m_clock.utc().msecsTo(incident.acknowledgement->until) + 1);
        cluster.remindAt = cluster.remindAt ? std::min(*cluster.remindAt, then) : then;
    }
}

void Notifier::remind(ClusterKey key, Cluster &cluster)
{
    const QList<qint64> ids = unacknowledged(cluster);
    if (ids.isEmpty() || isOver(cluster.state)) {
        planReminder(cluster);
        return;
    }
    Notice news = notice(key, cluster, reminderGroup(key), ids);
    if (!passesNow(news.urgency))
        return; // remains due until quiet hours end
    news.kind = Notice::Kind::Again;
    news.title = tr("Still %1").arg(news.title);
    if (m_options.isOn) {
        // The reminder covers everything in the other notices.
        for (const Batch &batch : cluster.batches)
            m_sink.withdraw(batch.group);
        m_sink.show(news);
        cluster.isReminderUp = true;
    }
    cluster.interval = std::min(std::max(cluster.interval, m_options.firstReminder) * 2, LongestReminder);
    planReminder(cluster);
}

void Notifier::correctReminder(ClusterKey key, Cluster &cluster)
{
    const QList<qint64> ids = unacknowledged(cluster);
    if (ids.isEmpty()) {
        if (std::exchange(cluster.isReminderUp, false))
            m_sink.withdraw(reminderGroup(key));
        planReminder(cluster);
    } else if (m_options.isOn && cluster.isReminderUp) {
        Notice news = notice(key, cluster, reminderGroup(key), ids);
        news.title = tr("Still %1").arg(news.title);
        news.kind = Notice::Kind::Update;
        m_sink.show(news);
    }
}

void Notifier::turn()
{
    const bool isQuiet = m_options.quiet.holds(m_clock.utc().toLocalTime());
    for (auto &[key, cluster] : m_clusters) {
        if (cluster.gatherAt && *cluster.gatherAt <= m_clock.now())
            announce(key, cluster);
        if (!isQuiet || !m_options.isOn)
            summarise(key, cluster);
        if (cluster.remindAt && *cluster.remindAt <= m_clock.now())
            remind(key, cluster);
    }
    plan();
}

void Notifier::plan()
{
    std::optional<TimePoint> next;
    const auto consider = [&next](TimePoint when) { next = next ? std::min(*next, when) : when; };
    const QDateTime local = m_clock.utc().toLocalTime();
    const bool isQuiet = m_options.quiet.holds(local);
    for (const auto &[key, cluster] : m_clusters) {
        if (cluster.gatherAt)
            consider(*cluster.gatherAt);
        const bool isWaiting = !cluster.held.empty() || !cluster.heldOver.empty();
        const bool isOverdue = cluster.remindAt && *cluster.remindAt <= m_clock.now();
        if (isQuiet && (isWaiting || isOverdue)) {
            qint64 left = local.time().msecsTo(m_options.quiet.to);
            if (left <= 0)
                left += Milliseconds(std::chrono::hours(24)).count();
            consider(m_clock.now() + std::min(Milliseconds(left), longestWait));
        } else if (cluster.remindAt) {
            consider(std::max(*cluster.remindAt, m_clock.now() + Milliseconds(1)));
        }
        if (isQuiet && cluster.remindAt && !isOverdue)
            consider(*cluster.remindAt);
    }
    if (next)
        m_timer->startAt(*next);
    else
        m_timer->stop();
}

} // namespace rollcall
