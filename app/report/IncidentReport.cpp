// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentReport.h"
#include "base/Utc.h"
#include "diagnosis/ActivityRows.h"
#include "diagnosis/Report.h"
#include "diagnosis/UserImpact.h"
#include "document/HtmlWriter.h"
#include "document/MarkdownWriter.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"
#include "history/samples/ObservationSamples.h"
#include "incidents/IncidentStory.h"
#include "redaction/TypedSecrets.h"
#include "report/IncidentCharts.h"
#include "report/ReportPrivacy.h"
#include <QFileInfo>
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString withZone(const QDateTime &moment)
{
    return reportTime(moment) + u" UTC"_s;
}

QString periodText(qint64 from, qint64 to)
{
    return u"from %1 to %2"_s.arg(reportTime(QDateTime::fromMSecsSinceEpoch(from, Utc)),
                                  withZone(QDateTime::fromMSecsSinceEpoch(to, Utc)));
}

QString capitalised(const QString &text)
{
    return text.left(1).toUpper() + text.mid(1);
}

/// The periods of the incident without an answer from any target.
QStringList silencesOf(const IncidentCase &of)
{
    const qint64 began = of.begin().toMSecsSinceEpoch();
    const qint64 ended = std::max(began, of.end().toMSecsSinceEpoch());
    std::vector<qint64> times{began, ended};
    qint64 longest = 120'000;
    for (const SeriesLine &line : of.series.lines) {
        if (line.key.metric != figures::Latency)
            continue;
        longest = std::max(longest, line.tier == Tier::Hour ? 7'200'000 : 3 * usualStepOf(line.points));
        for (const SeriesPoint &point : line.points)
            times.push_back(std::clamp(point.at, began, ended));
    }
    std::ranges::sort(times);
    QStringList periods;
    for (std::size_t i = 1; i < times.size(); ++i) {
        if (times[i] - times[i - 1] > longest)
            periods << periodText(times[i - 1], times[i]);
    }
    return periods;
}

void writeMoments(ReportWriter &out, const std::vector<ChangeLine> &lines)
{
    std::vector<ReportWriter::Row> rows;
    rows.reserve(lines.size());
    for (const ChangeLine &line : lines)
        rows.push_back({{reportTime(line.at), u"time"_s}, {line.text}});
    out.table({u"Time (UTC)"_s, u"Event"_s}, rows);
}

QByteArray redactedReport(ReportFormat format, const QStringList &servers,
                          const std::function<void(ReportWriter &)> &write)
{
    const auto written = [&](ReportWriter &&out) {
        hideSecretsAndPeople(out, servers);
        write(out);
        return out.finished().toUtf8();
    };
    return format == ReportFormat::Html ? written(HtmlWriter(u"en"_s)) : written(MarkdownWriter());
}

class IncidentSections
{
public:
    IncidentSections(const IncidentCase &of, ReportWriter &out)
        : m_case(of), m_incident(of.incident), m_account(accountOf(of)), m_out(out)
    {}

    void write()
    {
        m_out.title(u"Incident %1 · %2"_s.arg(QString::number(m_incident.id), m_case.cluster), m_account.row.title);
        summary();
        impact();
        otherProblems();
        cause();
        charts();
        changes();
        m_out.heading(u"Timeline"_s);
        writeMoments(m_out, m_account.timeline);
        acknowledgements();
        notChecked();
        m_out.paragraph(
            {u"Written by Rollcall from %1. Secrets and users are hidden; servers' names and addresses are not."_s.arg(
                 m_case.isReplayed ? u"a recording"_s : u"its stored history"_s),
             u"label"_s});
    }

private:
    QString listed(const QStringList &names) const { return Phrases(m_wording.language(), nullptr).list(names, 12); }

    void summary()
    {
        const QString severity = severityName(m_case.severity());
        const QStringList blamed = m_case.blamed();
        const QString end = m_case.isOngoing()               ? u"Still open at"_s
                            : m_case.end() < m_case.goneAt() ? u"Last seen"_s
                            : m_incident.isOpen()            ? u"Gone since"_s
                                                             : u"Ended"_s;
        std::vector<ReportWriter::Figure> all{{u"Severity"_s, {capitalised(severity), severity}},
                                              {u"Began"_s, {withZone(m_case.begin())}},
                                              {end, {withZone(m_case.end())}},
                                              {u"Where"_s, {blamed.isEmpty() ? QString() : listed(blamed)}}};
        for (const Account::Figure &figure : m_account.figures)
            all.push_back({figure.label, {figure.text}});
        m_out.heading(u"Summary"_s);
        m_out.figures(all);
        if (m_incident.isOpen() && !m_case.isOngoing())
            m_out.paragraph({u"The data ends too soon to tell whether the problem stayed away."_s});

        if (m_incident.isInMaintenance)
            m_out.paragraph({u"It fell within a maintenance window."_s});
    }

