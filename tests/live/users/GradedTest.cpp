// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Grades every output of a watch against the users' own log. README.md has the method.
#include "Statements.h"
#include "UsedSite.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

using Stretch = SimulatedUsers::Stretch;
constexpr qint64 Interval = UsedSite::Interval;

/// For each promise, how often it was kept and how often it applied.
using Score = std::map<std::string, std::pair<int, int>>;

qint64 overlapOf(const std::vector<Stretch> &all, Stretch one)
{
    qint64 sum = 0;
    for (const Stretch &each : all)
        sum += std::max<qint64>(0, std::min(each.to, one.to) - std::max(each.from, one.from));
    return sum;
}

using Witness = void (*)(QJsonObject &);
enum class Faults { Overlap, Follow };

class GradedRun
{
public:
    GradedRun(UsedSite::Kind kind, unsigned seed, Score &score, Witness witness, Faults faults)
        : m_kind(kind), m_site(kind, seed, witness, faults == Faults::Follow), m_random(seed), m_score(score)
    {
        faults == Faults::Follow ? planRow(witness == UsedSite::withAccessLog) : plan();
        for (const qint64 start = m_site.now(); const auto &[second, step] : m_steps) {
            m_site.run(Milliseconds(start + second * 1000LL - m_site.now()));
            step();
        }
        faults == Faults::Follow ? m_site.run(2min) : m_site.runUntilCalm();
        gradeStatements();
        if (witness == UsedSite::withAccessLog)
            gradeCount();
        if (faults == Faults::Follow) {
            gradeCauses();
        } else {
            // With one node of three at fault, a few failures in a row are chance.
            m_outages = m_site.users->failing({u"read"_s, u"post"_s}, kind == UsedSite::Busy ? 10 : 1);
            kind == UsedSite::Quiet ? gradeSilence() : gradeOutages();
            if (witness == UsedSite::withCanary)
                gradeSpeed();
            gradeAgreement();
        }
        EXPECT_TRUE(m_broken.empty()) << "seed " << seed << m_broken << '\n' << m_site.transcript();
    }

private:
    int pick(int least, int most) { return least + int(m_random() % unsigned(most - least + 1)); }

    void stage(const QString &fault, int from, int to)
    {
        m_steps.emplace(from, [this, fault] {
            m_statements.begin(fault, m_site.now());
            m_site.set(fault, true);
        });
        m_steps.emplace(to, [this, fault] {
            readMetrics();
            m_statements.end(fault, m_site.now());
            m_site.set(fault, false);
        });
    }

    /// Some leave no line in any log, so that the last lines are those of the fault before.
    void planRow(bool seesRefusals)
    {
        QStringList faults{u"database-primary-down"_s,
                           u"database-posts-locked"_s,
                           u"database-full"_s,
                           u"filestore-unhealthy:node1"_s,
                           u"redis-down"_s,
                           u"s3-down"_s,
                           u"mail-down"_s,
                           u"push-down"_s,
                           u"node-crash:node1"_s,
                           u"proxy-502"_s,
                           u"requests-fail"_s,
                           u"ldap-down"_s};
        if (seesRefusals)
            faults << u"posts-refused"_s;
        for (int i = 0, at = pick(0, 120); i < 3; ++i) {
            const int end = at + pick(100, 200);
            stage(faults.takeAt(pick(0, int(faults.size()) - 1)), at, end);
            at = end + pick(30, 90);
        }
    }

    void plan()
    {
        // The faults of one row would undo each other.
        QList<QStringList> rows{{u"node-crash:all"_s, u"node-hang:all"_s, u"node-crash:node1"_s},
                                {u"database-primary-down"_s, u"database-unhealthy:node1"_s, u"database-posts-locked"_s},
                                {u"proxy-502"_s, u"proxy-stops"_s},
                                {u"redis-down"_s, u"requests-fail"_s},
                                {u"s3-down"_s, u"ldap-down"_s, u"plugin-fails:node1"_s}};
        const int faults = pick(1, 3);
        for (int i = 0; i < faults; ++i) {
            const QStringList row = rows.takeAt(pick(0, int(rows.size()) - 1));
            const QString &fault = row.at(pick(0, int(row.size()) - 1));
            const int from = pick(0, i == 0 ? 60 : 240);
            stage(fault, from, from + pick(20, m_kind == UsedSite::Quiet ? 600 : 240));
        }
        const int last = m_steps.rbegin()->first;
        if (pick(0, 1) == 0)
            m_steps.emplace(pick(0, last), [this] {
                m_site.restartWatch();
                m_blind.push_back({m_site.now() - Interval, m_site.now() + Interval}); // a rate takes two readings
            });
        const bool losesMetrics = pick(0, 2) == 0;
        m_isSteady = faults == 1 && !losesMetrics;
        if (!losesMetrics)
            return;
        const int from = pick(0, last);
        const int length = pick(30, 120);
        m_steps.emplace(from, [this, length] {
            m_blind.push_back({m_site.now() - Interval, m_site.now() + length * 1000LL + Interval});
            hideAccessLog(true);
            m_site.intercept = [](const HttpRequest &request) {
                return request.url.path() == u"/metrics" ? FakeHttp::failure(NetFailure::Refused) : UsedSite::Answer();
            };
        });
        m_steps.emplace(from + length, [this] {
            hideAccessLog(false);
            m_site.intercept = {};
        });
    }

