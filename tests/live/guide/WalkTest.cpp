// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Each procedure, on each kind of site, with each mishap at each step. See "The walk" in tests/README.md.
#include "Walker.h"
#include "guide/procedure/Script.h"

namespace rollcall::test {

void PrintTo(const WalkedSite &site, std::ostream *out)
{
    *out << site.procedure.toStdString() << ' ' << site.strategy.toStdString() << ' ' << site.nodes << ' '
         << int(site.kind) << ' ' << site.trait;
}

namespace {

using Kind = InstallSettings::Kind;

std::vector<WalkCase> casesOf(const WalkedSite &site, const Walker &thereAndBack, const Walker &there)
{
    using enum Mishap;
    std::vector<WalkCase> cases;
    const auto add = [&](const QString &step, Mishap mishap) {
        cases.push_back({site, step, mishap, WayOn::TryAgain});
        for (const WayOn way : {WayOn::RollBack, WayOn::BeginAnew}) {
            if (!step.contains(u"undo-"))
                cases.push_back({site, step, mishap, way});
        }
    };
    for (const QString &step : there.steps + thereAndBack.steps.filter(u"undo-"_s)) {
        add(step, KilledGuide);
        for (const Mishap mishap : {Fails, Killed, FullDisk, CutConnection}) {
            if (there.stepsWithCommands.contains(step) || thereAndBack.stepsWithCommands.contains(step))
                add(step, mishap);
        }
    }
    if (const ProcedureKind &kind = ProcedureKind::of(site.procedure); kind.isUpgrade() || kind.isReconfiguration()) {
        add({}, DoesNotStart);
        add({}, ServesBadly);
    }
    for (WalkCase each : std::vector(cases)) {
        each.hasGoAhead = true;
        cases.push_back(each);
    }
    return cases;
}

class Walk : public testing::TestWithParam<WalkedSite>
{};

TEST_P(Walk, BreaksNoRule)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const WalkedHosts::Tools tools;
        Walker there(tools, disk, {GetParam()});
        Walker thereAndBack(tools, disk, {GetParam(), u"undo-"_s});
        Walker run(tools, disk, {.site = GetParam(), .hasGoAhead = true});
        for (Walker *walker : {&there, &thereAndBack, &run}) {
            walker->walk();
            EXPECT_EQ(walker->broken, QStringList());
        }
        std::vector<WalkCase> cases = casesOf(GetParam(), thereAndBack, there);
        std::mt19937 random(unsigned(qEnvironmentVariableIntValue("ROLLCALL_SEED")));
        for (WalkCase &each : cases)
            each.seed = unsigned(random());
        std::ranges::sort(cases, {}, &WalkCase::seed);
        if (qEnvironmentVariableIsSet("ROLLCALL_ONLY_RUNS"))
            std::erase_if(cases, [](const WalkCase &each) { return !each.hasGoAhead; });
        const QString wanted = qEnvironmentVariable("ROLLCALL_WALKS", u"4"_s);
        if (wanted != u"all")
            cases.resize(std::min<std::size_t>(cases.size(), wanted.toUInt()));
        int failed = 0;
        for (const WalkCase &each : cases) {
            Walker walker(tools, disk, each);
            walker.walk();
            failed += walker.broken.isEmpty() ? 0 : 1;
            EXPECT_TRUE(walker.broken.isEmpty())
                << "at " << each.step.toStdString() << ", mishap " << int(each.mishap) << ", way " << int(each.way)
                << (each.hasGoAhead ? ", with a go-ahead" : "") << "\nrule "
                << walker.broken.join(u"\nrule "_s).toStdString();
        }
        std::cout << "Walks: " << cases.size() << ", with a broken rule: " << failed << '\n';
    });
}