    void impact()
    {
        m_out.heading(u"Impact"_s);
        if (const UserImpact worst = m_case.worstImpact(); !m_account.row.impact.isEmpty()) {
            m_out.paragraph(
                {m_account.row.impact, worst.level == UserImpact::Level::Outage ? u"critical"_s : u"warning"_s});
            if (!worst.text.isEmpty() && !m_account.row.failedRequests)
                m_out.paragraph({u"Reported at its worst: “%1”"_s.arg(worst.text)});
            std::vector<ReportWriter::Row> rows;
            // While requests reach no node, the figures are those from before.
            std::vector<ActivityRow> activities = activityRows(worst.activities);
            if (worst.level == UserImpact::Level::Outage && std::ranges::none_of(activities, &ActivityRow::suffers))
                activities.clear();
            std::erase_if(activities, [](const ActivityRow &row) { return row.state == u"unknown"; });
            rows.reserve(activities.size());
            for (const ActivityRow &row : activities)
                rows.push_back({{row.title},
                                {capitalised(row.state), row.suffers() ? u"warning"_s : row.state},
                                {row.rate},
                                {row.failed},
                                {row.time}});
            return m_out.table({u"Activity"_s, u"At its worst"_s, u"Attempts"_s, u"Failed"_s, u"Mean time"_s}, rows);
        }
        if (const QString titles = activityTitles(QJsonArray::fromStringList(*m_incident.problem.activities));
            !titles.isEmpty())
            return m_out.paragraph({u"It affected: %1."_s.arg(titles)});
        m_out.paragraph({u"No impact on users was recorded for this incident, which does not rule one out."_s});
        if (m_case.during)
            m_out.paragraph({u"At %1, Rollcall said of the whole cluster: “%2”"_s.arg(
                withZone(m_case.during->utc), userImpactOf(*m_case.during).text)});
    }

    /// They may account for some of the impact.
    void otherProblems()
    {
        if (!m_case.during)
            return;
        const ClusterState &state = *m_case.during;
        const DiagnosisPtr diagnosis = diagnosisOf(state);
        const Problem *own = problemOf(m_incident, *state.file, *diagnosis);
        QStringList others;
        for (const Problem &problem : diagnosis->problems) {
            if (own && &problem != own)
                others << u"“%1”"_s.arg(headlineOf(*state.file, problem));
        }
        if (!others.isEmpty())
            m_out.paragraph({u"Also open at %1: %2."_s.arg(withZone(state.utc), listed(others))});
    }

    void charts()
    {
        m_out.heading(u"Charts"_s);
        const std::vector<LineChart> all = incidentCharts(m_case);
        if (all.empty())
            return m_out.paragraph({u"No figures are available for this time."_s});
        for (const LineChart &chart : all)
            m_out.chart(chart);
        QString note =
            u"Figures %1. A gap means that there was no reading."_s.arg(periodText(all.front().from, all.front().to));
        if (const QStringList rest = chartedTargets(m_case).mid(LineChart::MostLines); !rest.isEmpty())
            note += u" Not drawn: %1."_s.arg(listed(rest));
        m_out.paragraph({note, u"label"_s});
    }

    void cause()
    {
        ProblemOutline outline = outlineOf(m_account.story, {{m_account.row.title}});
        // These have a section of their own.
        std::erase_if(outline.lines, [](const auto &line) { return line.kind == ProblemOutline::Kind::Unknown; });
        if (!outline.only(ProblemOutline::Kind::Cause).empty())
            m_out.heading(u"Cause"_s);
        outline.write(m_out);
        const bool hasPastChecks = !m_case.isOngoing() && !m_account.story.evidence.empty();
        m_out.paragraph({(hasPastChecks ? u"Checked while it lasted. Finding: %1"_s : u"Finding: %1"_s)
                             .arg(codeName(m_incident.code)),
                         u"label"_s});
    }

    void changes()
    {
        m_out.heading(u"What changed before"_s);
        // Nodes come to differ only through a change.
        m_out.paragraph({m_account.changes.empty() ? u"No change was recorded shortly before it began."_s
                         : familyOf(m_incident.code) == Family::Consistency
                             ? u"These changes came shortly before it."_s
                             : u"These changes came shortly before it, which may be a coincidence."_s});
        writeMoments(m_out, m_account.changes);
    }

