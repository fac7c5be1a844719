// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/Account.h"

#include "base/Utc.h"
#include "diagnosis/Report.h"
#include "health/wording/Phrases.h"
#include "health/wording/summary/ActivityStates.h"
#include "incidents/IncidentFinding.h"
#include "incidents/IncidentStory.h"
#include "redaction/PeopleFilter.h"
#include "redaction/Redaction.h"
#include "redaction/TypedSecrets.h"
#include "report/IncidentCharts.h"
#include "report/IncidentWording.h"
#include "report/ReportPrivacy.h"
#include "report/period/Availability.h"
#include <QJsonArray>
#include <span>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QJsonValue accountTime(const QDateTime &at)
{
    return at.isValid() ? QJsonValue(at.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

QString withoutSecrets(const QString &text)
{
    return Wording::plain(Redaction().text(text), 2000);
}

qint64 watchedSeconds(const IncidentCase &of)
{
    const qint64 end = of.end().toSecsSinceEpoch();
    qint64 seconds = end - of.begin().toSecsSinceEpoch();
    for (const auto &[from, to] : of.unwatched)
        seconds -= std::min(end, to / 1000) - std::min(end, from / 1000);
    return std::max<qint64>(0, seconds);
}

class AccountBuilder
{
public:
    AccountBuilder(const IncidentCase &of, const Wording &wording)
        : m_case(of), m_incident(of.incident), m_wording(wording), m_phrases(wording.language(), nullptr)
    {}

    AccountRow row() const
    {
        AccountRow made{.incident = m_incident.id,
                        .title = incidentTitle(m_case, m_wording),
                        .severity = m_case.severity(),
                        .begin = m_case.begin(),
                        .end = m_case.end(),
                        .isOngoing = m_case.isOngoing(),
                        .length =
                            bounded(PeriodStyle{m_wording}.length(std::max<qint64>(1, 1000 * watchedSeconds(m_case))))};
        for (const ChangeLine &note : notes())
            made.notes += note.text;
        const QStringList losses = incidentLosses(m_case, m_wording);
        if (losses.isEmpty())
            return made; // any failures of that time had another cause
        made.impact = m_phrases.sentence(losses);
        for (const Incident *each : m_case.all()) {
            if (each->openedAt >= made.begin && each->failedRequests > made.failedRequests.value_or(0))
                made.failedRequests = each->failedRequests;
        }
        return made;
    }

    Account build(const ClusterState *present)
    {
        m_account.row = row();
        addFigures();
        addStory(present);
        addLine(m_case.begin(), QT_TRANSLATE_NOOP("Wording", "The incident began"));
        addFindings();
        addEvents();
        addCourse();
        std::ranges::stable_sort(m_account.timeline, std::less(), &ChangeLine::at);
        return std::move(m_account);
    }

private:
    std::vector<ChangeLine> notes() const
    {
        std::vector<ChangeLine> lines;
        for (const Incident *each : m_case.all()) {
            for (const Acknowledgement &known : each->acknowledgements())
                lines.push_back(
                    {known.at, m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Acknowledged by {name}: “{reason}”")},
                                             {{"name", Wording::plain(known.by, 60)},
                                              {"reason", Wording::plain(withoutTypedSecrets(known.reason), 400)}})});
        }
        return lines;
    }

    QString bounded(const QString &length, bool isWhole = true) const
    {
        if (!m_case.unwatched.empty() && watchedSeconds(m_case) == 0)
            return m_wording.stateWord(State::Unknown);
        return isWhole && m_case.unwatched.empty() && (m_case.isOngoing() || !m_incident.lastSeenAt.isValid())
                   ? length
                   : m_phrases.say({QT_TRANSLATE_NOOP("Wording", "at least {time}")}, {{"time", length}});
    }

    void addLine(const QDateTime &at, const char *text, Arguments arguments = {})
    {
        m_account.timeline.push_back({at, m_phrases.say({text}, arguments)});
    }

    /// The peak of the incident's chart: of the activity that failed most, or else of a node.
    QString worstRate() const
    {
        const UserImpact impact = m_case.worstImpact();
        std::pair<double, QString> worst;
        for (const QJsonValue row : impact.activities) {
            const Activity *activity = activityNamed(row[u"id"].toString());
            if (const double share = row[u"failedShare"].toDouble();
                activity && row[u"state"] == "failing"_L1 && share > worst.first)
                worst = {std::min(share, 1.0), activityTitle(*activity, m_wording)};
        }
        const double ofAll = impact.failedShare.value_or(0);
        if (worst.first == 0 && ofAll > 0)
            worst = worstFailureRateOf(m_case);
        if (worst.first > ofAll)
            return u"%1 (%2)"_s.arg(m_phrases.percent(worst.first), worst.second);
        return ofAll > 0 ? m_phrases.percent(ofAll) : QString();
    }

    void addFigures()
    {
        const auto add = [this](const char *label, const QString &text) {
            m_account.figures.push_back({m_phrases.text({label}), text});
        };
        add(m_case.isOngoing() ? QT_TRANSLATE_NOOP("Wording", "Open for") : QT_TRANSLATE_NOOP("Wording", "Lasted"),
            bounded(exactLength(watchedSeconds(m_case), m_wording)));
        if (const qint64 felt = m_incident.feltSeconds();
            felt > 0 && !m_case.isOngoing() && felt != watchedSeconds(m_case))
            add(QT_TRANSLATE_NOOP("Wording", "Users affected for"), exactLength(felt, m_wording));
        if (const auto failed = m_account.row.failedRequests)
            add(QT_TRANSLATE_NOOP("Wording", "Requests failed"),
                bounded(m_phrases.figure(double(*failed)), m_incident.interruptions.empty()));
        if (const QString rate = worstRate(); !rate.isEmpty())
            add(QT_TRANSLATE_NOOP("Wording", "Worst failure rate"), rate);
        if (m_incident.times > 1)
            add(QT_TRANSLATE_NOOP("Wording", "Times"), m_phrases.figure(m_incident.times));
    }

    void addStory(const ClusterState *present)
    {
        const DiagnosisPtr diagnosis = present && m_case.isOngoing() ? diagnosisOf(*present) : nullptr;
        const Problem *problem = diagnosis ? problemOf(m_incident, *present->file, *diagnosis) : nullptr;
        ProblemStory story = problem ? storyOf(*present, *problem, m_wording) : m_incident.problem.story();
        const QString cause = problem ? story.sentence : incidentSentence(m_incident, m_wording);
        story.sentence =
            m_case.isOngoing()
                ? cause
                : m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Last reported as: “{finding}”")}, {{"finding", cause}});
        if (const auto finding = diagnosis && !problem ? findingOf(*present->file, m_incident) : std::nullopt)
            story.advice = m_wording.advice(*present->file, *finding);
        else if (!m_case.isOngoing() || (!problem && !isEnglish(m_wording)))
            story.advice.clear();
        if (!problem && !isEnglish(m_wording)) {
            if (!story.evidence.empty())
                story.evidence = {{ProblemCheck::Result::RuledOut,
                                   m_phrases.text({QT_TRANSLATE_NOOP(
                                       "Wording", "The report lists the checks of that time, in English.")})}};
            story.changes = changeLines(m_incident.changes, m_wording);
        }
        for (const ChangeLine &change : std::exchange(story.changes, {}))
            (change.at <= m_case.begin() ? m_account.changes : m_account.timeline).push_back(change);
        m_account.story = std::move(story);
    }

    /// Quotes each as it was first reported. Where that was not stored, the line says so.
    void addFindings()
    {
        constexpr std::size_t Most = 13;
        std::vector<const Incident *> all = m_case.all();
        std::ranges::sort(all.begin() + 1, all.end(), {},
                          [](const Incident *each) { return std::pair(each->openedAt, each->id); });
        std::vector<const Incident *> told;
        QDateTime lastUntold;
        for (const Incident *each : all) {
            const auto isAlike = [each](const Incident *other) {
                return other->code == each->code && other->evidence->subject == each->evidence->subject &&
                       std::abs(other->openedAt.secsTo(each->openedAt)) < 15;
            };
            if (told.size() == Most || std::ranges::any_of(told, isAlike)) {
                lastUntold = std::max(lastUntold, each->first ? each->first->at : each->openedAt);
                continue;
            }
            told.push_back(each);
            const Argument finding{"finding", asHeadline(incidentSentence(*each, m_wording, each->first), 400)};
            if (each->first)
                addLine(each->first->at, QT_TRANSLATE_NOOP("Wording", "“{finding}”"), {finding});
            else if (each != &m_incident)
                addLine(each->openedAt,
                        QT_TRANSLATE_NOOP("Wording", "First sign of what was later reported as “{finding}”"),
                        {finding});
            else if (m_case.begin().secsTo(each->openedAt) > 0)
                addLine(each->openedAt, QT_TRANSLATE_NOOP("Wording", "Rollcall found the cause"));
        }
        if (lastUntold.isValid())
            addLine(lastUntold, QT_TRANSLATE_NOOP("Wording", "Further findings with this cause: {count}"),
                    {{"count", m_phrases.figure(double(all.size() - told.size()))}});
        std::ranges::move(notes(), std::back_inserter(m_account.timeline));
    }

    void addEvents()
    {
        // The restart that ends an incident may be noticed a little later.
        const qint64 last = m_case.end().addSecs(30).toMSecsSinceEpoch();
        const qint64 first = m_case.begin().toMSecsSinceEpoch();
        std::vector<HistoryEvent> events;
        std::ranges::copy_if(m_case.series.events, std::back_inserter(events), [&](const HistoryEvent &event) {
            return event.at > first && event.at <= last && !changeText(event, u""_s, m_wording).isEmpty();
        });
        for (const ChangeLine &line : changeLines(events, m_wording)) {
            const auto isSame = [&line](const ChangeLine &told) {
                return told.text == line.text && std::abs(told.at.secsTo(line.at)) < 3;
            };
            if (std::ranges::none_of(m_account.timeline, isSame) && std::ranges::none_of(m_account.changes, isSame))
                m_account.timeline.push_back(line);
        }
    }

    /// Of one that comes and goes, only the last turns.
    void addCourse()
    {
        constexpr std::size_t Most = 8;
        for (const auto &[from, to] : std::span(m_case.unwatched).last(std::min(Most, m_case.unwatched.size())))
            addLine(QDateTime::fromMSecsSinceEpoch(from, Utc), QT_TRANSLATE_NOOP("Wording", "Not watched for {time}"),
                    {{"time", m_phrases.duration(std::chrono::seconds((to - from) / 1000))}});
        for (const auto &[from, to] : std::span(m_incident.unseen).last(std::min(Most, m_incident.unseen.size())))
            addLine(QDateTime::fromMSecsSinceEpoch(from, Utc),
                    QT_TRANSLATE_NOOP("Wording", "Could not be checked for {time}"),
                    {{"time", m_phrases.duration(std::chrono::seconds((to - from) / 1000))}});
        const std::vector<IncidentTurn> &course = m_incident.course;
        for (std::size_t i = std::max(course.size(), Most + 1) - Most; i < course.size(); ++i) {
            const std::optional<Severity> severity = course[i].severity;
            if (severity && course[i - 1].severity)
                addLine(course[i].at, QT_TRANSLATE_NOOP("Wording", "The severity changed: {severity}"),
                        {{"severity", m_wording.stateWord(stateOf(*severity))}});
            else if (severity)
                addLine(course[i].at, QT_TRANSLATE_NOOP("Wording", "The problem came back"));
            else if (i + 1 < course.size())
                addLine(course[i].at, QT_TRANSLATE_NOOP("Wording", "The problem went away"));
        }
        if (!m_case.isOngoing())
            addLine(m_case.goneAt(), !m_incident.obstacle.isEmpty()
                                         ? QT_TRANSLATE_NOOP("Wording", "No longer checked, so this may not be over")
                                     : m_case.end() < m_case.goneAt() && m_incident.unseen.empty()
                                         ? QT_TRANSLATE_NOOP("Wording", "The problem was gone when the watch resumed")
                                     : m_incident.isOpen() ? QT_TRANSLATE_NOOP("Wording", "The problem went away")
                                                           : QT_TRANSLATE_NOOP("Wording", "The incident ended"));
    }

    const IncidentCase &m_case;
    const Incident &m_incident;
    const Wording &m_wording;
    const Phrases m_phrases;
    Account m_account;
};

} // namespace

