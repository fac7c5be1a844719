// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/HostAgreement.h"

#include "support/FakeClock.h"
#include "trust/AgreementWording.h"
#include "trust/Agreements.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace Qt::StringLiterals;
using testing::IsEmpty;
using testing::SizeIs;

namespace {

ClusterFile fileWith(const QByteArray &node, const QByteArray &cluster = {})
{
    const Result<ClusterFile> file = ClusterFile::parse(
        R"({ "schema": 1, "name": "x", )" + cluster + R"( "nodes": [{ "name": "a", "url": "http://app1:8065", )" +
            node + R"( }, { "name": "b", "url": "http://app2:8065" }] })",
        u"f"_s);
    EXPECT_TRUE(file.ok()) << file.error().message.toStdString();
    return file.value();
}

} // namespace

TEST(HostAgreement, BindsTheWayAndEveryCommand)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"agreements.json"_s);
    const std::vector<Agreement> agreed = hostAgreementsFor(fileWith(R"("ssh": "mm@app1")"));
    ASSERT_THAT(agreed, SizeIs(1));
    ASSERT_TRUE(Agreements(path).agree(agreed).ok());
    const Agreements agreements(path);
    EXPECT_TRUE(agreements.covers(hostAgreementsFor(fileWith(R"("interval": "3s", "ssh": "mm@app1")")).front()));
    const std::pair<QByteArray, QByteArray> changes[] = {
        {R"("ssh": "root@app1")", ""},
        {R"("ssh": "mm@app9")", ""},
        {R"("ssh": "mm@app1:2222")", ""},
        {R"("ssh": true)", ""},
        {R"("ssh": "mm@app1")", R"("jumpHost": "bastion",)"},
        {R"("ssh": "mm@app1", "install": { "path": "/srv/mm" })", ""},
        {R"("ssh": "mm@app1", "install": { "service": "sshd" })", ""},
        {R"("ssh": "mm@app1", "install": { "kind": "docker" })", ""},
        {R"("ssh": "mm@app1", "product": "gitlab")", ""},
    };
    for (const auto &[node, cluster] : changes) {
        const std::vector<Agreement> changed = hostAgreementsFor(fileWith(node, cluster));
        ASSERT_THAT(changed, SizeIs(1));
        EXPECT_FALSE(agreements.covers(changed.front())) << node.toStdString() << cluster.toStdString();
    }
}

TEST(HostAgreement, OnlyANewOrChangedCommandWaits)
{
    const HostMachine machine = machineOf(fileWith(R"("ssh": "mm@app1")").settings(TargetId{0}), {});
    Agreement former = agreementOn(machine);
    former.name.replace(u"journalctl"_s, u"journalctl --former"_s);
    Agreements agreements;
    agreements.agreeForThisRun({former});
    EXPECT_FALSE(agreements.covers(agreementOn(machine)));
    const std::vector<Agreement> awaited = awaitedHostAgreements(fileWith(R"("ssh": "mm@app1")"), agreements);
    ASSERT_THAT(awaited, SizeIs(1));
    const QStringList waiting = awaited[0].name.split(u'\n');
    EXPECT_THAT(waiting, SizeIs(4)) << "for bundles, and the automatic ones";
    EXPECT_EQ(waiting.filter(u"journalctl"_s), waiting);
    HostMachine other = machine;
    other.login = u"root@app1"_s;
    for (const HostCommand &command : hostCommands(machine)) {
        EXPECT_EQ(agreedCommands(agreements)(machine, command), command.name != u"journal");
        EXPECT_FALSE(agreedCommands(agreements)(other, command));
    }
}

TEST(HostAgreement, OptionalCommandsNeitherAskNorRunUnagreed)
{
    const ClusterFile file = fileWith(R"("ssh": "mm@app1")");
    const HostMachine machine = machineOf(file.settings(TargetId{0}), {});
    Agreement former = agreementOn(machine);
    for (const HostCommand &command : tailCommands(machine)) {
        if (command.name == CrashCommand || command.name == ZoneCommand)
            former.name.remove(command.shown);
    }
    for (const HostCommand &command : inspectionCommands(machine))
        former.name.remove(command.shown);
    Agreements agreements;
    agreements.agreeForThisRun({former});
    EXPECT_THAT(awaitedHostAgreements(file, agreements), IsEmpty());
    for (const HostCommand &command : inspectionCommands(machine))
        EXPECT_FALSE(agreedCommands(agreements)(machine, command));
    for (const HostCommand &command : tailCommands(machine))
        EXPECT_EQ(agreedCommands(agreements)(machine, command),
                  command.name != CrashCommand && command.name != ZoneCommand);
}

TEST(HostAgreement, SettingsAndMoreLogsDoNotAskAgain)
{
    const ClusterFile file = fileWith(R"("ssh": "git@app1", "product": "gitlab")");
    Agreement former = agreementOn(machineOf(file.settings(TargetId{0}), {}));
    QStringList lines = former.name.split(u'\n');
    for (const QString &word :
         u"PG_VERSION gitlab.rb gitaly praefect postgresql redis reconfigure db-migrate production_json"_s.split(u' '))
        EXPECT_EQ(lines.removeIf([&word](const QString &line) { return line.contains(word); }), 1);
    former.name = lines.join(u'\n');
    Agreements agreements;
    agreements.agreeForThisRun({former});
    EXPECT_THAT(awaitedHostAgreements(file, agreements), IsEmpty());
}

TEST(HostAgreement, IsOnlyNeededWhereTheFileAllowsSsh)
{
    EXPECT_THAT(hostAgreementsFor(fileWith(R"("ssh": false)")), IsEmpty());
}

TEST(HostAgreement, ItsHostIsShownAsAPersonWritesIt)
{
    const std::vector<AgreementGroup> groups =
        Agreements().grouped(hostAgreementsFor(fileWith(R"("ssh": "mm@app1:2222")", R"("jumpHost": "bastion",)")));
    ASSERT_THAT(groups, SizeIs(1));
    EXPECT_EQ(AgreementWording().servers(groups.front()),
              QStringList{u"app1:2222, as mm, through the jump host bastion"_s});
}
