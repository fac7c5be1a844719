// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanBuilder.h"

#include "guide/plan/UpgradeRules.h"
#include <QVersionNumber>

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto GossipSource = "important-upgrade-notes.rst, v5.26"_L1;
constexpr auto DowngradeSource = "downgrading-mattermost-server.rst"_L1;

QString dateText(const QDate &date)
{
    return date.toString(Qt::ISODate);
}

/// The feed renews the versions, but not the notes.
std::optional<PlanReason> ageOf(const UpgradeData &data, const QDate &today)
{
    const qint64 days = data.asOf.daysTo(today);
    if (days <= UpgradeData::DaysUntilOld)
        return std::nullopt;
    PlanReason reason{PlanReason::Kind::DataOld, PlanReason::Weight::Warning, {{u"days"_s, QString::number(days)}}};
    if (data.versionsAsOf().daysTo(today) <= UpgradeData::DaysUntilOld)
        reason.weight = PlanReason::Weight::Remark;
    else
        reason.values.insert(u"command"_s, u"rollcall releases --update"_s);
    return reason;
}

std::optional<Version> newestDescribed(const UpgradeData &data)
{
    std::optional<Version> newest = data.lastMinors.empty() ? std::nullopt : std::optional(data.lastMinors.back());
    for (const Release &release : data.releases) {
        if (release.described)
            newest = release.minor;
    }
    return data.newest ? data.newest : newest;
}

} // namespace

PlanBuilder::PlanBuilder(const PlanInput &input, const UpgradeData &data)
    : m_input(input), m_data(data), m_isMixed(input.way == PlanInput::Way::Rolling && input.nodes.size() > 1)
{
    for (const PlanInput::Node &node : input.nodes) {
        if (node.version)
            m_running.push_back(*node.version);
    }
    std::sort(m_running.begin(), m_running.end());
    m_running.erase(std::unique(m_running.begin(), m_running.end()), m_running.end());

    m_plan.cluster = input.cluster;
    m_plan.product = input.product;
    m_plan.way = input.way;
    m_plan.strategy = input.strategy;
    m_plan.to = input.to;
    m_plan.asOf = data.asOf;
    m_plan.source = data.source;
    if (!m_running.empty())
        m_plan.from = m_running.front();
}

Plan PlanBuilder::build()
{
    if (judgeVersions()) {
        judgeTarget();
        judgeGossip();
        if (m_data.stops.empty()) {
            planByTable();
            addNotes();
        } else {
            planByStops();
            addNotesOfSteps();
        }
        judgeDisagreements();
        judgeMinimums();
        judgeRolling();
    }
    const auto isWeightier = [](const PlanReason &a, const PlanReason &b) { return a.weight > b.weight; };
    std::stable_sort(m_plan.reasons.begin(), m_plan.reasons.end(), isWeightier);
    if (!m_plan.reasons.empty())
        m_plan.decision =
            m_plan.reasons.front().weight == Weight::Refusal ? Plan::Decision::Refuse : Plan::Decision::Warn;
    return std::move(m_plan);
}

void PlanBuilder::add(PlanReason reason)
{
    (reason.weight == Weight::Remark ? m_plan.remarks : m_plan.reasons).push_back(std::move(reason));
}

void PlanBuilder::add(Kind kind, Weight weight, QMap<QString, QString> values, const QString &source)
{
    add(PlanReason{kind, weight, std::move(values), {}, source});
}

bool PlanBuilder::judgeVersions()
{
    QStringList unknown;
    for (const PlanInput::Node &node : m_input.nodes) {
        if (!node.version)
            unknown.append(node.name);
    }
    if (!unknown.isEmpty() || m_running.empty())
        add(Kind::VersionUnknown, Weight::Warning, {{u"nodes"_s, unknown.join(u", "_s)}});
    if (m_running.empty())
        return false;

    const QString to = m_input.to.toString();
    if (m_input.to < m_running.back()) {
        add(Kind::Downgrade, Weight::Refusal, {{u"from"_s, m_running.back().toString()}, {u"to"_s, to}},
            m_data.stops.empty() ? QString(DowngradeSource) : QString());
        return false;
    }
    if (m_running.front() == m_input.to) {
        if (std::optional<PlanReason> age = ageOf(m_data, m_input.today);
            age && m_data.mayLackPatches(m_input.to, m_input.today))
            add(std::move(*age));
        if (unknown.isEmpty())
            add(Kind::NothingToDo, Weight::Refusal, {{u"to"_s, to}});
        else
            m_plan.path = {{m_input.to}}; // of the nodes that are not known
        return false;
    }
    if (m_running.size() > 1) {
        QStringList versions;
        for (const PlanInput::Node &node : m_input.nodes) {
            if (node.version)
                versions.append(node.name + u' ' + node.version->toString());
        }
        add(Kind::VersionsDiffer, Weight::Warning,
            {{u"versions"_s, versions.join(u", "_s)}, {u"from"_s, m_running.front().toString()}});
    }
    return true;
}