QString exactLength(qint64 seconds, const Wording &wording)
{
    const qint64 minutes = seconds / 60;
    const qint64 hours = minutes / 60;
    return Phrases(wording.language(), nullptr)
        .say({hours > 0     ? QT_TRANSLATE_NOOP("Wording", "{hours} h {minutes} min")
              : minutes > 0 ? QT_TRANSLATE_NOOP("Wording", "{minutes} min {number} s")
                            : QT_TRANSLATE_NOOP("Wording", "{number} s")},
             {{"hours", QString::number(hours)},
              {"minutes", QString::number(minutes % 60)},
              {"number", QString::number(seconds % 60)}});
}

AccountRow accountRowOf(const IncidentCase &of, const Wording &wording)
{
    AccountRow row = AccountBuilder(of, wording).row();
    row.servers = knownServers(of);
    return row;
}

Account accountOf(const IncidentCase &of, const Wording &wording, const ClusterState *present)
{
    return AccountBuilder(of, wording).build(present);
}

QJsonObject accountJson(const AccountRow &row)
{
    return {{u"title"_s, withoutSecrets(row.title)},
            {u"impact"_s, row.impact.isEmpty() ? QJsonValue() : withoutSecrets(row.impact)},
            {u"failedRequests"_s, row.failedRequests ? QJsonValue(*row.failedRequests) : QJsonValue()},
            {u"openedAt"_s, accountTime(row.begin)},
            {u"lastSeenAt"_s, accountTime(row.end)}};
}

QJsonObject caseJson(const IncidentCase &of)
{
    const AccountRow row = accountRowOf(of);
    QJsonObject json = accountJson(row);
    QJsonArray notes;
    std::ranges::transform(row.notes, std::back_inserter(notes), withoutSecrets);
    json[u"notes"] = notes;
    json[u"inMaintenance"] = of.incident.isInMaintenance;
    json[u"id"] = of.incident.id;
    json[u"headline"] = withoutSecrets(of.headline());
    json[u"severity"] = severityName(of.severity());
    json[u"code"] = codeName(of.incident.code);
    json[u"closedAt"] = accountTime(of.incident.closedAt);
    json[u"affectedSeconds"] = of.incident.feltSeconds() < 0 ? QJsonValue() : of.incident.feltSeconds();
    json[u"unverified"] = !of.incident.obstacle.isEmpty();
    json[u"watchedSeconds"] = watchedSeconds(of);
    return PeopleFilter(row.servers).json(json).toObject();
}

} // namespace rollcall
