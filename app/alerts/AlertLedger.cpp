// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertLedger.h"
#include "alerts/AlertPrivacy.h"
#include "alerts/AlertText.h"
#include "diagnosis/Causes.h"
#include "diagnosis/Report.h"
#include "health/catalogue/Entry.h"
#include "notify/Notifier.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QStringList blamedNames(const ClusterFile &file, const Problem &problem)
{
    QStringList names;
    for (const TargetId id : problem.affected())
        names << file.targetName(id);
    return names;
}

QStringList toldActivities(const AlertCase &known)
{
    return known.told.incident.problem["activities"_L1].toVariant().toStringList();
}

/// The kind of fault, without and with its reason. Its stages and its nodes make no difference.
QStringList causeDigests(const Incident &incident)
{
    const QString kind = TargetFault{.code = incident.code, .subject = subjectOf(incident.evidence)}.kin();
    const QJsonValue log = incident.evidence["log"_L1];
    const QString reason =
        incident.code == Code::ComponentFailed ? incident.evidence["reason"_L1].toString() : QString();
    return {alertFileName({kind}),
            alertFileName({kind + reason + log["known"_L1].toString() + log["reason"_L1].toString()})};
}

/// A flapping incident stays open long after its effects have had time to end.
bool isLongGone(const Incident &incident, const ClusterState &state)
{
    return incident.isFlapping && !incident.course.back().severity &&
           Milliseconds(incident.course.back().at.msecsTo(state.utc)) >=
               std::max<Milliseconds>(2 * state.file->interval, std::chrono::seconds(30));
}

/// The targets of `news` are those that the problem blames.
bool isUpdateDue(const AlertCase &known, const AlertCase::Told &news, const Problem &problem, TimePoint now)
{
    const AlertCase::Told &told = known.told;
    const Incident &before = told.incident;
    const Incident &incident = news.incident;
    const bool isWorse = news.impact > told.impact;
    if (incident.severity > before.severity || (isWorse && news.impact == UserImpact::Level::Outage) ||
        (incident.isFlapping && !before.isFlapping))
        return true;
    const auto hasPassed = [&](Milliseconds pause) { return !known.updatedAt || now >= *known.updatedAt + pause; };
    // A milder fault in its place is what remains of the known one.
    const bool isCauseNew = (problem.severity >= before.severity || news.impact == UserImpact::Level::Outage) &&
                            !(told.causes + causeDigests(before)).contains(causeDigests(incident).constLast());
    if (isWorse || isCauseNew ||
        std::ranges::any_of(incident.targets, [&](const QString &name) { return !before.targets.contains(name); }))
        return hasPassed(AlertLedger::UpdatePause);
    const bool isLossNew = told.impact < UserImpact::Level::Outage &&
                           std::ranges::any_of(problem.activities(), [&known](const QString &id) {
                               return !toldActivities(known).contains(id);
                           });
    const bool isNews = isLossNew || before.code != incident.code || before.isFlapping ||
                        (before.targets != incident.targets && !isShared(incident.code)) ||
                        (news.hasCause && !told.hasCause) ||
                        (incident.evidence.contains("log"_L1) && !before.evidence.contains("log"_L1));
    return isNews && !incident.isFlapping &&
           hasPassed(AlertLedger::UpdatePause * (1 << std::clamp(known.updates - 3, 0, 4)));
}

} // namespace

AlertLedger::AlertLedger(Severity least, const QJsonObject &stored)
    : m_least(least), m_step(stored["step"_L1].toObject())
{
    std::vector<Incident> open;
    for (const QLatin1StringView list : {"told"_L1, "ended"_L1}) {
        for (const QJsonValue each : stored[list].toArray()) {
            if (std::optional<AlertCase> known = AlertCase::from(each.toObject()))
                m_cases.push_back(*std::move(known));
        }
    }
    for (const AlertCase &known : m_cases) {
        if (known.status != AlertCase::Status::Open)
            continue;
        open.push_back(known.told.current);
        open.back().id = std::ssize(open);
        open.back().isFlapping = false; // the tracker starts counting anew
    }
    m_tracker.restore(std::move(open), 1);
}

