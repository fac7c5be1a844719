// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/desktop/DesktopChannel.h"

#include "alerts/desktop/NoticeBody.h"
#include "diagnosis/VerdictWording.h"
#include "incidents/IncidentFinding.h"
#include "incidents/IncidentStory.h"
#include "incidents/IncidentTracker.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The groups of the notices that list several problems: those of one moment, and those of the quiet hours.
constexpr auto ListId = "list"_L1, QuietId = "quiet"_L1;

Notice::Urgency urgencyOf(const Incident &incident)
{
    if (incident.code == Code::SelfOffline)
        return Notice::Urgency::Low;
    return incident.severity == Severity::Critical ? Notice::Urgency::Critical : Notice::Urgency::Normal;
}

const IncidentTrack *trackWithKey(const IncidentTracker &incidents, const QString &key)
{
    const auto found = std::ranges::find_if(incidents.tracks(), [&key](const IncidentTrack &each) {
        return each.incident.key == key || each.formerKeys.contains(key);
    });
    return found == incidents.tracks().end() ? nullptr : &*found;
}

/// The board itself asks for a missing agreement or setting.
bool isLeftToBoard(const Incident &incident)
{
    return incident.severity < Severity::Warning && urgencyOf(incident) > Notice::Urgency::Low;
}

} // namespace

DesktopChannel::DesktopChannel(ClusterKey cluster, IncidentTracker &incidents, Clock &clock, NoticeSink &sink,
                               const NoticeOptions &options, Wording wording)
    : m_cluster(cluster),
      m_incidents(incidents),
      m_clock(clock),
      m_sink(sink),
      m_options(options),
      m_wording(std::move(wording)),
      m_timer(clock.makeTimer([this] { turn(); }))
{}

DesktopChannel::~DesktopChannel() = default;

void DesktopChannel::setOptions(const NoticeOptions &options)
{
    if (std::exchange(m_options, options).isOn && !options.isOn)
        withdrawAll();
    if (m_state)
        turn();
}

void DesktopChannel::withdrawAll()
{
    for (const auto &[group, open] : m_open)
        m_sink.withdraw(group);
    m_sink.withdraw(groupOf(ListId));
    m_sink.withdraw(groupOf(QuietId));
}

void DesktopChannel::take(const ClusterStatePtr &state)
{
    m_state = state;
    m_takenAt = m_clock.now();
    followIncidents();
    if (!m_incidents.tracks().empty() && (!m_turnsAt || *m_turnsAt > m_takenAt + 1s))
        m_timer->startAt(m_turnsAt.emplace(m_takenAt + 1s));
}

QList<qint64> DesktopChannel::unacknowledged() const
{
    QList<qint64> ids;
    for (const auto &[group, open] : m_open) {
        if (!open.isHeld && !open.isSilenced && open.notice.urgency > Notice::Urgency::Low)
            ids += open.notice.incidents;
    }
    return ids;
}

const Incident *DesktopChannel::incidentOf(const OpenAlert &open) const
{
    const IncidentTrack *track = trackWithKey(m_incidents, open.key);
    return track ? &track->incident : nullptr;
}

/// A notice goes while its incident is silenced, or once it is the effect of another, and returns afterwards. Unlike a
/// message, it can be corrected in place: its cause becomes clearer, and beside a service it gets its final id late.
void DesktopChannel::followIncidents()
{
    const DiagnosisPtr diagnosis = m_open.empty() ? nullptr : diagnosisOf(*m_state);
    for (auto &[group, open] : m_open) {
        const IncidentTrack *track = trackWithKey(m_incidents, open.key);
        if (!track)
            continue;
        const Incident &incident = track->incident;
        const auto isOfCause = [&incident](const auto &other) { return other.second.key == incident.key; };
        const bool isEffect = incident.key != open.key && std::ranges::any_of(m_open, isOfCause);
        const bool isSilenced = isEffect || !isWorthTelling(incident, m_clock.utc());
        if (std::exchange(open.isSilenced, isSilenced) != isSilenced) {
            open.isHeld = true;
            m_sink.withdraw(group);
        }
        const auto problem = std::ranges::find(diagnosis->problems, track->problemId, &Problem::id);
        const bool isClearer = problem != diagnosis->problems.end() && !incident.isFlapping &&
                               problem->cause().code == incident.code &&
                               !open.notice.title.endsWith(headlineOf(*m_state->file, *problem, m_wording));
        if (open.isHeld || (!isClearer && open.notice.incidents == QList{incident.id}))
            continue;
        if (isClearer)
            open.notice = noticeOf(group, incident, &*problem);
        open.notice.incidents = {incident.id};
        open.notice.kind = Notice::Kind::Update;
        if (m_options.isOn)
            m_sink.show(open.notice);
    }
}