/// The walk draws where a command is cut. The switch is cut everywhere, in both directions.
TEST(Switch, CanBeFinishedOrUndoneWhereverItIsCut)
{
    const WalkedHosts::Tools tools;
    const WalkedHosts hosts(tools, QDir::tempPath(), Kind::Tarball);
    const QString node = u"app1"_s;
    hosts.install({node}, {});
    SimulatedCluster cluster(1, [&hosts](ClusterFile &file) { hosts.describe(file); });
    ProcedureRequest request{.procedure = u"upgrade-with-downtime"_s,
                             .from = WalkedHosts::Old,
                             .to = WalkedHosts::Minor,
                             .values = hosts.values({node})};
    request.values.insert(u"sha256"_s, tools.checksum(request.to));
    const ProcedurePlan plan =
        ProcedureBook::builtIn(u"mattermost"_s).value().plan(cluster.bench.file, request).value();
    const auto runAll = [&](const std::vector<ProcedureCommand> &commands, const QString &version) {
        for (const ProcedureCommand &command : commands)
            EXPECT_EQ(hosts.run(command, {}, {}).status, 0) << command.run.toStdString();
        EXPECT_EQ(hosts.installed(node), version);
    };
    runAll(plan.step(u"app1.prepare"_s)->commands, request.from);
    const ProcedureStep &step = *plan.step(u"app1.replace"_s);
    const auto go = [&](bool isForward) {
        runAll(isForward ? step.commands : step.back.commands, isForward ? request.to : request.from);
    };
    int cuts = 0;
    for (const auto &[isForward, endsForward] : {std::pair(true, true), {true, false}, {false, true}, {false, false}}) {
        const std::vector<ProcedureCommand> &commands = isForward ? step.commands : step.back.commands;
        const QString all = scriptsOf(commands).front().run;
        for (int after = 1;; ++after, ++cuts) {
            go(!isForward);
            if (!hosts.run({node, all}, {}, {after, true}).isKilled)
                break;
            go(endsForward);
        }
    }
    EXPECT_GT(cuts, 24);
}

WalkedSite inDatabase(const QString &strategy, int nodes, Kind kind = Kind::Tarball)
{
    return {u"config-change"_s, strategy, nodes, kind, WalkedSite::ConfigInDatabase};
}

INSTANTIATE_TEST_SUITE_P(
    Sites, Walk,
    testing::Values(
        WalkedSite{u"upgrade-with-downtime"_s, {}}, WalkedSite{u"upgrade-with-downtime"_s, {}, 1, Kind::Package},
        WalkedSite{u"upgrade-with-downtime"_s, {}, 1, Kind::Docker}, WalkedSite{u"upgrade-with-downtime"_s, {}, 2},
        WalkedSite{u"upgrade"_s, u"one-at-a-time"_s, 2}, WalkedSite{u"upgrade"_s, u"one-at-a-time"_s, 2, Kind::Package},
        WalkedSite{u"upgrade"_s, u"all-but-one"_s, 3}, WalkedSite{u"restart"_s, {}}, WalkedSite{u"restart"_s, {}, 2},
        WalkedSite{u"restart"_s, {}, 1, Kind::Docker}, WalkedSite{u"maintain"_s, {}}, WalkedSite{u"maintain"_s, {}, 2},
        WalkedSite{u"config-change"_s, {}}, WalkedSite{u"config-change"_s, {}, 1, Kind::Docker},
        WalkedSite{u"config-change"_s, u"reload"_s, 2}, WalkedSite{u"config-change"_s, u"restart"_s, 2},
        WalkedSite{u"config-change"_s, u"one-at-a-time"_s, 2}, WalkedSite{u"config-change"_s, u"interruption"_s, 2},
        WalkedSite{u"config-repair"_s, {}, 3}, WalkedSite{u"add-node"_s, {}, 2}, WalkedSite{u"remove-node"_s, {}, 2},
        inDatabase({}, 1), inDatabase({}, 1, Kind::Docker), inDatabase(u"reload-in-database"_s, 2),
        inDatabase(u"restart-in-database"_s, 2), inDatabase(u"interruption-in-database"_s, 1),
        inDatabase(u"interruption-in-database"_s, 2),
        WalkedSite{u"maintain"_s, {}, 2, Kind::Tarball, WalkedSite::Reboots}, WalkedSite{u"capture"_s, {}, 2}));

INSTANTIATE_TEST_SUITE_P(Data, Walk,
                         testing::Values(WalkedSite{u"backup"_s, {}}, WalkedSite{u"backup"_s, {}, 1, Kind::Docker},
                                         WalkedSite{u"backup"_s, {}, 2}, WalkedSite{u"restore"_s, {}},
                                         WalkedSite{u"restore"_s, {}, 1, Kind::Docker}, WalkedSite{u"restore"_s, {}, 2},
                                         WalkedSite{u"upgrade-database"_s, {}, 1, Kind::Package},
                                         WalkedSite{u"upgrade-database"_s, {}, 1, Kind::Docker}));

} // namespace
} // namespace rollcall::test