QJsonObject AlertLedger::stored() const
{
    QJsonArray open;
    QJsonArray ended;
    for (const AlertCase &known : m_cases)
        (known.status == AlertCase::Status::Open ? open : ended).append(known.stored());
    const QJsonObject json{{u"told"_s, open}, {u"ended"_s, ended}, {u"step"_s, m_step}};
    return m_state ? withoutPeople(json, *m_state) : json;
}

bool AlertLedger::hasOpenAlerts() const
{
    return !m_step.isEmpty() ||
           std::ranges::count(m_cases, AlertCase::Status::Resolved, &AlertCase::status) < std::ssize(m_cases);
}

bool AlertLedger::takeChange()
{
    return std::ranges::count_if(m_cases, [](AlertCase &known) { return known.takeChange(); }) > 0;
}

void AlertLedger::introduce(const QJsonArray &waiting)
{
    for (AlertCase &known : m_cases) {
        known.isNewToReceiver = std::none_of(waiting.begin(), waiting.end(), [&known](const QJsonValue &alert) {
            return alert["problem"_L1]["id"_L1] == known.told.incident.problem.value("id"_L1);
        });
    }
}

QJsonArray AlertLedger::take(const ClusterStatePtr &state, const AlertSilences &silences, const QJsonObject &step,
                             const Clock &clock)
{
    constexpr qint64 LongestTurnSeconds = 10;
    if (state->isPaused || state->isFirstSweep)
        return {};
    const TimePoint now = clock.now();
    m_tracker.setMaintenance(silences.maintenance);
    if (std::exchange(m_state, state) != state) {
        for (const IncidentChange &change : m_tracker.take(*state)) {
            if (change.kind == IncidentChange::Kind::Closed)
                m_settledAt.erase(change.incident.id);
        }
    }
    if (!state->isOffline) {
        if (std::exchange(m_watchedAt, clock.utc()).secsTo(clock.utc()) > LongestTurnSeconds) {
            for (AlertCase &known : m_cases)
                known.interrupt(now, now + timeToNotice(*state->file, Code::NodeUnreachable));
        }
        followCases(now);
    }
    const DiagnosisPtr diagnosis = diagnosisOf(stableOf(*state));
    std::vector<Current> problems = currentProblems(*diagnosis);
    match(problems);
    for (Current &current : problems) {
        current.lead.acknowledgement = silences.acknowledgementOf(current.lead);
        if (!state->isOffline || current.lead.code == Code::SelfOffline)
            consider(current, now);
    }
    if (m_least <= Severity::Warning)
        takeStep(step);
    for (QJsonValueRef alert : m_due)
        alert = withoutPeople(alert.toObject(), *state);
    return std::exchange(m_due, {});
}

std::vector<AlertLedger::Current> AlertLedger::currentProblems(const Diagnosis &diagnosis) const
{
    const ClusterFile &file = *m_state->file;
    std::vector<Incident> open = m_tracker.open();
    // An outage must not wait behind a cause that is no longer there.
    for (const Incident &cause : open) {
        if (!isLongGone(cause, *m_state) || userImpactOf(stableOf(*m_state)).level != UserImpact::Level::Outage)
            continue;
        for (Incident &effect : open)
            effect.cause = effect.cause == cause.id ? 0 : effect.cause;
    }
    QHash<QString, qint64> leads;
    QHash<qint64, QSet<QString>> filed;
    for (const Incident &incident : open) {
        const qint64 lead = incident.isRoot() ? incident.id : incident.cause;
        for (const TargetFault &fault : faultsOf(incident.code, incident.targets, incident.evidence)) {
            leads.insert(fault.key(), lead);
            filed[lead].insert(fault.kin());
        }
    }
    std::vector<Current> problems;
    for (const Problem &problem : diagnosis.problems) {
        Current current{&problem, {}};
        for (const Finding &root : problem.roots)
            std::ranges::copy(faultsOf(file, root), std::back_inserter(current.causes));
        for (const Finding &effect : problem.effects) {
            if (effect.severity >= m_least)
                std::ranges::copy(faultsOf(file, effect), std::back_inserter(current.effects));
        }
        qint64 id = 0;
        for (const TargetFault &cause : current.causes) {
            current.kin.insert(cause.kin());
            id = id != 0 ? id : leads.value(cause.key());
        }
        // A lead with another code is a cause that has just gone, and its effects take a while to end.
        const auto lead = std::ranges::find(open, id, &Incident::id);
        if (lead == open.end() || std::ranges::count(problem.roots, lead->code, &Finding::code) == 0)
            continue;
        current.lead = *lead;
        current.explained = filed.value(id);
        problems.push_back(std::move(current));
    }
    return problems;
}