    void acknowledgements()
    {
        std::vector<ReportWriter::Row> rows;
        const auto add = [&rows](const Incident &incident) {
            for (const Acknowledgement &known : incident.acknowledgements())
                rows.push_back({{reportTime(known.at), u"time"_s},
                                {known.by},
                                {withoutTypedSecrets(known.reason)},
                                {known.until.isValid() ? reportTime(known.until) : u"its end"_s, u"time"_s}});
        };
        add(m_incident);
        std::ranges::for_each(m_case.effects, add);
        m_out.heading(u"Acknowledgements"_s);
        m_out.table({u"Time (UTC)"_s, u"By"_s, u"Reason"_s, u"Until"_s}, rows);
        if (rows.empty())
            m_out.paragraph(
                {m_case.isReplayed ? u"Recordings do not include acknowledgements."_s : u"None is on record."_s});
    }

    QStringList coverageGaps() const
    {
        if (!m_case.during)
            return {u"The raw answers from this time are not available, so other gaps in the checks are unknown."_s};
        QStringList gaps;
        for (const QJsonValue entry : coverageJson(*m_case.during)) {
            QString what = capitalised(entry[u"aspect"].toString());
            if (const QStringList which = namesIn(entry[u"nodes"]) + namesIn(entry[u"jobTypes"]); !which.isEmpty())
                what += u" (%1)"_s.arg(listed(which));
            if (!entry[u"checked"].toBool())
                gaps << u"%1: %2."_s.arg(what, entry[u"reason"].toString());
        }
        return gaps;
    }

    bool hasEarlierFigures() const
    {
        const qint64 before = m_case.begin().addSecs(-5).toMSecsSinceEpoch();
        const auto isEarlier = [before, from = m_case.shownFrom()](const SeriesPoint &point) {
            return point.at >= from && point.at < before;
        };
        return std::ranges::any_of(m_case.series.lines,
                                   [&](const SeriesLine &line) { return std::ranges::any_of(line.points, isEarlier); });
    }

    void notChecked()
    {
        QStringList gaps;
        for (const ProblemCheck &check : m_account.story.evidence) {
            if (check.result == ProblemCheck::Result::Unknown)
                gaps << check.text;
        }
        if (m_incident.problem.isEmpty())
            gaps << u"No checks, changes or impact were stored with this incident."_s;
        gaps << coverageGaps();
        if (!m_case.unwatched.empty())
            gaps << u"The cluster was not watched throughout; the timeline says when."_s;
        if (!hasEarlierFigures())
            gaps << u"There are no readings from just before the incident, so it may have begun earlier."_s;
        if (const QStringList periods = silencesOf(m_case); !periods.isEmpty() && !m_case.isReplayed)
            gaps << u"There are no readings %1. Rollcall may not have been watching."_s.arg(listed(periods));
        m_out.heading(u"What was not checked"_s);
        m_out.list(gaps);
        if (gaps.isEmpty())
            m_out.paragraph({u"Rollcall's checks had no gaps at %1."_s.arg(withZone(m_case.during->utc))});
    }

    const IncidentCase &m_case;
    const Incident &m_incident;
    const Account m_account;
    const Wording m_wording;
    ReportWriter &m_out;
};

} // namespace

std::optional<ReportFormat> reportFormatOf(const QString &path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    if (suffix == u"html" || suffix == u"htm")
        return ReportFormat::Html;
    return suffix == u"md" || suffix == u"markdown" ? std::optional(ReportFormat::Markdown) : std::nullopt;
}

QByteArray accountTable(const QString &cluster, const std::vector<AccountRow> &rows)
{

    std::vector<ReportWriter::Row> cells;
    cells.reserve(rows.size());
    for (const AccountRow &row : rows)
        cells.push_back({{row.title},
                         {row.json[u"severity"].toString()},
                         {reportTime(row.begin)},
                         {row.isOngoing ? u"%1, still open"_s.arg(row.length) : row.length},
                         {row.impact},
                         {row.failedRequests ? QString::number(*row.failedRequests) : QString()},
                         {row.json[u"code"].toString()}});
    return redactedReport(ReportFormat::Markdown, serversIn(rows), [&](ReportWriter &out) {
        out.table(
            {cluster, u"Severity"_s, u"Began (UTC)"_s, u"Lasted"_s, u"Impact"_s, u"Requests failed"_s, u"Finding"_s},
            cells);
    });
}

QByteArray accountMarkdown(const QString &cluster, const Account &account)
{
    return redactedReport(ReportFormat::Markdown, account.row.servers, [&](ReportWriter &out) {
        out.title(cluster, account.row.title);
        out.list(account.row.impact.split(u'\n'));
        writeMoments(out, account.timeline);
    });
}

QByteArray incidentReport(const IncidentCase &of, ReportFormat format)
{
    return redactedReport(format, knownServers(of), [&of](ReportWriter &out) { IncidentSections(of, out).write(); });
}

} // namespace rollcall
