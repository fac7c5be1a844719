// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ChangeLines.h"

#include "diagnosis/Causes.h"
#include "diagnosis/Report.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/Wording.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonValue withoutNumbers(const QJsonValue &value)
{
    if (value.isDouble())
        return QJsonValue::Null;
    if (value.isArray()) {
        const QJsonArray in = value.toArray();
        QJsonArray out;
        for (const auto each : in)
            out.append(withoutNumbers(each));
        return out;
    }
    if (value.isObject()) {
        const QJsonObject in = value.toObject();
        QJsonObject out;
        for (auto it = in.begin(); it != in.end(); ++it)
            out.insert(it.key(), withoutNumbers(it.value()));
        return out;
    }
    return value;
}

bool isSameSubject(const Finding &a, const Finding &b)
{
    return a.code == b.code && a.targets == b.targets && a.evidence->subject.activity == b.evidence->subject.activity;
}

bool isSame(const Finding &a, const Finding &b)
{
    return isSameSubject(a, b) && a.severity == b.severity &&
           (a.evidence == b.evidence ||
            withoutNumbers(evidenceJson(*a.evidence)) == withoutNumbers(evidenceJson(*b.evidence)));
}

template <class Same>
std::vector<Finding> missing(const std::vector<Finding> &from, const std::vector<Finding> &in, Same same)
{
    std::vector<Finding> out;
    for (const Finding &finding : from) {
        const bool isThere =
            std::any_of(in.begin(), in.end(), [&](const Finding &other) { return same(finding, other); });
        if (!isThere)
            out.push_back(finding);
    }
    return out;
}

/// A list of findings, and what each of them follows from.
class Listing
{
public:
    Listing(const ClusterFile &file, const std::vector<Finding> &findings) : m_file(file), m_causes(file, findings) {}

    std::optional<Code> causeOf(const Finding &finding) const
    {
        const Finding *cause = m_causes.causeOf(finding, finding.severity);
        return cause ? std::optional(cause->code) : std::nullopt;
    }

    QJsonArray toArray(const std::vector<Finding> &some) const
    {
        QJsonArray array;
        for (const Finding &finding : some)
            array.append(toJson(m_file, finding, causeOf(finding)));
        return array;
    }

private:
    const ClusterFile &m_file;
    Causes m_causes;
};

/// What people are told of, and all that follows from it, directly or not.
std::vector<Finding> withConsequences(const ClusterState &state)
{
    std::vector<Finding> listed = state.confirmedFindings();
    while (state.confirmed) {
        std::vector<Finding> more = missing(state.findings, listed, isSameSubject);
        const Causes causes(*state.file, listed);
        std::erase_if(more, [&causes](const Finding &finding) { return !causes.causeOf(finding, finding.severity); });
        if (more.empty())
            break;
        listed.insert(listed.end(), more.begin(), more.end());
        sortFindings(listed, nameRanksOf(*state.file));
    }
    return listed;
}

/// Changes when looking into a problem has yielded something, but not with the figures.
QString evidenceMark(const ClusterState &state)
{
    QString mark;
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (const Problem &problem : diagnosis->problems) {
        mark += problem.id + QString::number(problem.changes.size());
        for (const TargetId id : problem.affected()) {
            const TargetFacts &facts = state.target(id).facts;
            const auto markOf = [](const auto &...read) { return QString((QString::number(int(bool(read))) + ...)); };
            mark += markOf(facts.logSurvey, facts.host, facts.proxy, facts.accessLog, facts.dump, facts.settingsFile,
                           facts.statements) +
                    QString::number(int(facts.log.status));
        }
    }
    return mark;
}

QString plainLine(const ClusterState &state, const std::vector<ChangeLine> &failovers, const Output &out)
{
    QString news;
    for (const ChangeLine &failover : failovers)
        news += failover.text + u". "_s;
    return state.utc.toUTC().toString(Qt::ISODate) + u"  "_s +
           out.coloured(state.confirmedState(), stateName(state.confirmedState()).leftJustified(10)) + news +
           Wording::plain(verdictOf(state), 2000) + u'\n';
}

} // namespace

Change changeBetween(const ClusterFile &file, const std::vector<Finding> &before, const std::vector<Finding> &now)
{
    const Listing earlier(file, before);
    const Listing later(file, now);
    const auto isUnchanged = [&](const Finding &a, const Finding &b) {
        return isSame(a, b) && later.causeOf(a) == earlier.causeOf(b);
    };
    return {.changed = missing(now, before, isUnchanged), .resolved = missing(before, now, isSameSubject)};
}

std::vector<ChangeLine> ChangeLines::takeFailovers(const ClusterState &state)
{
    if (state.file->database.servers.empty())
        return {};
    std::vector<HistoryEvent> events = m_events.take(state);
    std::erase_if(events, [](const HistoryEvent &event) { return event.kind != HistoryEvent::Kind::Failover; });
    return changeLines(events, Wording());
}

std::optional<QString> ChangeLines::lineFor(const ClusterState &state, const Output &out)
{
    if (state.isFirstSweep)
        return std::nullopt;
    std::vector<Finding> findings = m_isJson ? withConsequences(state) : state.confirmedFindings();
    const Change change = changeBetween(*state.file, m_said, findings);
    const bool isSentenceNew = state.changedAt.isValid() ? state.changedAt != m_changedAt : !change.isEmpty();
    QString evidence = m_isJson && !m_isQuiet ? evidenceMark(state) : QString();
    const std::vector<ChangeLine> failovers = takeFailovers(state);
    const bool isChanged =
        !failovers.empty() || isSentenceNew || (m_isJson && !change.isEmpty()) || evidence != m_evidence;
    const bool isNews = !m_saidAs || *m_saidAs != state.confirmedState() || (!m_isQuiet && isChanged);
    if (!isNews)
        return std::nullopt;
    const QString text = m_isJson ? jsonLine(state, findings, change, failovers) : plainLine(state, failovers, out);
    m_said = std::move(findings);
    m_saidAs = state.confirmedState();
    m_evidence = std::move(evidence);
    m_changedAt = state.changedAt;
    return text;
}

QString ChangeLines::jsonLine(const ClusterState &state, const std::vector<Finding> &findings, const Change &change,
                              const std::vector<ChangeLine> &failovers) const
{
    QJsonArray promotions;
    for (const auto &[at, text] : failovers)
        promotions.append(QJsonObject{{u"at"_s, at.toString(Qt::ISODateWithMs)}, {u"text"_s, text}});
    QJsonObject fields{{u"at"_s, state.utc.toUTC().toString(Qt::ISODateWithMs)},
                       {u"cluster"_s, state.file->name},
                       {u"state"_s, stateName(state.confirmedState())},
                       {u"verdict"_s, verdictOf(state)},
                       {u"changed"_s, Listing(*state.file, findings).toArray(change.changed)},
                       {u"resolved"_s, Listing(*state.file, m_said).toArray(change.resolved)}};
    if (!promotions.isEmpty())
        fields.insert(u"failovers"_s, promotions);
    addDiagnosis(fields, state);
    return QString::fromUtf8(QJsonDocument(fields).toJson(QJsonDocument::Compact)) + u'\n';
}

} // namespace rollcall
