// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Grades every recording of real servers against tests/data/mattermost/scorecard.json. The README there has its keys.
#include "alerts/AlertLedger.h"
#include "alerts/AlertText.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "health/model/PartKind.h"
#include "health/wording/summary/PartStates.h"
#include "incidents/IncidentTracker.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "watch/replay/Replay.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

constexpr int GradedSeconds = 10;  // the end of a fault, throughout which the answer must be right
constexpr int LaggingSeconds = 60; // for so long, the beginning or the end of a fault may go unnoticed

QJsonObject scorecardTable()
{
    QFile file(dataPath(u"mattermost/scorecard.json"_s));
    return file.open(QFile::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

QSet<QString> wordsOf(const QJsonValue &value)
{
    const QStringList words = value.toString().split(u' ', Qt::SkipEmptyParts);
    return {words.begin(), words.end()};
}

QString sortedText(const QSet<QString> &words)
{
    QStringList list = words.values();
    list.sort();
    return list.join(u' ');
}

bool mentions(const QString &text, const QJsonValue &pattern)
{
    const QRegularExpression expression(pattern.toString(), QRegularExpression::CaseInsensitiveOption);
    EXPECT_TRUE(expression.isValid()) << qPrintable(expression.pattern());
    return text.contains(expression);
}

/// What people were told at one moment.
struct Told
{
    QTime from, until;
    QString state, impact, headline, firstStep;
    QSet<QString> ids, blamed, activities;
    QStringList causes; ///< headlines, sentences, and the checks that found something
    QStringList others; ///< the impact, the other checks and the advice

    explicit Told(const ClusterState &now) : from(now.utc.time()), until(23, 59, 59)
    {
        const UserImpact users = userImpactOf(now);
        state = stateName(now.confirmedState());
        impact = toJson(users).value(u"level").toString();
        others << users.text;
        for (const QJsonValue each : users.activities) {
            if (each[u"state"] == "slow"_L1 || each[u"state"] == "failing"_L1)
                activities.insert(each[u"id"].toString());
        }
        for (const PartState &part : diagnosedParts(now)) {
            if (part.state > State::Unknown)
                blamed.insert(part.kind);
        }
        const DiagnosisPtr diagnosis = diagnosisOf(now);
        for (const Problem &problem : diagnosis->problems) {
            ids.insert(problem.id);
            for (const TargetId id : problem.blamed)
                blamed.insert(now.file->targetName(id));
            if (problem.part)
                blamed.insert(problem.part->kind);
        }
        if (!ids.isEmpty())
            headline = headlineOf(now);
    }

    auto outline() const { return std::tie(state, impact, headline, ids, blamed, activities); }

    void add(const ProblemStory &story)
    {
        if (causes.isEmpty())
            firstStep = story.advice.at(0).text;
        causes << story.headline << story.sentence;
        for (const ProblemCheck &check : story.evidence)
            (check.result == ProblemCheck::Result::Found ? causes : others) << check.text;
        for (const Step &step : story.advice)
            others << step.text;
    }

    bool isFelt() const { return impact == u"degraded" || impact == u"outage"; }
    QString summary() const
    {
        return u"%1 %2, %3 [%4], blames [%5]: %6"_s.arg(from.toString(), state, impact, sortedText(activities),
                                                        sortedText(blamed), headline);
    }
};

/// What a channel would have been sent, and the incidents behind that.
struct Recorder
{
    IncidentTracker tracker;
    AlertLedger ledger{Severity::Warning, {}};
    std::map<qint64, Incident> incidents;
    std::vector<std::pair<QTime, QString>> alerts;

    void take(const ClusterStatePtr &state)
    {
        if (!tracker.isDue(*state))
            return;
        for (const IncidentChange &change : tracker.take(*state))
            incidents[change.incident.id] = change.incident;
        for (const Alert &alert : ledger.take(state, tracker, {}, {}, state->at)) {
            const AlertText text = textOfAlert(toJson(alert));
            alerts.emplace_back(state->utc.time(), text.title + u'\n' + bodyOf(text));
        }
    }

    qint64 outageSeconds()
    {
        for (const Incident &open : tracker.open())
            incidents[open.id] = open;
        std::vector<UptimeSpan> spans;
        for (const auto &[id, incident] : incidents)
            std::ranges::copy(incident.felt(), std::back_inserter(spans));
        qint64 length = 0;
        for (const UptimeSpan &span : spansWithin(spans, 0, std::numeric_limits<qint64>::max()))
            length += span.level == UptimeSpan::Level::Outage ? span.to - span.from : 0;
        return length / 1000;
    }
};

/// By the users' own log: from each read or post that failed until the next.
qint64 outageSecondsOfUsers(const QString &name)
{
    QProcess xz;
    xz.start(u"xz"_s, {u"-dc"_s, dataPath(u"mattermost/"_s + name)});
    EXPECT_TRUE(xz.waitForFinished());
    qint64 seconds = 0;
    QDateTime failedAt;
    for (const QString &line : QString::fromUtf8(xz.readAllStandardOutput()).split(u'\n')) {
        const QStringList cells = line.split(u'\t');
        if (cells.value(2) != u"read" && cells.value(2) != u"post")
            continue;
        const QDateTime at = QDateTime::fromString(cells[0], Qt::ISODate);
        seconds += failedAt.secsTo(at);
        failedAt = cells.value(3).startsWith(u'2') ? QDateTime() : at;
    }
    return seconds;
}

void replayInto(std::vector<Told> &moments, const QString &name, Recorder *recorder)
{
    const QTemporaryDir folder;
    QString path = dataPath(u"mattermost/%1.recording"_s.arg(name));
    if (!QFile::exists(path)) {
        const QString packed = std::exchange(path, folder.filePath(u"recording"_s)) + u".xz"_s;
        QProcess xz;
        xz.setStandardOutputFile(path);
        xz.start(u"xz"_s, {u"-dc"_s, packed});
        ASSERT_TRUE(xz.waitForFinished());
    }
    const auto opened = Replay::open(path);
    ASSERT_TRUE(opened.ok());
    Replay &replay = *opened.value();
    Result<bool> went = replay.next();
    for (; went && went.value(); went = replay.next()) {
        if (recorder)
            recorder->take(replay.state());
        Told told(*replay.state());
        // Stories are costly, so under an unchanged outline they are read every two seconds.
        if (!moments.empty() && moments.back().outline() == told.outline() && moments.back().from.secsTo(told.from) < 2)
            continue;
        const DiagnosisPtr diagnosis = diagnosisOf(*replay.state());
        for (const Problem &problem : diagnosis->problems)
            told.add(storyOf(*replay.state(), problem));
        if (!moments.empty())
            moments.back().until = told.from;
        moments.push_back(std::move(told));
    }
    ASSERT_TRUE(went.ok());
    ASSERT_FALSE(moments.empty());
}

/// By column, the first wrong thing that was said.
using Misses = std::map<QString, QString>;

struct StagedFault
{
    const QJsonObject row;
    QTime from, to;
    QTime mended = QTime::fromString(row[u"mended"].toString(to.toString()));

    bool mayShowAt(QTime at) const { return from <= at && at <= mended.addSecs(LaggingSeconds); }
    QSet<QString> suspects() const { return wordsOf(row[u"blames"]) + wordsOf(row[u"mayBlame"]); }

    void gradeAnswer(const Told &told, Misses &misses) const
    {
        if (!wordsOf(row[u"state"]).contains(told.state))
            misses.try_emplace(u"state"_s, told.summary());
        if (!wordsOf(row[u"impact"]).contains(told.impact) || !told.activities.contains(wordsOf(row[u"hits"])))
            misses.try_emplace(u"impact"_s, told.summary());
        if (!told.blamed.contains(wordsOf(row[u"blames"])) || !suspects().contains(told.blamed) ||
            !mentions(told.causes.join(u'\n'), row[u"cause"]))
            misses.try_emplace(u"cause"_s, told.summary());
    }

    /// Empty if nothing is false. `isNoticed`: a problem has opened since the fault began.
    QString falsehoodIn(const Told &told, bool isNoticed) const
    {
        for (const QString &text : told.causes + told.others) {
            if (row.contains(u"false") && mentions(text, row[u"false"]))
                return text;
            if (told.from < to && row.contains(u"falseDuring") && mentions(text, row[u"falseDuring"]))
                return text;
        }
        if (!suspects().contains(told.blamed))
            return u"wrong blame"_s;
        if (row.contains(u"mayHit") && !(wordsOf(row[u"hits"]) + wordsOf(row[u"mayHit"])).contains(told.activities))
            return u"an activity that works"_s;
        const QSet<QString> levels = wordsOf(row[u"impact"]);
        const bool shouldKnow = told.from < to && (isNoticed || from.secsTo(told.from) > LaggingSeconds);
        if (!levels.isEmpty() && !levels.contains(told.impact) &&
            (told.impact == u"outage" || (told.impact == u"none" && shouldKnow)))
            return told.others.first();
        return {};
    }

    /// `next`: when the following fault begins.
    Misses grade(const std::vector<Told> &moments, QTime next) const
    {
        Misses misses;
        QSet<QString> earlier;
        for (const Told &told : moments) {
            if (told.from < from)
                earlier = told.ids;
            if (told.from < to && told.until > to.addSecs(-GradedSeconds))
                gradeAnswer(told, misses);
            if (!mayShowAt(told.from) || told.from >= next)
                continue;
            if (const QString falsehood = falsehoodIn(told, !earlier.contains(told.ids)); !falsehood.isEmpty())
                misses.try_emplace(u"truth"_s, u"%1 (%2)"_s.arg(told.summary(), falsehood));
        }
        return misses;
    }
};

/// The first alert about the fault must come while it lasts or lingers, and none may be false.
Misses gradeAlerts(const Recorder &recorder, const StagedFault &fault)
{
    bool isTold = !fault.row.contains(u"cause");
    for (const auto &[at, text] : recorder.alerts) {
        if (!fault.mayShowAt(at))
            continue;
        if (fault.row.contains(u"false") && mentions(text, fault.row[u"false"]))
            return {{u"alerts"_s, text}};
        isTold = isTold || mentions(text, fault.row[u"cause"]);
    }
    return isTold ? Misses() : Misses{{u"alerts"_s, u"none names it"_s}};
}

Misses gradeSilence(const std::vector<Told> &moments, const std::vector<StagedFault> &faults)
{
    for (const Told &told : moments) {
        // A recording must end well, unless it ends with its fault.
        const bool isLast = &told == &moments.back();
        const bool isExcused = std::ranges::any_of(faults, [&](const StagedFault &fault) {
            return isLast ? fault.mended.secsTo(told.from) < GradedSeconds : fault.mayShowAt(told.from);
        });
        if (!isExcused && (!told.ids.isEmpty() || !told.blamed.isEmpty() || !told.activities.isEmpty() ||
                           told.isFelt() || (isLast && told.state != u"ok")))
            return {{u"silence"_s, told.summary()}};
    }
    return {};
}

void expectSteadyStory(const std::vector<Told> &moments, const QJsonValue &story)
{
    QSet<QString> ids;
    QSet<QString> blamed;
    QStringList headlines;
    QString firstStep;
    for (const Told &told : moments) {
        ids += told.ids;
        blamed += told.blamed;
        if (!told.ids.isEmpty() && !headlines.endsWith(told.headline)) {
            headlines << told.headline;
            firstStep = told.firstStep;
        }
    }
    EXPECT_EQ(ids.size(), story[u"problems"].toInt());
    EXPECT_EQ(sortedText(blamed).toStdString(), story[u"blames"].toString().toStdString());
    EXPECT_THAT(headlines.join(u" > "_s).toStdString(),
                testing::MatchesRegex(story[u"headlines"].toString().toStdString()));
    EXPECT_THAT(firstStep.toStdString(), testing::HasSubstr(story[u"firstStep"].toString().toStdString()));
}

class Scorecard : public testing::TestWithParam<QString>
{
public:
    static void TearDownTestSuite()
    {
        for (const auto &[column, score] : scores())
            std::printf("%-8s %d of %d right, %d not graded\n", qPrintable(column), score.right, score.graded,
                        score.ungraded);
    }

protected:
    static void enter(const QJsonObject &row, const QString &column, const Misses &misses)
    {
        Score &score = scores()[column];
        if (row[u"ungraded"][column].isString()) {
            ++score.ungraded;
            return;
        }
        const bool isMissed = misses.contains(column);
        ++score.graded;
        score.right += isMissed ? 0 : 1;
        if (isMissed)
            std::printf("miss: %s, %s: %s\n", qPrintable(GetParam()), qPrintable(column),
                        qPrintable(misses.at(column)));
        EXPECT_EQ(isMissed, row[u"misses"][column].isString())
            << qPrintable(column) << (isMissed ? " is a new miss" : " is right now: remove it from the misses");
    }

private:
    struct Score
    {
        int right = 0, graded = 0, ungraded = 0;
    };
    static std::map<QString, Score> &scores()
    {
        static std::map<QString, Score> byColumn;
        return byColumn;
    }
};

TEST_P(Scorecard, HasOnlyTheKnownMisses)
{
    const QJsonObject recording = scorecardTable().value(GetParam()).toObject();
    std::vector<Told> moments;
    const auto recorder = recording.contains(u"users") ? std::make_unique<Recorder>() : nullptr;
    ASSERT_NO_FATAL_FAILURE(replayInto(moments, GetParam(), recorder.get()));
    std::vector<StagedFault> faults;
    for (const QJsonValue row : recording[u"faults"].toArray()) {
        const QTime from = QTime::fromString(row[u"from"].toString());
        const QTime to = row[u"to"].isString() ? QTime::fromString(row[u"to"].toString()) : moments.back().from;
        ASSERT_TRUE(from.isValid() && from < to && moments.front().from < to && to <= moments.back().from);
        faults.push_back({row.toObject(), from, to});
    }
    for (std::size_t i = 0; i < faults.size(); ++i) {
        SCOPED_TRACE(faults[i].row[u"what"].toString().toStdString());
        const Misses misses =
            faults[i].grade(moments, i + 1 < faults.size() ? faults[i + 1].from : moments.back().until);
        for (const QString &column : {u"state"_s, u"impact"_s, u"cause"_s, u"truth"_s})
            enter(faults[i].row, column, misses);
        if (recorder)
            enter(faults[i].row, u"alerts"_s, gradeAlerts(*recorder, faults[i]));
    }
    enter(recording, u"silence"_s, gradeSilence(moments, faults));
    if (recorder) {
        const qint64 ours = recorder->outageSeconds(), theirs = outageSecondsOfUsers(recording[u"users"].toString());
        const QString both = u"%1 s, and the users had %2 s"_s.arg(ours).arg(theirs);
        std::printf("outage: %s, %s\n", qPrintable(GetParam()), qPrintable(both));
        enter(recording, u"outage"_s, 10 * std::abs(ours - theirs) <= theirs ? Misses() : Misses{{u"outage"_s, both}});
    }
    if (recording.contains(u"story"))
        expectSteadyStory(moments, recording[u"story"]);
}

INSTANTIATE_TEST_SUITE_P(RealServers, Scorecard, testing::ValuesIn(scorecardTable().keys()), [](const auto &each) {
    return QString(each.param).replace(u'-', u'_').replace(u'/', u'_').toStdString();
});

TEST(ScorecardTable, HasEveryRecording)
{
    const QDir folder(dataPath(u"mattermost"_s));
    QSet<QString> names;
    for (QDirIterator file(folder.path(), {u"*.recording"_s, u"*.recording.xz"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
         file.hasNext();)
        names.insert(folder.relativeFilePath(file.next()).section(u".recording"_s, 0, 0));
    EXPECT_EQ(scorecardTable().keys().join(u' ').toStdString(), sortedText(names).toStdString());
}

} // namespace
} // namespace rollcall::test