    void hideAccessLog(bool isHidden)
    {
        const QString usual = m_site.users->accessLog.fileName(), hidden = m_site.path() + u".away"_s;
        EXPECT_TRUE(isHidden ? QFile::rename(usual, hidden) : QFile::rename(hidden, usual));
    }

    /// Applies to outages in which users still fail two minutes later.
    void gradeSpeed()
    {
        for (const Stretch &outage : m_site.users->failing({u"read"_s, u"post"_s}, 2)) {
            const qint64 due = outage.from + 120'000;
            const bool lasts = std::ranges::any_of(m_site.users->log, [&](const SimulatedUsers::Attempt &each) {
                return !each.hasWorked && each.at >= due && each.at < outage.to;
            });
            bool isAlarmed = false;
            for (qint64 at = outage.from; at <= due; at += 1000)
                isAlarmed |= !openAt(at).isEmpty();
            if (lasts && overlapOf(m_blind, {outage.from, due}) == 0)
                grade("an alarm comes within two minutes of the first failure", isAlarmed,
                      QDateTime::fromMSecsSinceEpoch(outage.from).toUTC().toString());
        }
    }

    void grade(const std::string &promise, bool isKept, const QString &detail = {})
    {
        m_score[promise].first += isKept ? 1 : 0;
        ++m_score[promise].second;
        if (!isKept)
            m_broken += "\nbroken: " + promise + ' ' + detail.toStdString();
    }

    /// A message takes a few seconds, so the count is compared with those before and after.
    void readMetrics()
    {
        static const QRegularExpression line(uR"(\nrollcall_open_incidents\S* (\d+))"_s);
        m_counts.emplace_back(m_site.now(), line.match(m_site.metrics()).captured(1).toInt());
    }

    QMap<QString, QJsonObject> openAt(qint64 at) const
    {
        QMap<QString, QJsonObject> open;
        for (const QJsonObject &alert : m_site.alerts) {
            const QString id = alert[u"problem"][u"id"].toString();
            if (timeIn(alert[u"at"]) > at)
                break;
            if (alert[u"event"] != "resolved"_L1)
                open[id] = alert;
            else if (!alert[u"unverified"].toBool() || alert[u"removed"].toBool())
                open.remove(id);
        }
        return open;
    }

    bool isAlerted(Stretch outage) const
    {
        for (qint64 at = outage.from; at < outage.to + 4 * Interval; at += 1000) {
            if (std::ranges::any_of(
                    openAt(at), [](const QJsonObject &each) { return each[u"problem"][u"severity"] == "critical"_L1; }))
                return true;
        }
        return false;
    }

    /// An incident is judged by all its messages, and by what is kept of it.
    void gradeStatements()
    {
        std::map<QString, QString> faults; // by problem
        QHash<qint64, QString> ids;        // by their start
        QString noise;
        const auto judge = [&](const QString &id, const QJsonObject &problem, const QString &cause, qint64 from,
                               qint64 to) {
            const QString text = Statements::textOf(problem, cause);
            if (problem[u"code"].toString().startsWith(u"log.") &&
                Statements::has(problem[u"headline"].toString(), "Error while writing|calendar|unread counts")) {
                noise = text;
                return;
            }
            QString &fault = faults[id];
            if (const QString found = m_statements.falseIn(problem, cause, from, to); !found.isEmpty())
                fault += u"\n  %1 at %2: %3"_s.arg(found, QDateTime::fromMSecsSinceEpoch(to).toUTC().time().toString(),
                                                   text);
            m_said += text;
        };
        for (const QJsonObject &alert : std::as_const(m_site.alerts)) {
            const qint64 at = timeIn(alert[u"at"]);
            const QJsonObject problem = alert[u"problem"].toObject();
            const QString id = ids[timeIn(problem[u"since"])] = problem[u"id"].toString();
            if (alert[u"event"] != "resolved"_L1)
                judge(id, problem, alert[u"cause"].toString(), at, at);
        }
        for (const Incident &each : m_site.storedIncidents()) {
            const qint64 from = each.openedAt.toMSecsSinceEpoch();
            judge(ids.value(from, QString::number(from)), toJson(each.problem), {}, from,
                  each.closedAt.isValid() ? each.closedAt.toMSecsSinceEpoch() : m_site.now());
        }
        for (const auto &[problem, fault] : faults)
            grade("an incident has no false cause, quote or blamed part", fault.isEmpty(), fault);
        grade("noise raises no alarm", noise.isEmpty(), noise);
    }