/// Gives each problem the case that it continues, by the surest likeness first.
void AlertLedger::match(std::vector<Current> &problems)
{
    using Status = AlertCase::Status;
    QSet<const AlertCase *> taken;
    const auto pair = [&](Status status, const auto &fits) {
        for (Current &current : problems) {
            for (AlertCase &known : m_cases) {
                if (!current.known && known.status == status && !taken.contains(&known) && fits(known, current))
                    taken.insert(current.known = &known);
            }
        }
    };
    const auto isKin = [](const AlertCase &known, const Current &current) { return known.hasKin(current.kin, false); };
    pair(Status::Open, [](const AlertCase &known, const Current &current) {
        const Incident &told = known.told.incident;
        return told.code == current.lead.code &&
               std::ranges::any_of(faultsOf(told.code, told.targets, told.evidence),
                                   [&current](const TargetFault &fault) { return current.kin.contains(fault.kin()); });
    });
    pair(Status::Open, isKin);
    pair(Status::Open, [](const AlertCase &known, const Current &current) {
        return known.hasKin(current.kin, true) || known.hasKin(current.explained, false);
    });
    pair(Status::Unverified, isKin);
    pair(Status::Resolved, isKin);
}

/// Whether it is a part of a problem that was told as one, and has been regrouped since.
bool AlertLedger::isCovered(const Current &current) const
{
    const QStringList names = blamedNames(*m_state->file, *current.problem);
    return std::ranges::any_of(m_cases, [&](const AlertCase &known) {
        const Incident &told = known.told.incident;
        return known.status == AlertCase::Status::Open && told.code == current.lead.code &&
               std::ranges::all_of(names, [&told](const QString &name) { return told.targets.contains(name); }) &&
               known.hasCauses(current.causes);
    });
}

void AlertLedger::consider(Current &current, TimePoint now)
{
    const ClusterState &state = stableOf(*m_state);
    const Problem &problem = *current.problem;
    const bool isOpen = current.known && current.known->status == AlertCase::Status::Open;
    if (!Notifier::isWorthTelling(current.lead, m_state->utc) ||
        std::max(problem.severity, Severity::Warning) < m_least ||
        now < m_settledAt.try_emplace(current.lead.id, now + Settling).first->second || (!isOpen && isCovered(current)))
        return;
    AlertCase &known = current.known ? *current.known : m_cases.emplace_back();
    known.reopen(current.kin);
    known.add(current.causes, true);
    known.add(current.effects, false);

    AlertCase::Told news{current.lead, current.lead};
    // The present impact, which the message states. With several problems, it is put down to the worst.
    if (const UserImpact impact =
            diagnosisOf(state)->problems.front().id == problem.id ? userImpactOf(state) : UserImpact();
        impact.isFelt())
        news.impact = impact.level;
    news.incident.targets = blamedNames(*state.file, problem);
    news.incident.isFlapping = known.isFlapping();
    news.hasCause =
        known.told.hasCause || current.lead.evidence.contains("log"_L1) ||
        std::ranges::count(checksOf(state, problem, Wording()), ProblemCheck::Result::Found, &ProblemCheck::result) > 0;
    // Nodes that it named, and that are still as faulty, stay with it.
    for (const QString &name : known.faultyTargets(current.lead.code)) {
        if (known.told.incident.targets.contains(name) && !news.incident.targets.contains(name))
            news.incident.targets << name;
    }
    news.incident.targets.sort();
    if (!isOpen)
        return tell(u"opened"_s, known, std::move(news), problem);
    if (!known.isNewToReceiver && !isUpdateDue(known, news, problem, now))
        return;
    known.updatedAt = now;
    ++known.updates;
    tell(u"changed"_s, known, std::move(news), problem);
}

