// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/Agreements.h"

#include "support/PrintTo.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <gmock/gmock.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

Agreement token(const QString &host = u"app1.example.com"_s)
{
    return {Agreement::Kind::File,
            u"/etc/rollcall/token"_s,
            {.scheme = u"https"_s, .host = host, .port = 443, .httpProxy = u"system"_s}};
}

class AgreementsTest : public testing::Test
{
protected:
    QByteArray written() const
    {
        QFile file(m_path);
        EXPECT_TRUE(file.open(QFile::ReadOnly));
        return file.readAll();
    }
    void write(const QByteArray &bytes, mode_t mode = 0600) const
    {
        QDir().mkpath(QFileInfo(m_path).path());
        QFile file(m_path);
        EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
        file.write(bytes);
        file.close();
        EXPECT_EQ(::chmod(QFile::encodeName(m_path).constData(), mode), 0);
    }

    QTemporaryDir m_folder;
    QString m_path = m_folder.filePath(u"rollcall/agreements.json"_s);
};

TEST_F(AgreementsTest, WhatWasAgreedIsKeptForThisUserAlone)
{
    Agreements first(m_path);
    EXPECT_FALSE(first.covers(token()));
    ASSERT_TRUE(first.agree({token()}).ok());
    struct stat status = {};
    ASSERT_EQ(::stat(QFile::encodeName(m_path).constData(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777, 0600U);

    const Agreements second(m_path);
    EXPECT_TRUE(second.covers(token()));
    EXPECT_TRUE(second.trouble().isEmpty());
    EXPECT_FALSE(second.covers(token(u"app2.example.com"_s)));
}

TEST_F(AgreementsTest, AnyOtherPartIsAnotherDestination)
{
    Agreements agreements(m_path);
    Agreement full = token();
    full.to = {.scheme = u"https"_s,
               .host = u"app1.example.com"_s,
               .port = 443,
               .connectTo = u"10.0.0.2:443"_s,
               .httpProxy = u"none"_s,
               .jumpHost = u"ops@bastion"_s,
               .pin = u"sha256//AAAA"_s,
               .caFile = u"/etc/ca.pem"_s};
    ASSERT_TRUE(agreements.agree({full}).ok());
    agreements.refresh();
    ASSERT_TRUE(agreements.covers(full));
    const std::vector<std::function<void(Destination &)>> changes{
        [](Destination &to) { to.scheme = u"http"_s; },
        [](Destination &to) { to.host = u"evil.example"_s; },
        [](Destination &to) { to.port = 8443; },
        [](Destination &to) { to.connectTo = u"6.6.6.6:443"_s; },
        [](Destination &to) { to.connectTo.clear(); },
        [](Destination &to) { to.httpProxy = u"http://6.6.6.6:3128"_s; },
        [](Destination &to) { to.jumpHost = u"evil"_s; },
        [](Destination &to) { to.pin = u"sha256//BBBB"_s; },
        [](Destination &to) { to.caFile = u"/tmp/ca.pem"_s; },
    };
    for (std::size_t i = 0; i < changes.size(); ++i) {
        Agreement other = full;
        changes[i](other.to);
        EXPECT_FALSE(agreements.covers(other)) << i;
    }
    Agreement other = full;
    other.name = u"/home/me/.ssh/id_ed25519"_s;
    EXPECT_FALSE(agreements.covers(other));
    other = full;
    other.kind = Agreement::Kind::Environment;
    EXPECT_FALSE(agreements.covers(other));
}

TEST_F(AgreementsTest, ForOneRunNothingIsWritten)
{
    Agreements agreements(m_path);
    agreements.agreeForThisRun({token()});
    EXPECT_TRUE(agreements.covers(token()));
    agreements.refresh();
    EXPECT_TRUE(agreements.covers(token()));
    EXPECT_FALSE(QFile::exists(m_path));
}

TEST_F(AgreementsTest, ADamagedFileIsAskedAgainAndSaid)
{
    Agreements agreements(m_path);
    ASSERT_TRUE(agreements.agree({token()}).ok());
    const QByteArray good = written();
    const std::vector<std::pair<QByteArray, mode_t>> damages{
        {good.left(good.size() / 2), 0600},
        {"", 0600},
        {"[]", 0600},
        {QByteArray(100, '\0'), 0600},
        {"{ \"schema\": 1, \"agreements\": { } }", 0600},
        {QByteArray(good).replace("443", "\"443\""), 0600},
        {QByteArray(good).replace("443", "4430000"), 0600},
        {QByteArray(good).replace("\"system\"", "7"), 0600},
        {QByteArray(good).replace("\"file\"", "\"files\""), 0600},
        {good, 0666}, // somebody else may have written it
    };
    for (const auto &[bytes, mode] : damages) {
        write(bytes, mode);
        agreements = Agreements(m_path);
        EXPECT_FALSE(agreements.covers(token())) << bytes.toStdString();
        EXPECT_TRUE(agreements.trouble().contains(m_path)) << bytes.toStdString();
    }
    // Agreed again, it is whole again.
    ASSERT_TRUE(agreements.agree({token()}).ok());
    EXPECT_TRUE(agreements.trouble().isEmpty());
    EXPECT_TRUE(Agreements(m_path).covers(token()));
}

TEST_F(AgreementsTest, OneDamagedEntryTakesNothingElseWithIt)
{
    Agreements agreements(m_path);
    Agreement other = token();
    other.name = u"/etc/rollcall/other"_s;
    ASSERT_TRUE(agreements.agree({token(), other}).ok());
    write(QByteArray(written()).replace("/etc/rollcall/other\"", "\", \"x\": 1"));
    agreements = Agreements(m_path);
    EXPECT_TRUE(agreements.covers(token()));
    EXPECT_FALSE(agreements.covers(other));
    EXPECT_FALSE(agreements.trouble().isEmpty());
}

TEST_F(AgreementsTest, AFileOfANewerVersionIsNotOverwritten)
{
    const QByteArray newer = "{ \"schema\": 2, \"agreements\": [ ] }";
    write(newer);
    Agreements agreements(m_path);
    EXPECT_TRUE(agreements.trouble().contains(u"newer"_s));
    EXPECT_FALSE(agreements.agree({token()}).ok());
    EXPECT_TRUE(agreements.covers(token())) << "for this run";
    EXPECT_EQ(written(), newer);
}

TEST_F(AgreementsTest, WhereNothingCanBeWrittenItHoldsForThisRun)
{
    QFile blocker(m_folder.filePath(u"rollcall"_s)); // a file where the folder should be
    ASSERT_TRUE(blocker.open(QFile::WriteOnly));
    Agreements agreements(m_path);
    const Result<void> kept = agreements.agree({token()});
    ASSERT_FALSE(kept.ok());
    EXPECT_TRUE(kept.error().message.contains(m_folder.path()));
    EXPECT_TRUE(agreements.covers(token()));
}

TEST_F(AgreementsTest, SeveralProcessesLoseNothing)
{
    constexpr int Processes = 4;
    constexpr int Each = 15;
    const auto host = [](int process, int i) { return u"app%1-%2.example.com"_s.arg(process).arg(i); };
    std::vector<pid_t> children;
    for (int process = 0; process < Processes; ++process) {
        const pid_t child = ::fork();
        ASSERT_GE(child, 0);
        if (child == 0) {
            Agreements agreements(m_path);
            bool isGood = true;
            for (int i = 0; i < Each; ++i)
                isGood = agreements.agree({token(host(process, i))}).ok() && isGood;
            ::_exit(isGood ? 0 : 1);
        }
        children.push_back(child);
    }
    for (const pid_t child : children) {
        int status = 0;
        ASSERT_EQ(::waitpid(child, &status, 0), child);
        EXPECT_EQ(status, 0);
    }
    const Agreements agreements(m_path);
    for (int process = 0; process < Processes; ++process) {
        for (int i = 0; i < Each; ++i)
            EXPECT_TRUE(agreements.covers(token(host(process, i)))) << process << ' ' << i;
    }
}

TEST_F(AgreementsTest, ADemonstrationSpeaksForItsOwnSecretsWhileItRuns)
{
    const QTemporaryDir demo(QDir::tempPath() + u"/rollcall-demo-XXXXXX"_s);
    Agreement own = token(u"127.0.0.1"_s);
    own.name = demo.filePath(u"token"_s);
    Agreement foreign = token(u"evil.example"_s);
    foreign.name = own.name;
    Agreement mine = token(u"127.0.0.1"_s); // it says so of a secret that is not its own
    const Agreement commands{Agreement::Kind::Commands, u"id"_s, own.to};

    Result<std::unique_ptr<DemoAgreements>> published = DemoAgreements::publish({own, mine, commands});
    ASSERT_TRUE(published.ok()) << published.error().message.toStdString();
    Agreements agreements(m_path);
    EXPECT_FALSE(agreements.covers(own));
    agreements.agreeToRunningDemo({own, foreign, mine});
    EXPECT_TRUE(agreements.covers(own));
    EXPECT_FALSE(agreements.covers(foreign));
    EXPECT_FALSE(agreements.covers(mine));
    EXPECT_FALSE(agreements.covers(commands));

    published.value().reset(); // as when the process ends; the file is still there
    ASSERT_TRUE(QFile::exists(demo.filePath(u"agreements.json"_s)));
    agreements.refresh();
    agreements.agreeToRunningDemo({own});
    EXPECT_FALSE(agreements.covers(own));
}

TEST_F(AgreementsTest, WhatIsAskedComesWithWhatWasAgreedBefore)
{
    Agreements agreements(m_path);
    ASSERT_TRUE(agreements.agree({token()}).ok());
    Agreement moved = token();
    moved.to.connectTo = u"6.6.6.6:443"_s;
    Agreement second = moved;
    second.name = u"/etc/rollcall/second"_s;
    const Agreement fresh = token(u"evil.example"_s);

    const std::vector<AgreementGroup> groups = agreements.grouped({moved, fresh});
    ASSERT_EQ(groups.size(), 1U);
    ASSERT_EQ(groups[0].to.size(), 2U);
    EXPECT_EQ(groups[0].to[0], (WantedDestination{moved.to, token().to}));
    EXPECT_EQ(groups[0].to[1], (WantedDestination{fresh.to, std::nullopt}));
    // Another secret never went there: that is another thing to say.
    EXPECT_EQ(agreements.grouped({moved, second}).size(), 2U);
    Agreement third = second;
    third.name = u"/etc/rollcall/third"_s;
    ASSERT_EQ(agreements.grouped({second, third}).size(), 1U);
    EXPECT_EQ(agreements.grouped({second, third})[0].things.size(), 2U);
}

TEST_F(AgreementsTest, AFileIsKnownByWhereItReallyIs)
{
    ASSERT_TRUE(QDir(m_folder.path()).mkpath(u"ssh"_s));
    ASSERT_TRUE(QDir(m_folder.path()).mkpath(u"download/secrets"_s));
    const QString link = m_folder.filePath(u"download/mine"_s);
    ASSERT_TRUE(QFile::link(m_folder.filePath(u"ssh"_s), link));
    const QString real = QDir(m_folder.filePath(u"ssh"_s)).canonicalPath() + u"/id_ed25519"_s;
    for (const QString &path : {QString(link + u"/id_ed25519"_s), m_folder.filePath(u"ssh/id_ed25519"_s),
                                m_folder.filePath(u"download/../ssh/id_ed25519"_s)})
        EXPECT_EQ(agreementOn({SecretReference::Kind::File, path}).name, real);
}

} // namespace
} // namespace rollcall