void DesktopChannel::turn()
{
    const TimePoint now = m_clock.now();
    std::vector<Notice> due;
    for (const Alert &alert :
         m_ledger.take(m_state, m_incidents, {m_incidents.maintenance(), m_incidents.open()}, {}, now))
        alert.event == Alert::Event::Resolved ? resolve(alert, due) : open(alert, due);
    followIncidents();
    for (auto &[group, open] : m_open)
        repeat(open, due);
    if (!m_endedInQuiet.isEmpty() && passes(Notice::Urgency::Low)) {
        const QString title =
            tr("%1: %n problems came and went during the quiet hours", nullptr, int(m_endedInQuiet.size()));
        due.push_back(listOf(title.arg(Wording::plain(m_state->file->name)), std::exchange(m_endedInQuiet, {})));
        due.back().group = groupOf(QuietId);
    }
    show(std::move(due));
    // Without snapshots, only reminders and the end of the quiet hours come.
    const bool isSettling = now - m_takenAt < AlertLedger::Settling + 1s;
    m_turnsAt.reset();
    if (isSettling || !m_open.empty() || !m_endedInQuiet.isEmpty())
        m_timer->startAt(m_turnsAt.emplace(now + (isSettling ? 1s : 60s)));
}

void DesktopChannel::open(const Alert &alert, std::vector<Notice> &due)
{
    const Incident &incident = alert.incident;
    if (isLeftToBoard(incident))
        return;
    const QString group = groupOf(alert.summary.id);
    Notice notice = noticeOf(group, incident, alert.problem ? &*alert.problem : nullptr);
    notice.kind = alert.event == Alert::Event::Opened ? Notice::Kind::New : Notice::Kind::Again;
    const bool isHeld = !passes(notice.urgency);
    m_open[group] = {.key = incident.key, .notice = notice, .isHeld = isHeld, .toldAt = m_clock.now()};
    if (!isHeld)
        due.push_back(std::move(notice));
}

void DesktopChannel::resolve(const Alert &alert, std::vector<Notice> &due)
{
    const Incident &incident = alert.incident;
    const QString group = groupOf(alert.summary.id);
    m_open.erase(group);
    if (isLeftToBoard(incident))
        return;
    if (!passes(Notice::Urgency::Low)) {
        m_sink.withdraw(group);
        m_endedInQuiet
            << (incident.obstacle.isEmpty()
                    ? sentenceOf(incident)
                    : tr("%1: no longer checked, so this may not be over").arg(asHeadline(sentenceOf(incident))));
        return;
    }
    const QString who = Wording::plain(m_state->file->name);
    const QString after =
        m_wording.duration(Milliseconds(std::max<qint64>(0, incident.openedAt.msecsTo(incident.closedAt))));
    Notice &notice = due.emplace_back(m_cluster, group, Notice::Urgency::Low, Notice::Kind::Ended);
    if (!incident.obstacle.isEmpty())
        notice.title = tr("%1: no longer checked, so this may not be over").arg(who);
    else if (incident.code == Code::SelfOffline)
        notice.title = tr("%1: this computer's network is back after %2").arg(who, after);
    else if (incident.code == Code::NodeUnreachable && incident.targets.size() == 1)
        notice.title = tr("%1: %2 is back after %3").arg(who, Wording::plain(incident.targets.front()), after);
    else
        notice.title = tr("%1: resolved after %2").arg(who, after);
    notice.body = sentenceOf(incident) + u'\n' + verdictOf(*m_state, m_wording);
}

