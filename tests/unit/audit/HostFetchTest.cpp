// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostFetch.h"
#include "support/FakeHosts.h"

#include "AuditScenario.h"

#include <QCoreApplication>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

using Status = HostOutcome::Status;

class HostFetchTest : public testing::Test
{
protected:
    HostFetchTest()
    {
        auto file = std::make_shared<ClusterFile>();
        for (int i = 0; i < 3; ++i) {
            auto target = std::make_shared<TargetState>();
            target->settings.name = u"app%1"_s.arg(i + 1);
            target->settings.url = QUrl(u"http://127.0.0.1:8065"_s);
            target->settings.product = u"mattermost"_s;
            target->settings.install = {InstallSettings::Kind::Tarball, u"/opt/mattermost"_s, u"mattermost"_s};
            if (i < 2)
                target->settings.ssh = u"mm@app%1"_s.arg(i + 1);
            m_state.targets.push_back(target);
        }
        m_state.file = file;
    }
    void fetch(const QHash<QString, QString> &passwords = {})
    {
        HostFetch fetch(m_access, m_state, m_answers);
        int finished = 0;
        QObject::connect(&fetch, &HostFetch::finished, &fetch, [&finished] { ++finished; });
        fetch.start(passwords);
        EXPECT_EQ(finished, 0);
        QCoreApplication::processEvents();
        EXPECT_EQ(finished, 1);
        m_problems = fetch.problems();
        m_needPassword = fetch.needPassword();
    }

    ClusterState m_state;
    FakeAccess m_access;
    HostAnswers m_answers;
    QStringList m_problems;
    QStringList m_needPassword;
};

} // namespace

TEST_F(HostFetchTest, AsksWhereSshIsAllowedAndNothingWasHandedIn)
{
    m_answers.add(u"app1"_s, u"NTPSynchronized=yes\n"_s);
    m_access.say = [](FakeCollection &host, const HostCommand &command) {
        EXPECT_TRUE(command.isForAudit);
        if (command.name == u"clock")
            Q_EMIT host.output(command, "NTPSynchronized=no"); // without an end of the line
        if (command.name == u"load")
            Q_EMIT host.output(command, "Processors=4\n== rollcall host app3\nNTPSynchronized=no\n");
        Q_EMIT host.ended(command, {.status = Status::Ok});
    };
    fetch();
    EXPECT_EQ(m_access.asked, QStringList{u"mm@app2"_s});
    ASSERT_TRUE(m_answers.host(u"app2"_s));
    EXPECT_EQ(m_answers.host(u"app2"_s)->isClockSynchronized, false);
    EXPECT_EQ(m_answers.host(u"app2"_s)->processors, 4);
    EXPECT_EQ(m_answers.host(u"app1"_s)->isClockSynchronized, true);
    EXPECT_FALSE(m_answers.host(u"app3"_s)) << "one host speaks for another";
    EXPECT_EQ(m_problems, QStringList());
}

TEST_F(HostFetchTest, SaysOnceWhatIsMissingOnAllHosts)
{
    m_access.say = [](FakeCollection &host, const HostCommand &command) {
        Q_EMIT host.ended(command, {.status = Status::Missing, .reason = u"nobody has agreed"_s});
    };
    fetch();
    EXPECT_EQ(m_problems, QStringList{u"app1, app2: nobody has agreed"_s});
    EXPECT_TRUE(m_answers.isEmpty());
}

TEST_F(HostFetchTest, NamesTheCommandsThatAPersonHasToRun)
{
    m_access.say = [](FakeCollection &host, const HostCommand &command) {
        if (command.name == u"clock")
            Q_EMIT host.output(command, "NTPSynchronized=no\n");
        Q_EMIT host.ended(command,
                          command.name == u"open-files" && host.machine().node == u"app1"
                              ? HostOutcome{.status = Status::Refused, .reason = u"x"_s, .byHand = u"sudo ls"_s}
                              : HostOutcome{.status = Status::Ok});
    };
    fetch();
    EXPECT_EQ(m_problems, QStringList{u"app1: sudo wants a password there; to run by hand: sudo ls"_s});
}

TEST_F(HostFetchTest, ReadsEachHostWithThePasswordOfItsLogin)
{
    m_access.say = [](FakeCollection &host, const HostCommand &command) {
        const bool isRefused = command.name == u"installed-places" && host.password != u"right";
        if (command.name == u"clock")
            Q_EMIT host.output(command, "NTPSynchronized=no\n");
        Q_EMIT host.ended(command, {.status = isRefused ? Status::Refused : Status::Ok});
    };
    fetch();
    EXPECT_EQ(m_needPassword, (QStringList{u"mm@app1"_s, u"mm@app2"_s}));
    m_answers = {};
    fetch({{u"mm@app1"_s, u"right"_s}, {u"mm@app2"_s, u"wrong"_s}});
    EXPECT_EQ(m_needPassword, QStringList{u"mm@app2"_s});
    EXPECT_FALSE(m_answers.host(u"app1"_s)->installation.isSudoRefused);
    EXPECT_TRUE(m_answers.host(u"app2"_s)->installation.isSudoRefused);
}

TEST_F(HostFetchTest, EndsWithoutAnyHost)
{
    for (auto &target : m_state.targets) {
        auto changed = std::make_shared<TargetState>(*target);
        changed->settings.ssh.clear();
        target = changed;
    }
    fetch();
    EXPECT_EQ(m_access.asked, QStringList());
}
