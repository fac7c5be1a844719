// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Two real rolling upgrades from 5.35.4 to 5.36.1, watched at 15 s: what the gates say of them, against what was done.
#include "base/Utc.h"
#include "guide/gates/Gate.h"
#include "support/Places.h"
#include "watch/replay/Replay.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct Done
{
    const char *node;
    const char *stopped; ///< UTC, on the day of the recording: not later than the port refused
    const char *answers; ///< on the new version
};

class RecordedUpgrade : public testing::Test
{
protected:
    /// Goes through the recording and asks the gates at each of its moments.
    static void expectRecognised(const char *name, std::initializer_list<Done> all)
    {
        auto opened = Replay::open(test::dataPath(u"mattermost/%1.recording"_s.arg(QString::fromLatin1(name))));
        ASSERT_TRUE(opened) << opened.error().message.toStdString();
        Replay &replay = *opened.value();
        std::map<QString, QDateTime> recognised;
        while (true) {
            const Result<bool> went = replay.next();
            ASSERT_TRUE(went) << went.error().message.toStdString();
            if (!went.value())
                break;
            const ClusterState &state = *replay.state();
            for (const Done &done : all)
                look(state, done, recognised);
        }
        for (const Done &done : all) {
            const auto found = recognised.find(QString::fromLatin1(done.node));
            ASSERT_NE(found, recognised.end()) << done.node;
            // One sweep, and the time that its answers take.
            EXPECT_LE(found->second.addSecs(-20), timeOf(done.answers, found->second)) << done.node;
        }
    }

private:
    static QDateTime timeOf(const char *time, const QDateTime &day)
    {
        return QDateTime(day.date(), QTime::fromString(QString::fromLatin1(time), u"HH:mm:ss"_s), Utc);
    }

    static void look(const ClusterState &state, const Done &done, std::map<QString, QDateTime> &recognised)
    {
        const QString node = QString::fromLatin1(done.node);
        const QDateTime stopped = timeOf(done.stopped, state.utc);
        GateContext context;
        context.since = state.at - Milliseconds(stopped.msecsTo(state.utc));
        const auto says = [&](GateKind kind, const QString &expected = {}) {
            return evaluateGate({.id = u"gate"_s, .kind = kind, .nodes = {node}, .expected = expected}, state, context);
        };
        const bool isUpgraded = says(GateKind::Version, u"5.36.1"_s).holds() && says(GateKind::Restarted).holds();
        if (state.utc < stopped) {
            EXPECT_FALSE(isUpgraded) << done.node << " at " << state.utc.toString(Qt::ISODate).toStdString();
            return;
        }
        if (isUpgraded)
            recognised.emplace(node, state.utc);
        // From then on nothing takes it back.
        if (recognised.contains(node))
            EXPECT_TRUE(isUpgraded) << done.node << " at " << state.utc.toString(Qt::ISODate).toStdString();
    }
};

} // namespace

TEST_F(RecordedUpgrade, OneNodeAtATime)
{
    expectRecognised(
        "upgrade-one-at-a-time",
        {{"app1", "06:59:26", "06:59:29"}, {"app2", "07:01:28", "07:01:35"}, {"app3", "07:03:38", "07:03:42"}});
}

TEST_F(RecordedUpgrade, AllButOne)
{
    expectRecognised(
        "upgrade-all-but-one",
        {{"app2", "06:55:13", "06:55:22"}, {"app3", "06:55:13", "06:55:22"}, {"app1", "06:55:54", "06:55:59"}});
}