void AlertLedger::tell(const QString &event, AlertCase &known, AlertCase::Told news, const Problem &problem)
{
    const ClusterState &state = stableOf(*m_state);
    const ProblemStory story = storyOf(state, problem);
    QJsonObject json = toJson(*state.file, problem, story);
    Incident &incident = news.incident;
    QStringList others = incident.targets;
    for (const QString &name : blamedNames(*state.file, problem))
        others.removeOne(name);
    if (const Incident &before = known.told.incident; !before.problem.isEmpty()) {
        incident.openedAt = before.openedAt;
        if (incident.isFlapping) { // or each of its turns would be news
            incident.severity = std::max(incident.severity, before.severity);
            incident.targets += before.targets;
            incident.targets.removeDuplicates();
        }
        for (const QLatin1StringView key : {"id"_L1, "since"_L1})
            json.insert(key, before.problem[key]);
    } else {
        const auto hasIt = [&json](const AlertCase &other) {
            return other.status != AlertCase::Status::Resolved &&
                   other.told.incident.problem["id"_L1] == json.value("id"_L1);
        };
        while (std::ranges::any_of(m_cases, hasIt))
            json.insert("id"_L1, QString(json.value("id"_L1).toString() + u'b'));
    }
    QJsonObject alert = alertOn(event, json);
    alert.insert(u"cause"_s, story.sentence);
    if (!others.isEmpty())
        alert.insert(u"stillOpen"_s, u"the same on %1"_s.arg(others.join(u", "_s)));
    if (incident.isFlapping && !known.told.incident.isFlapping) // later news may be of a fault that stays
        alert.insert(u"detail"_s,
                     u"It comes and goes. The next message follows when it gets worse, stays or is over."_s);
    m_due.append(alert);
    json.insert("impact"_L1, incident.problem.value("impact"_L1));
    QStringList activities = toldActivities(known) + problem.activities(); // one that comes and goes is news once
    activities.removeDuplicates();
    json.insert("activities"_L1, QJsonArray::fromStringList(activities));
    incident.problem = json;
    news.causes = known.told.causes + causeDigests(incident);
    news.causes.removeDuplicates();
    known.told = std::move(news);
    known.isNewToReceiver = false;
    known.locate(Recovery(*m_state));
}

void AlertLedger::followCases(TimePoint now)
{
    m_cases.remove_if([this](const AlertCase &known) { return known.isForgotten(m_state->utc); });
    if (m_cases.empty())
        return;
    const Recovery recovery(*m_state);
    for (AlertCase &known : m_cases) {
        const std::optional<AlertCase::Ending> ending = known.follow(*m_state, recovery, now);
        if (!ending)
            continue;
        const std::chrono::seconds length(std::max<qint64>(0, known.told.incident.openedAt.secsTo(ending->at)));
        QJsonObject alert = alertOn(u"resolved"_s, known.told.incident.problem);
        alert.insert(u"durationSeconds"_s, qint64(length.count()));
        alert.insert(
            u"detail"_s,
            (ending->isExact ? u"It lasted %1."_s : u"It lasted at most %1."_s).arg(Wording().duration(length)));
        if (ending->proof != Recovery::Proof::Well) {
            alert.insert(u"unverified"_s, true);
            alert.insert(u"detail"_s, u"%1, so this may not be over."_s.arg(ending->obstacle));
        }
        if (ending->proof == Recovery::Proof::Removed)
            alert.insert(u"removed"_s, true);
        if (!diagnosisOf(stableOf(*m_state))->problems.empty())
            alert.insert(u"stillOpen"_s, headlineOf(stableOf(*m_state)));
        m_due.append(alert);
    }
}

void AlertLedger::takeStep(const QJsonObject &step)
{
    if (step.value("id"_L1) == m_step.value("id"_L1))
        return;
    if (!m_step.isEmpty())
        m_due.append(alertOn(u"resolved"_s, m_step));
    if (!step.isEmpty())
        m_due.append(alertOn(u"opened"_s, step));
    m_step = step;
}

QJsonObject AlertLedger::alertOn(const QString &event, const QJsonObject &problem) const
{
    QJsonObject alert = newAlert(event, m_state->file->name, m_state->utc);
    alert.insert(u"impact"_s, toJson(userImpactOf(stableOf(*m_state))));
    alert.insert(u"problem"_s, problem);
    return alert;
}

} // namespace rollcall