void PlanBuilder::judgeGossip()
{
    QStringList changed;
    for (const QString &setting : m_input.changedSettings) {
        if (setting.startsWith("ClusterSettings."_L1) && setting.endsWith("GossipEncryption"_L1))
            changed.append(setting);
    }
    if (m_isMixed && !changed.isEmpty())
        add(Kind::GossipEncryption, Weight::Refusal, {{u"settings"_s, changed.join(u", "_s)}}, GossipSource);
}

void PlanBuilder::judgeTarget()
{
    const Version &to = m_input.to;
    if (m_data.notesCompleteFrom && m_running.front() < *m_data.notesCompleteFrom)
        add(Kind::NotesMissing, Weight::Warning, {{u"release"_s, m_data.notesCompleteFrom->release()}});
    const QMap<QString, QString> values{{u"to"_s, to.toString()}, {u"date"_s, dateText(m_data.asOf)}};
    if (std::optional<PlanReason> age = ageOf(m_data, m_input.today))
        add(std::move(*age));
    const Version newest = newestDescribed(m_data).value_or(to);
    if (to.major > std::max(newest.major, m_running.front().major))
        add(Kind::MajorUnknown, m_input.allowsUnknownMajor ? Weight::Warning : Weight::Refusal,
            {{u"major"_s, QString::number(to.major)}});
    const Release *release = m_data.release(to);
    if (release && to < release->latest) {
        QMap<QString, QString> newer{{u"latest"_s, release->latest.toString()}, {u"release"_s, to.release()}};
        if (m_data.mayLackPatches(to, m_input.today))
            newer.insert(u"date"_s, dateText(m_data.versionsAsOf()));
        add(Kind::NewerPatch, Weight::Remark, newer);
    }
    if (!m_data.stops.empty()) {
        const bool isBeyond = newest < to && !newest.isSameRelease(to);
        const bool isNone = std::any_of(m_data.lastMinors.begin(), m_data.lastMinors.end(), [&to](const Version &last) {
            return last.major == to.major && last.minor < to.minor;
        });
        if (isBeyond || isNone || (release && release->described < to))
            add(Kind::ReleaseUnknown, Weight::Warning, values);
        return;
    }
    for (const Version &from : m_running) {
        if (const Release *line = m_data.release(from);
            from != to && (line ? line->described.value_or(newest) : newest) < from)
            add(Kind::StartUnknown, Weight::Warning, {{u"from"_s, from.toString()}});
    }
    if (!release && m_data.notesCompleteFrom && to < *m_data.notesCompleteFrom)
        return; // the table begins later, and the missing notes are said already
    if (!release || release->described < to)
        add(Kind::ReleaseUnknown, Weight::Warning, values);
    if (!release)
        return;
    if (m_input.today.isValid() && release->supportEnds.isValid() && release->supportEnds < m_input.today)
        add(Kind::SupportEnded, Weight::Remark,
            {{u"release"_s, to.release()}, {u"date"_s, dateText(release->supportEnds)}});
}

void PlanBuilder::planByTable()
{
    const Version &to = m_input.to;
    const bool isCancelled = std::any_of(m_data.cancelled.begin(), m_data.cancelled.end(),
                                         [&to](const Version &minor) { return minor.isSameRelease(to); });
    if (isCancelled) {
        add(Kind::NeverReleased, Weight::Refusal, {{u"release"_s, to.release()}});
        planNextExtended();
        return;
    }
    QStringList seen; // the same from several versions is said once
    for (const Version &from : m_running) {
        if (from == to)
            continue;
        const UpgradeStep step{from, to, m_isMixed};
        for (const Obstacle &obstacle : obstaclesOf(m_data, step, m_input.facts)) {
            PlanReason reason = reasonOf(m_data, step, obstacle);
            if (seen.contains(reason.code()))
                continue;
            seen.append(reason.code());
            add(std::move(reason));
        }
    }
    for (const Version &stage : pathTo(m_data, m_running, to, m_isMixed, m_input.facts))
        m_plan.path.push_back(stage == to ? PlanStage{to} : stageAt(stage));
    if (m_plan.path.empty())
        planNextExtended();
}

void PlanBuilder::planNextExtended()
{
    for (const Release &release : m_data.releases) {
        if (!release.isExtended || release.minor < m_running.back() || release.minor.isSameRelease(m_running.back()))
            continue;
        const std::vector<Version> path = pathTo(m_data, m_running, release.latest, m_isMixed, m_input.facts);
        if (path.empty())
            continue;
        for (const Version &stage : path)
            m_plan.path.push_back(stageAt(stage));
        add(Kind::OtherTarget, Weight::Warning,
            {{u"to"_s, m_input.to.toString()}, {u"end"_s, m_plan.path.back().advised()}});
        return;
    }
    add(Kind::NoPath, Weight::Warning,
        {{u"from"_s, m_running.front().toString()},
         {u"to"_s, m_input.to.toString()},
         {u"date"_s, dateText(m_data.asOf)}});
}