    /// To say nothing is never false. Only counted, as a quiet site may not notice a fault at all.
    void gradeCauses()
    {
        for (const Statements::Fault &fault : m_statements.faults()) {
            // These leave no line, or none that can be fetched meanwhile.
            if (*fault.words == '\0' || Statements::has(fault.name, "ldap|crash|primary"))
                continue;
            auto &[kept, applied] = m_score["a fault that is logged is told in its words"];
            kept += Statements::has(m_said, fault.words) ? 1 : 0;
            ++applied;
        }
    }

    /// No log has the requests that a stopped proxy refuses.
    void gradeCount()
    {
        const qint64 truth = m_site.users->failures();
        if (truth < 20 || !m_blind.empty() ||
            std::ranges::count(m_statements.faults(), u"proxy-stops"_s, &Statements::Fault::name) > 0)
            return;
        qint64 said = 0;
        for (const QJsonObject &each : m_site.incidents())
            said += each[u"failedRequests"].toInteger();
        grade("failed requests are right within a tenth", 10 * std::abs(said - truth) <= truth,
              u"true %1, said %2"_s.arg(truth).arg(said));
    }

    void gradeOutages()
    {
        for (const Stretch &outage : m_outages) {
            const Stretch around{outage.from - 3 * Interval, outage.to + 3 * Interval};
            const qint64 truth = overlapOf(m_outages, around);
            const qint64 blind = overlapOf(m_blind, outage);
            const UptimeTally said = m_site.tally(around.from, around.to);
            const QString detail =
                u"true %1 s, said %2 s, blind %3 s"_s.arg(truth / 1000).arg(said.outage / 1000).arg(blind / 1000);
            bool wasVisible = false;
            for (qint64 at = outage.from; at + 3 * Interval <= outage.to; at += 1000)
                wasVisible |= overlapOf(m_blind, {at, at + 3 * Interval}) == 0;
            if (wasVisible)
                grade("an outage of three intervals is alerted", isAlerted(outage), detail);
            // Where evidence was lost, unknown is the true answer.
            const qint64 unknown = blind > 0 ? said.unclear + around.to - around.from - said.watched : 0;
            grade("an outage's length is right within two intervals",
                  said.outage <= truth + 2 * Interval && said.outage + unknown >= truth - 2 * Interval, detail);
        }
        for (const QJsonObject &alert : std::as_const(m_site.alerts)) {
            if (alert[u"event"] != "resolved"_L1 || alert[u"unverified"].toBool())
                continue;
            const qint64 at = timeIn(alert[u"at"]);
            const QStringList activities = alert[u"problem"][u"activities"].toVariant().toStringList();
            const bool stillFails = std::ranges::any_of(m_site.users->failing(activities, 10), [at](Stretch each) {
                return each.from < at - 2 * Interval && at < each.to;
            });
            // Another fault may have taken over, which then has its own alert.
            grade("nothing is resolved while it fails", !stillFails || !openAt(at + 5000).isEmpty(),
                  alert[u"at"].toString());
        }
    }

    void gradeSilence()
    {
        for (const SimulatedUsers::Attempt &each : m_site.users->log) {
            const Stretch around{each.at - Interval, each.at + Interval};
            if (each.hasWorked || (each.activity != u"post" && each.activity != u"read") ||
                overlapOf(m_blind, around) > 0)
                continue;
            const UptimeTally said = m_site.tally(around.from, around.to);
            if (said.watched == 2 * Interval && said.outage + said.unclear + said.degraded == 0)
                return grade("no witnessed outage is called available", false,
                             QDateTime::fromMSecsSinceEpoch(each.at).toUTC().toString());
        }
        grade("no witnessed outage is called available", true);
    }

