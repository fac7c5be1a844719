// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What needs no sshd: a program in ssh's place that never logs in.
#include "host/SshAccess.h"

#include "support/FakeClock.h"
#include "support/WaitFor.h"

#include <QFile>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

class StuckSsh : public testing::Test
{
protected:
    StuckSsh()
    {
        QFile script(m_folder.filePath(u"ssh"_s));
        EXPECT_TRUE(script.open(QFile::WriteOnly));
        script.write("#!/bin/sh\necho \"$*\" >> " + m_folder.filePath(u"started"_s).toUtf8() + "\nexec sleep 1000\n");
        script.close();
        script.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        SshAccess::Options options;
        options.program = script.fileName();
        m_access = std::make_unique<SshAccess>(
            m_clock, [](const HostMachine &, const HostCommand &) { return true; }, options);
    }
    QStringList started() const
    {
        QFile file(m_folder.filePath(u"started"_s));
        return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)
                                          : QStringList();
    }
    void start(const QString &login, const QString &jumpHost = {})
    {
        HostMachine machine;
        machine.login = login;
        machine.jumpHost = jumpHost;
        machine.install = {InstallSettings::Kind::Tarball, u"/opt/mattermost"_s, u"mattermost"_s};
        machine.ports = {8065};
        HostCollection *collection = m_collections.emplace_back(m_access->collect(machine, {u"load"_s})).get();
        QObject::connect(collection, &HostCollection::ended, collection,
                         [this](const HostCommand &, const HostOutcome &outcome) { m_reasons.append(outcome.reason); });
        collection->start();
    }

    QTemporaryDir m_folder;
    FakeClock m_clock;
    std::unique_ptr<SshAccess> m_access;
    std::vector<std::unique_ptr<HostCollection>> m_collections;
    QStringList m_reasons;
};

} // namespace

TEST_F(StuckSsh, TakesOnePlaceForEachMachine)
{
    for (int i = 0; i < 4; ++i)
        start(u"mm@app1"_s);
    for (int i = 2; i <= 7; ++i)
        start(u"mm@app%1"_s.arg(i));
    ASSERT_TRUE(waitFor([this] { return started().size() >= 6; }));
    EXPECT_EQ(started().filter(u"mm@app1"_s).size(), 1);
    EXPECT_EQ(started().filter(u"mm@app7"_s).size(), 0);
    m_clock.advance(31s); // the six give up, and so do those who wait for the same machine
    ASSERT_TRUE(waitFor([this] { return started().size() >= 7 && m_reasons.size() >= 9; }));
    EXPECT_EQ(started().filter(u"mm@app7"_s).size(), 1);
    EXPECT_EQ(m_reasons.filter(u"no login within 30 s"_s).size(), 9);
    m_access.reset();
    m_collections.clear(); // ends what is still running
}

TEST_F(StuckSsh, IsGivenNothingThatItCouldMistake)
{
    for (const QString &login : {u"-oProxyCommand=x"_s, u"mm@h;id"_s, QString(), u"a b"_s})
        start(login);
    start(u"mm@app1"_s, u"$(id)"_s);
    ASSERT_TRUE(waitFor([this] { return m_reasons.size() == 5; }));
    EXPECT_EQ(started(), QStringList());
    start(u"mm@app1:2222"_s, u"ops@jump:22"_s);
    ASSERT_TRUE(waitFor([this] { return started().size() == 1; }));
    const std::string line = started().constFirst().toStdString();
    EXPECT_THAT(line, testing::EndsWith(" -p 2222 -- mm@app1 sh"));
    EXPECT_THAT(line, testing::HasSubstr("-W '[%h]:%p' '-p' '22' '--' 'ops@jump'"));
    EXPECT_THAT(line, testing::HasSubstr("'BatchMode=yes'"));
}
