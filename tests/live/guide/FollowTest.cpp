// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A whole rolling upgrade in a terminal, on the built-in cluster in a process of its own: walked to its end, and killed
// half-way and resumed.
#include "live/commands/Program.h"
#include "live/commands/RehearsalFolder.h"

#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

class Follow : public testing::Test
{
protected:
    /// Each test has a rehearsal and journals of its own.
    QStringList environment() const
    {
        return {u"XDG_RUNTIME_DIR="_s + m_folder.path(), u"XDG_DATA_HOME="_s + m_folder.path()};
    }
    QString journal() const { return m_folder.filePath(u"upgrade.journal"_s); }
    QStringList arguments(const QStringList &more) const
    {
        return QStringList{u"guide"_s,  u"--demo"_s, u"--follow"_s, u"--confirm-manual"_s,
                           u"--json"_s, u"--soak"_s, u"1s"_s} +
               more;
    }
    static QStringList events(const Program &program)
    {
        QStringList events;
        for (const QByteArray &line : program.lines())
            events.append(QJsonDocument::fromJson(line).object().value("event"_L1).toString());
        return events;
    }
    /// Steps that were done, in order.
    static QStringList done(const Program &program)
    {
        QStringList steps;
        for (const QByteArray &line : program.lines()) {
            const QJsonObject object = QJsonDocument::fromJson(line).object();
            if (object.value("phase"_L1) == "done"_L1)
                steps.append(object.value("step"_L1).toString());
        }
        return steps;
    }
    static bool waitLong(const std::function<bool()> &holds) { return waitUntil(holds, 400s); }

private:
    RehearsalFolder m_folder;
};

} // namespace

TEST_F(Follow, AKilledUpgradeGoesOnWhereItWasToItsEnd)
{
    Program first(arguments({u"upgrade"_s, u"--to"_s, u"11.7.9"_s, u"--journal"_s, journal()}), environment());
    ASSERT_TRUE(waitLong([&] { return done(first).contains(u"node1.stop"_s) || first.isFinished(); }));
    ASSERT_FALSE(first.isFinished()) << first.errors.toStdString();
    first.process.kill();
    ASSERT_TRUE(waitUntil([&] { return first.isFinished(); }));

    Program second(arguments({u"--resume"_s, journal()}), environment());
    ASSERT_TRUE(waitLong([&] { return second.isFinished(); })) << second.out.right(2000).toStdString();
    EXPECT_EQ(second.status(), 0) << second.errors.toStdString();
    EXPECT_EQ(events(second).front(), u"resumed"_s);
    EXPECT_EQ(events(second).back(), u"completed"_s);
    const QStringList all = done(first) + done(second);
    EXPECT_EQ(QSet<QString>(all.begin(), all.end()).size(), all.size()) << "no step is done twice";
    for (const QString &node : {u"node1"_s, u"node2"_s, u"node3"_s})
        EXPECT_TRUE(all.contains(node + u".stop"_s)) << all.join(u' ').toStdString();
}

TEST_F(Follow, ACompletedRollbackIsASuccessOnlyByItsOwnJournal)
{
    const auto statusOf = [this](const QStringList &more) {
        Program program(arguments(more), environment());
        EXPECT_TRUE(waitLong([&] { return program.isFinished(); })) << program.out.right(2000).toStdString();
        return program.status();
    };
    Program first(arguments({u"restart"_s, u"node1"_s, u"--journal"_s, journal()}), environment());
    ASSERT_TRUE(waitLong([&] { return done(first).contains(u"node1.drain"_s) || first.isFinished(); }));
    first.process.terminate();
    ASSERT_TRUE(waitUntil([&] { return first.isFinished(); }));
    Program back({u"guide"_s, u"--demo"_s, u"rollback"_s, journal(), u"--confirm-manual"_s}, environment());
    ASSERT_TRUE(waitLong([&] { return back.isFinished(); }));
    ASSERT_EQ(back.status(), 0) << back.errors.toStdString();
    EXPECT_EQ(statusOf({u"--resume"_s, journal().replace(u".journal"_s, u"-rollback.journal"_s)}), 0);
    EXPECT_EQ(statusOf({u"--resume"_s, journal()}), 2);
}

TEST_F(Follow, OneNodeIsDrainedPutBackAndStarted)
{
    const auto stepsOf = [this](const QString &procedure, const QString &node) {
        Program program(arguments({procedure, node}), environment());
        EXPECT_TRUE(waitLong([&] { return program.isFinished(); })) << program.out.right(2000).toStdString();
        EXPECT_EQ(program.status(), 0) << program.errors.toStdString();
        return done(program);
    };
    EXPECT_EQ(stepsOf(u"drain"_s, u"node1"_s), QStringList{u"node1.drain"_s});
    EXPECT_EQ(stepsOf(u"undrain"_s, u"node1"_s), QStringList{u"node1.undrain"_s});
    EXPECT_EQ(stepsOf(u"start"_s, u"node1"_s), QStringList{u"node1.start-stopped"_s});
}

TEST_F(Follow, ALineWithoutEndIsAnsweredOnce)
{
    Program program(
        {u"guide"_s, u"--demo"_s, u"restart"_s, u"node1"_s, u"--follow"_s, u"--confirm-manual"_s, u"--soak"_s, u"1s"_s},
        environment());
    ASSERT_TRUE(waitLong([&] { return program.out.contains("journal: ") || program.isFinished(); }));
    program.process.write(QByteArray("y\n").repeated(100'000));
    ASSERT_TRUE(waitLong([&] { return program.isFinished(); }));
    EXPECT_EQ(program.status(), 0) << program.errors.toStdString();
    EXPECT_EQ(program.out.count("Nothing is being asked."), 1);
}

TEST_F(Follow, TheCommandThatAnInterruptionPrintsIsAccepted)
{
    Program first(arguments({u"restart"_s, u"node1"_s, u"--journal"_s, journal()}), environment());
    ASSERT_TRUE(waitLong([&] { return done(first).contains(u"node1.stop"_s) || first.isFinished(); }));
    first.process.terminate();
    ASSERT_TRUE(waitUntil([&] { return first.isFinished(); }));
    const QString printed = QString::fromUtf8(first.errors).section(u"to go on: rollcall "_s, 1).section(u'\n', 0, 0);

    Program second(printed.split(u' '), environment());
    ASSERT_TRUE(waitLong([&] { return second.isFinished(); }));
    EXPECT_EQ(second.status(), 0) << printed.toStdString() << second.errors.toStdString();
}