/// Shows a notice that was held back, or a reminder.
void DesktopChannel::repeat(OpenAlert &open, std::vector<Notice> &due)
{
    const Milliseconds pause =
        std::min(m_options.firstReminder * (1 << std::min(open.reminders, 16)), NoticeOptions::LongestReminder);
    const bool isReminderDue =
        pause > 0s && open.notice.urgency > Notice::Urgency::Low && m_clock.now() >= open.toldAt + pause;
    if (open.isSilenced || (!open.isHeld && !isReminderDue) || !passes(open.notice.urgency))
        return;
    const Incident *incident = incidentOf(open);
    if (!incident)
        return;
    const DiagnosisPtr diagnosis = diagnosisOf(*m_state);
    const Problem *problem = problemOf(*incident, *m_state->file, *diagnosis);
    if (!problem && !incident->isFlapping && !incident->isOngoing())
        return; // its end is being confirmed
    open.notice = noticeOf(open.notice.group, *incident, problem);
    open.notice.kind = Notice::Kind::Again;
    open.toldAt = m_clock.now();
    Notice &notice = due.emplace_back(open.notice);
    if (std::exchange(open.isHeld, false))
        return;
    notice.title = tr("Still %1").arg(notice.title);
    ++open.reminders;
}

void DesktopChannel::show(std::vector<Notice> due)
{
    if (!m_options.isOn)
        return;
    if (due.size() > MostNotices) {
        QStringList titles;
        Notice::Urgency urgency = Notice::Urgency::Low;
        QList<qint64> incidents;
        std::ranges::stable_sort(due, std::greater(), &Notice::urgency);
        for (const Notice &each : due) {
            m_sink.withdraw(each.group);
            const bool isEnd = each.kind == Notice::Kind::Ended; // its title may not name the problem
            titles << (isEnd ? tr("%1: %2").arg(each.title, each.body.section(u'\n', 0, 0)) : each.title);
            urgency = std::max(urgency, each.urgency);
            incidents += each.incidents;
        }
        const QString name = Wording::plain(m_state->file->name);
        due = {listOf(tr("%1: %2").arg(name, headlineOf(*m_state, m_wording)), titles)};
        due.front().urgency = urgency;
        due.front().incidents = incidents;
        m_isListOfOpen = !incidents.isEmpty();
    } else if (m_isListOfOpen && unacknowledged().isEmpty()) {
        m_isListOfOpen = false;
        m_sink.withdraw(groupOf(ListId));
    }
    for (const Notice &notice : due)
        m_sink.show(notice);
}

bool DesktopChannel::passes(Notice::Urgency urgency) const
{
    const QuietHours &quiet = m_options.quiet;
    if (!m_options.isOn || !quiet.holds(m_clock.utc().toLocalTime()))
        return true; // nothing is held back for later while notices are off
    return urgency == Notice::Urgency::Critical && !quiet.isTotal;
}

QString DesktopChannel::groupOf(const QString &id) const
{
    return QString::number(m_cluster.value) + u'/' + id;
}

QString DesktopChannel::sentenceOf(const Incident &incident) const
{
    // If a node is no longer in the file, only the stored message is available.
    const std::optional<Finding> finding = findingOf(*m_state->file, incident);
    const QString text = finding ? m_wording.message(*m_state->file, *finding) : Wording::plain(incident.message);
    return incident.isFlapping ? tr("Comes and goes: %1").arg(text) : text;
}

Notice DesktopChannel::noticeOf(const QString &group, const Incident &incident, const Problem *problem) const
{
    Notice notice{.cluster = m_cluster, .group = group, .urgency = urgencyOf(incident), .incidents = {incident.id}};
    const QString name = Wording::plain(m_state->file->name);
    if (problem && !incident.isFlapping) {
        notice.title = tr("%1: %2").arg(name, headlineOf(*m_state->file, *problem, m_wording));
        notice.body = NoticeBody::ofProblem(m_wording, *problem, incident, m_state, m_clock.utc());
    } else {
        QStringList lines{NoticeBody::whatToDo(m_wording, incident, m_state),
                          NoticeBody::footing(incident, m_state, m_clock.utc())};
        lines.removeAll(QString());
        notice.title = tr("%1: %2").arg(name, sentenceOf(incident));
        notice.body = lines.join(u'\n');
    }
    return notice;
}

Notice DesktopChannel::listOf(const QString &title, QStringList lines) const
{
    if (const int more = int(lines.size()) - int(MostNotices); more > 0)
        lines = lines.first(MostNotices) << tr("and %n more", nullptr, more);
    return {m_cluster, groupOf(ListId), Notice::Urgency::Low, Notice::Kind::Again, title, lines.join(u'\n'), {}};
}

} // namespace rollcall