Version PlanBuilder::endOfPath() const
{
    return m_plan.path.empty() ? m_input.to : m_plan.path.back().version;
}

void PlanBuilder::judgeDisagreements()
{
    for (const Disagreement &disagreement : m_data.disagreements) {
        if ((disagreement.isRollingOnly && !m_isMixed) || !contains(disagreement.from, m_running.front()) ||
            !contains(disagreement.to, m_input.to))
            continue;
        QStringList pages;
        QStringList says;
        for (const Disagreement::Saying &saying : disagreement.says) {
            pages.append(saying.page);
            says.append(saying.page + u": "_s + saying.text);
        }
        PlanReason reason{Kind::Disagreement, Weight::Warning};
        reason.id = disagreement.id;
        reason.source = pages.join(u"; "_s);
        reason.values = {
            {u"about"_s, disagreement.about}, {u"says"_s, says.join(u"; "_s)}, {u"used"_s, disagreement.used}};
        add(std::move(reason));
    }
}

void PlanBuilder::judgeMinimums()
{
    Version from = m_running.front();
    if (m_data.stops.empty())
        return judgeMinimums(from, endOfPath());
    // An old GitLab does not run on the newest PostgreSQL, so the database has to move along from major to major.
    for (const Minimum &minimum : m_data.minimums) {
        if (from < minimum.minor && minimum.minor <= endOfPath())
            judgeMinimums(std::exchange(from, minimum.minor), minimum.minor);
    }
    if (from == m_running.front())
        judgeMinimums(from, endOfPath());
}

void PlanBuilder::judgeMinimums(const Version &from, const Version &to)
{
    struct Need
    {
        QString version;
        QString source;
    };
    // What runs already has what its own release needs.
    QMap<QString, QString> had;
    QMap<QString, Need> needed;
    for (const Minimum &minimum : m_data.minimums) {
        for (auto it = minimum.needs.begin(); it != minimum.needs.end(); ++it) {
            if (minimum.minor <= from)
                had.insert(it.key(), it.value());
            if (minimum.minor <= to)
                needed.insert(it.key(), {it.value(), minimum.source});
        }
    }
    const QString driver = m_input.facts.value(u"SqlSettings.DriverName"_s);
    for (auto it = needed.begin(); it != needed.end(); ++it) {
        if (isBroughtByPackage(it.key(), to) ||
            (it.key() == "glibc"_L1 && m_input.facts.value(u"containers"_s) == u"true"))
            continue;
        const bool isOtherDatabase = it.key() == "PostgreSQL"_L1 && driver == "mysql"_L1;
        const int seen = m_input.facts.value(it.key()).toInt();
        const int least = it->version.section(u'.', 0, 0).toInt();
        QMap<QString, QString> values{
            {u"release"_s, to.release()}, {u"software"_s, it.key()}, {u"version"_s, it->version}};
        // GitLab's package may bundle an older minor version than its documents ask for.
        if (!m_data.stops.empty() && it->version.contains(u'.'))
            values.insert(u"major"_s, QString::number(least));
        const QVersionNumber exact =
            QVersionNumber::fromString(m_input.facts.value(it.key() + u".version"_s, QString::number(seen)));
        const bool isMet = exact >= QVersionNumber::fromString(it->version) ||
                           (values.contains(u"major"_s) && m_input.facts.value(u"database"_s) == u"local");
        const bool isOnlyMinor = m_data.stops.empty() && !isMet && exact.majorVersion() == least;
        if (isOnlyMinor || (seen > 0 && seen < least)) {
            values.insert(u"seen"_s, isOnlyMinor ? exact.toString() : QString::number(seen));
            if (const QString source = m_input.facts.value(it.key() + u".source"_s); !source.isEmpty())
                values.insert(u"seenIn"_s, source);
            // Only the last release before that major is sure to bring the newer one along.
            if (!m_data.stops.empty() && it.key() == "PostgreSQL"_L1 &&
                m_input.facts.value(u"database"_s) == u"local" && !m_plan.path.empty() &&
                to <= m_plan.path.front().version)
                values.insert(u"bundled"_s, QString::number(least));
            add(Kind::MinimumUnmet, Weight::Refusal, values, it->source);
        } else if (!isMet && had.value(it.key()) != it->version && !isOtherDatabase) {
            add(Kind::Minimum, Weight::Warning, values, it->source);
        }
    }
}

void PlanBuilder::judgeRolling()
{
    for (const PlanNote &row : m_plan.notes) {
        if (!m_isMixed || row.part == PlanNote::Part::NotConcerned || row.note.isRollingSafe != false)
            continue;
        PlanReason reason{Kind::RollingFault, Weight::Warning};
        reason.id = row.note.id;
        reason.values = {{u"title"_s, row.note.title}, {u"summary"_s, row.note.title}, {u"before"_s, row.note.before}};
        if (row.isAsked)
            reason.values.insert(u"condition"_s, row.note.condition.text);
        add(std::move(reason));
    }
}

} // namespace rollcall
