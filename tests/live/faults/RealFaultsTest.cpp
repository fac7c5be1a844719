// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Recordings of real Mattermost 11.6 servers, judged at every moment.
#include "diagnosis/ProblemWording.h"
#include "health/parts/PartKind.h"
#include "health/parts/PartStates.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "watch/replay/Replay.h"

#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

struct RealFault
{
    const char *name;
    int causes;
    const char *blamed;    ///< all targets and kinds of parts, at any time
    const char *headlines; ///< in order
    const char *firstStep; ///< under the last of them
};

constexpr RealFault RealFaults[] = {
    {"control-dump-vacuum", 0, "", "", ""},
    {"db-password", 1, "database",
     "The database fails on app1, app2 and app3 > The database refuses the user or password",
     "Check that the database user mmuser"},
    {"replica-paused", 1, "database db2", "The database replica db2 has paused its replay[^>]*",
     "Check whether a limit"},
    {"s3-slow", 1, "filestore", "The file store is slow", "Check the load on the storage"},
    {"s3-down-and-kill", 2, "app3 filestore",
     "app3 is down[^>]*> app3 ended[^>]*> The file store fails on app1 and app2 > The S3 file store at 10.77.0.30:9000 "
     "refuses connections",
     "Start the service at 10.77.0.30:9000"},
    {"bot-flood", 1, "", "The cluster is overloaded by requests for getPostsForChannel", "Find who sends them"},
    {"frozen", 1, "app2", "app2 is down: no answer[^>]*> app2 is down: the process hangs[^>]*",
     "Take app2 out of the proxy"},
    {"port-taken", 1, "app2",
     "app2 answers[^>]*> app2 cannot start: another[^>]*> app2 cannot start: python3 has its port", "End python3"},
    {"rate-limit", 1, "", "Mattermost's rate limit[^>]*", "TrustedProxyIPHeader"},
};

/// What people were told while a recording played.
struct Told
{
    QSet<QString> ids;
    std::set<QString> blamed;
    QStringList headlines;
    QString firstStep;

    void add(const ClusterState &state)
    {
        const DiagnosisPtr diagnosis = diagnosisOf(state);
        for (const Problem &problem : diagnosis->problems) {
            ids.insert(problem.id);
            for (const TargetId id : problem.blamed)
                blamed.insert(state.file->targetName(id));
            if (problem.part)
                blamed.insert(problem.part->kind);
        }
        for (const PartState &part : diagnosedParts(state)) {
            if (part.state > State::Unknown)
                blamed.insert(part.kind);
        }
        if (!diagnosis->problems.empty() && !headlines.endsWith(headlineOf(state))) {
            headlines.append(headlineOf(state));
            firstStep = storyOf(state, diagnosis->problems.front()).advice.at(0).text;
        }
    }
};

class OnRealServers : public testing::TestWithParam<std::size_t>
{};

TEST_P(OnRealServers, EachCauseIsOneProblemWithASteadyHeadline)
{
    const RealFault &fault = RealFaults[GetParam()];
    SCOPED_TRACE(fault.name);
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"recording"_s);
    QProcess xz;
    xz.setStandardOutputFile(path);
    xz.start(u"xz"_s, {u"-dc"_s, dataPath(u"mattermost/faults/%1.recording.xz"_s.arg(QLatin1StringView(fault.name)))});
    ASSERT_TRUE(xz.waitForFinished());
    const auto opened = Replay::open(path);
    ASSERT_TRUE(opened.ok());
    Replay &replay = *opened.value();
    Told told;
    for (Result<bool> went = replay.next(); went && went.value(); went = replay.next())
        told.add(stableOf(*replay.state()));
    EXPECT_EQ(told.ids.size(), fault.causes);
    EXPECT_EQ(QStringList(told.blamed.begin(), told.blamed.end()).join(u' ').toStdString(), fault.blamed);
    EXPECT_THAT(told.headlines.join(u" > "_s).toStdString(), testing::MatchesRegex(fault.headlines));
    EXPECT_THAT(told.firstStep.toStdString(), testing::HasSubstr(fault.firstStep));
    EXPECT_EQ(stableOf(*replay.state()).state, State::Ok);
}

INSTANTIATE_TEST_SUITE_P(Recorded, OnRealServers, testing::Range<std::size_t>(0, std::size(RealFaults)));

} // namespace
} // namespace rollcall::test
