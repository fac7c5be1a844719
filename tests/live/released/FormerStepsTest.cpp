// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a release's own commands left on a disk, half way, is finished or undone by today's.
#include "StoredFixture.h"

#include "guide/rollout/Journal.h"
#include "guide/rollout/OwnPlan.h"
#include "guide/rollout/Rollback.h"
#include "support/CommandBench.h"

#include <QRegularExpression>

namespace rollcall::test {
namespace {

class FormerSteps : public StoredFixture, protected CommandBench
{
protected:
    FormerSteps()
    {
        m_file = cluster();
        m_file.install = InstallSettings{
            .kind = InstallSettings::Kind::Tarball, .path = path(u"opt/mattermost"_s), .service = u"mattermost"_s};
        m_request.values.insert(u"tar"_s, u"mattermost-10.12.0-linux-amd64.tar.gz"_s);
    }

    /// The half-done upgrade at the moment when it had begun this step, with the bench's folders and owner.
    RolloutState interruptedIn(const QString &step) const
    {
        std::vector<QJsonObject> entries = Journal::read(files.copy(u"half-done.journal"_s)).value();
        const auto last = std::ranges::find_if(entries, [&step](const QJsonObject &each) {
            return each[u"event"] == "begun"_L1 && each[u"step"] == step;
        });
        entries.erase(last + 1, entries.end());
        RolloutState state = rolloutFrom(entries).value();
        auto plan = std::make_shared<ProcedurePlan>(*state.plan);
        plan->request.values.insert(m_request.values);
        state.plan = plan;
        return state;
    }

    /// Runs the release's commands with the bench's folders, owner and download in place of the journal's.
    void runFormer(std::span<const ProcedureCommand> commands)
    {
        static const QRegularExpression Archive(uR"(mattermost-[\d.]+-linux)"_s);
        static const QRegularExpression Downloads(uR"((?<=[ '])/tmp\b)"_s);
        m_mayFail = true;
        for (const ProcedureCommand &command : commands) {
            QString text = command.run;
            text.replace(Downloads, path(u"down"_s)).replace(u"/opt/mattermost"_s, path(u"opt/mattermost"_s));
            text.replace(u"/var/lib/rollcall"_s, path(u"state"_s)).replace(u"/etc/systemd/system"_s, path(u"units"_s));
            text.replace(Archive, u"mattermost-10.12.0-linux"_s);
            text.replace(u"mattermost:mattermost"_s, u"%1:%2"_s.arg(::geteuid()).arg(::getegid()));
            if (command.host == u"node1" && !text.contains(u"wget ") && !text.contains(u"sha256sum "))
                run(text);
        }
        m_mayFail = false;
    }

    /// Installs anew, and lets the release replace the program until the command after the first `done` fails.
    QMap<QString, QByteArray> replaceAsFormer(const ProcedurePlan &former, std::size_t done)
    {
        run(u"rm -rf opt/* storage down/* state units"_s);
        packRelease();
        install();
        const bool hasOwnFolder = release.version >= std::string_view("0.7.0");
        const QString download = hasOwnFolder ? u"down/rollcall-10.11.15-to-11.7.9"_s : u"down"_s;
        run(u"mv 'opt/matter most' opt/mattermost && mkdir -p %1 && cp mirror/* %1/"_s.arg(download));
        QMap<QString, QByteArray> before = program();
        const std::span commands(former.step(u"node1.replace"_s)->commands);
        runFormer(former.step(u"all.prepare"_s)->commands);
        runFormer(commands.first(done));
        for (const QString &name : {u"cp"_s, u"mv"_s})
            CommandBench::program(name, "exit 1\n");
        runFormer(commands.subspan(done).first(done < commands.size() ? 1 : 0));
        run(u"rm bin/cp bin/mv"_s);
        return before;
    }

    /// The commands on node1 of the steps from `first` on.
    void follow(const ProcedurePlan &plan, std::size_t first) const
    {
        for (const ProcedureStep &step : std::span(plan.steps).subspan(first))
            run(step.commands, u"node1"_s);
    }
    void rollBack(const RolloutState &state) const
    {
        ClusterState now;
        now.file = std::make_shared<const ClusterFile>(m_file);
        const Result<ProcedurePlan> back = planRollback(state, now);
        ASSERT_TRUE(back.ok()) << back.error().message.toStdString();
        follow(back.value(), 0);
    }