    void gradeAgreement()
    {
        QSet<QString> alerted;
        for (const QJsonObject &alert : std::as_const(m_site.alerts)) {
            if (alert[u"event"] == "resolved"_L1 && !alert.contains(u"partOf") &&
                (!alert[u"unverified"].toBool() || alert[u"removed"].toBool()))
                alerted << u"%1 %2 %3 s"_s
                               .arg(alert[u"problem"][u"code"].toString(),
                                    alert[u"problem"][u"since"].toString().mid(11, 8))
                               .arg(alert[u"durationSeconds"].toInt());
        }
        QSet<QString> reported;
        const QString page = m_site.page().section(u"Recent incidents"_s, 1);
        bool isOnPage = true;
        for (const QJsonObject &each : m_site.incidents()) {
            const qint64 begin = timeIn(each[u"openedAt"]);
            if (each[u"closedAt"].isNull())
                continue;
            reported << u"%1 %2 %3 s"_s.arg(each[u"code"].toString(), each[u"openedAt"].toString().mid(11, 8))
                            .arg(timeIn(each[u"lastSeenAt"]) / 1000 - begin / 1000);
            const qint64 felt = each[u"affectedSeconds"].toInteger(each[u"watchedSeconds"].toInteger());
            isOnPage &= each[u"impact"].isNull() || page.contains(QString(u'|' + PeriodStyle().length(1000 * felt)));
        }
        grade("alerts and reports agree", alerted == reported,
              (alerted - reported).values().join(u", ") + u" / "_s + (reported - alerted).values().join(u", "));
        grade("the status page agrees", isOnPage, page);
        for (const auto &[at, count] : m_counts) {
            const auto [least, most] =
                std::minmax({openAt(at).size(), openAt(at + 3000).size(), openAt(at + 8000).size()});
            grade("the metrics agree", least <= count && count <= most, QString::number(count));
        }
        if (m_isSteady)
            grade("a steady fault sends at most three messages", m_site.alerts.size() <= 3);
    }

    UsedSite::Kind m_kind;
    UsedSite m_site;
    std::mt19937 m_random;
    Score &m_score;
    std::multimap<int, std::function<void()>> m_steps; ///< by second
    std::vector<Stretch> m_blind;
    std::vector<Stretch> m_outages;
    std::vector<std::pair<qint64, int>> m_counts;
    bool m_isSteady = false;
    Statements m_statements;
    QString m_said;
    std::string m_broken;
};

/// ROLLCALL_SEEDS, such as 1000-1199, asks for other seeds.
void gradeSeeds(UsedSite::Kind kind, const QString &usual, Witness witness = nullptr, Faults faults = Faults::Overlap)
{
    const QString seeds = qEnvironmentVariable("ROLLCALL_SEEDS", usual);
    Score score;
    for (unsigned seed = seeds.section(u'-', 0, 0).toUInt(); seed <= seeds.section(u'-', -1).toUInt(); ++seed)
        const GradedRun run(kind, seed, score, witness, faults);
    for (const auto &[promise, count] : score)
        std::cout << "score: " << count.first << " of " << count.second << ": " << promise << '\n';
}

TEST(Graded, ABusyCluster)
{
    gradeSeeds(UsedSite::Busy, u"2-3"_s);
}

TEST(Graded, AQuietCluster)
{
    gradeSeeds(UsedSite::Quiet, u"2"_s);
}

TEST(Graded, ABusyClusterWithItsAccessLog)
{
    gradeSeeds(UsedSite::Busy, u"4"_s, UsedSite::withAccessLog);
}

TEST(Graded, AQuietClusterWithACanary)
{
    gradeSeeds(UsedSite::Quiet, u"3"_s, UsedSite::withCanary);
}

TEST(Graded, OneServerWithoutMetrics)
{
    gradeSeeds(UsedSite::Small, u"2"_s, UsedSite::withAccessLog);
}

TEST(Graded, FaultsInARowOnABusyCluster)
{
    gradeSeeds(UsedSite::Busy, u"1-3"_s, UsedSite::withAccessLog, Faults::Follow);
}

TEST(Graded, FaultsInARowOnAQuietCluster)
{
    gradeSeeds(UsedSite::Quiet, u"4-5"_s, UsedSite::withCanary, Faults::Follow);
}

TEST(Graded, FaultsInARowOnOneServer)
{
    gradeSeeds(UsedSite::Small, u"6-9"_s, UsedSite::withAccessLog, Faults::Follow);
}

TEST(Graded, OverlappingFaultsStayApart)
{
    gradeSeeds(UsedSite::Small, u"2010"_s, UsedSite::withAccessLog);
    gradeSeeds(UsedSite::Busy, u"1121"_s, UsedSite::withAccessLog);
}

TEST(Graded, NoAlarmComesAfterItsFaultHasEnded)
{
    gradeSeeds(UsedSite::Busy, u"1025"_s, UsedSite::withAccessLog);
    gradeSeeds(UsedSite::Quiet, u"9001"_s, UsedSite::withCanary, Faults::Follow);
}

TEST(Graded, AWatchThatStartsWhileAllNodesHangDoesNotBlameTheProxy)
{
    gradeSeeds(UsedSite::Small, u"2024"_s, UsedSite::withAccessLog);
}

} // namespace
} // namespace rollcall::test