    QMap<QString, QByteArray> program() const
    {
        QMap<QString, QByteArray> found = installation(u"opt/mattermost"_s);
        found.removeIf([](const auto &file) { return file.key().endsWith(u"/.keep"); }); // some copied the vendor's
        return found;
    }
    void expectUpgraded() const
    {
        EXPECT_EQ(content(u"opt/mattermost/bin/mattermost"_s), server("10.12.0"));
        EXPECT_EQ(content(u"opt/mattermost/client/root.html"_s), "new");
        EXPECT_EQ(content(u"opt/mattermost/client/only-old.js"_s), "MISSING");
        EXPECT_EQ(content(u"opt/mattermost/client/plugins/jitsi/main.js"_s), "plugin");
        EXPECT_EQ(content(u"opt/mattermost/config/config.json"_s), "ours");
    }
};
INSTANTIATE_TEST_SUITE_P(Release, FormerSteps, testing::ValuesIn(releases()), releaseName);

TEST_P(FormerSteps, ASwitchThatWasCutOffIsFinishedOrUndone)
{
    const RolloutState state = interruptedIn(u"node1.replace"_s);
    const ProcedurePlan own = ownPlanFor(state, m_file).value();
    for (std::size_t done = 0; done <= state.current()->commands.size(); ++done) {
        for (const bool finishes : {true, false}) {
            SCOPED_TRACE(testing::Message() << done << (finishes ? " finished" : " undone"));
            const QMap<QString, QByteArray> before = replaceAsFormer(*state.plan, done);
            if (finishes) {
                follow(own, state.step);
                expectUpgraded();
                EXPECT_TRUE(tree(u"down"_s).isEmpty());
            }
            rollBack(state);
            EXPECT_EQ(program(), before);
            EXPECT_TRUE(tree(u"down"_s).isEmpty());
        }
    }
}

TEST_P(FormerSteps, ANodeThatWasUpgradedStaysSoUntilItIsRolledBack)
{
    const RolloutState state = interruptedIn(u"node1.start"_s);
    const auto before = replaceAsFormer(*state.plan, state.plan->step(u"node1.replace"_s)->commands.size());
    follow(ownPlanFor(state, m_file).value(), state.step);
    expectUpgraded();
    rollBack(state);
    EXPECT_EQ(program(), before);
}

TEST_P(FormerSteps, ANodeThatWasOnlyPreparedIsUpgraded)
{
    const RolloutState state = interruptedIn(u"node1.drain"_s);
    replaceAsFormer(*state.plan, 0);
    follow(ownPlanFor(state, m_file).value(), state.step);
    expectUpgraded();
}

/// Begins with the files that a real run left on its host.
class LeftOnHost : public FormerSteps
{
protected:
    LeftOnHost()
    {
        const std::optional<InstallSettings> onBench = m_file.install;
        m_file = cluster(u"server.json"_s);
        m_file.install = onBench;
        m_request.values.remove(u"tar"_s);
    }

    /// Unpacks the files that belong to this journal, and returns its state with the bench's folders.
    RolloutState unpack(const QString &name) const
    {
        run(uR"(set -e; tar -xzf '%1' --no-same-owner; mv var/lib/rollcall state
            if [ -d tmp ]; then mv tmp/* down; fi
            if [ -d etc ]; then mv etc/systemd/system units; fi
            find state -type f -exec sed -i "s,/etc/systemd/system,$ROOT/units,; s,/opt/,$ROOT/opt/," {} +)"_s.arg(
            files.copy(name + u".host.tar.gz"_s)));
        RolloutState state = rolloutFrom(Journal::read(files.copy(name + u".journal"_s)).value()).value();
        auto plan = std::make_shared<ProcedurePlan>(*state.plan);
        for (QString &value : plan->request.values)
            value.replace(u"/opt/mattermost"_s, path(u"opt/mattermost"_s));
        plan->request.values.insert(m_request.values);
        state.plan = plan;
        return state;
    }

    void expectFreeToStart(const QString &version) const
    {
        EXPECT_TRUE(run(u"opt/mattermost/bin/mattermost version"_s).contains(version));
        EXPECT_EQ(tree(u"opt/mattermost/client"_s).keys().filter(u"/"_s).size(), 2) << "a plugin and its earlier copy";
        EXPECT_TRUE(QFile::exists(path(u"opt/mattermost/client/%1.js"_s.arg(version))));
        EXPECT_TRUE(tree(u"units"_s).isEmpty());
        EXPECT_FALSE(QFile::exists(path(u"state/release"_s)));
        EXPECT_TRUE(tree(u"down"_s).isEmpty());
    }

    /// What the three changes of settings have set, in their order; 0: not set.
    std::array<int, 3> changedSettings() const
    {
        const QJsonValue sql = QJsonDocument::fromJson(content(u"opt/mattermost/config/config.json"_s))[u"SqlSettings"];
        return {sql[u"MaxOpenConns"].toInt(), sql[u"MaxIdleConns"].toInt(), sql[u"QueryTimeout"].toInt()};
    }
};
INSTANTIATE_TEST_SUITE_P(Release, LeftOnHost, testing::Values(releaseNamed("0.7.0")), releaseName);

TEST_P(LeftOnHost, AHalfDoneSwitchIsFinishedAndItsHoldIsReleased)
{
    const RolloutState state = unpack(u"run"_s);
    follow(ownPlanFor(state, m_file).value(), state.step);
    expectFreeToStart(u"11.7.13"_s);
}

TEST_P(LeftOnHost, AHalfDoneSwitchIsUndoneAndItsHoldIsReleased)
{
    rollBack(unpack(u"run"_s));
    expectFreeToStart(u"10.11.15"_s);
}

TEST_P(LeftOnHost, AHalfDoneChangeOfSettingsIsUndoneAlone)
{
    rollBack(unpack(u"config-change"_s));
    EXPECT_EQ(changedSettings(), (std::array{200, 30, 0}));
}

TEST_P(LeftOnHost, TheLaterOfTwoChangesIsUndoneAlone)
{
    rollBack(unpack(u"second-change-finished"_s));
    EXPECT_EQ(changedSettings(), (std::array{200, 0, 0}));
}

} // namespace
} // namespace rollcall::test
