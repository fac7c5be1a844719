// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Each procedure, on each kind of site, with each mishap at each step. See "The walk" in tests/coverage.md.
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
    QMap<QString, QList<int>> lengths = thereAndBack.lengths();
    lengths.insert(there.lengths());
    const auto add = [&](const QString &step, Mishap mishap, bool isBeforeStep = false) {
        for (const WayOn way : {WayOn::TryAgain, WayOn::RollBack, WayOn::BeginAnew}) {
            if (way == WayOn::TryAgain || !(step.contains(u"undo-") || mishap == SecondGuide))
                cases.push_back({site, step, mishap, way, isBeforeStep, 0, false, lengths});
        }
    };
    const ProcedureKind &kind = ProcedureKind::of(site.procedure);
    for (const QString &step : there.steps + thereAndBack.steps.filter(u"undo-"_s)) {
        std::vector<Mishap> mishaps{KilledGuide, Reboot, SecondGuide};
        if ((there.stepsWithStop + thereAndBack.stepsWithStop).contains(step) &&
            kind.change != ProcedureKind::Change::Members)
            mishaps.insert(mishaps.end(), {StartedAgain, Released});
        if (lengths.contains(step))
            mishaps.insert(mishaps.end(), {Fails, Killed, FullDisk, CutConnection});
        for (const Mishap mishap : mishaps) {
            if (isFromOutside(mishap))
                add(step, mishap, true);
            if (!isFromOutside(mishap) || lengths.contains(step))
                add(step, mishap);
        }
    }
    if (kind.isUpgrade() || kind.isReconfiguration()) {
        add({}, DoesNotStart);
        add({}, ServesBadly);
    }
    for (WalkCase each : std::vector(cases)) {
        each.hasGoAhead = true;
        cases.push_back(each);
    }
    return cases;
}

QString nameOf(Mishap mishap)
{
    return u"none fails killed full-disk cut-connection killed-guide reboot started-again released second-guide "
           "does-not-start serves-badly"_s.section(u' ', int(mishap), int(mishap));
}

QString nameOf(const WalkCase &walk)
{
    return u"%1 %2 %3, %4, %5"_s.arg(nameOf(walk.mishap), walk.isBeforeStep ? u"before"_s : u"in"_s, walk.step,
                                     u"try-again roll-back begin-anew"_s.section(u' ', int(walk.way), int(walk.way)),
                                     walk.hasGoAhead ? u"go-ahead"_s : u"by-hand"_s);
}

std::mt19937 randomFor(const WalkedSite &site)
{
    const std::string name = testing::PrintToString(site) + qgetenv("ROLLCALL_SEED").toStdString();
    std::seed_seq seed(name.begin(), name.end());
    return std::mt19937(seed);
}

WalkedSite withDrawnLayout(WalkedSite site)
{
    std::mt19937 random = randomFor(site);
    const auto place = site.kind == Kind::Docker || site.trait == WalkedSite::Unusual ? 0 : random() % 3;
    site.layout = {place == 1, place == 2, random() % 2 == 0, random() % 2 == 0, random() % 2 == 0};
    return site;
}

/// Those that the environment asks for.
std::vector<WalkCase> sampleOf(std::vector<WalkCase> cases)
{
    std::mt19937 random = randomFor(cases.front().site);
    for (WalkCase &each : cases)
        each.seed = unsigned(random());
    std::ranges::sort(cases, {}, &WalkCase::seed);
    const QRegularExpression only(qEnvironmentVariable("ROLLCALL_ONLY"));
    std::erase_if(cases, [&only](const WalkCase &each) { return !nameOf(each).contains(only); });
    if (const QString wanted = qEnvironmentVariable("ROLLCALL_WALKS", u"2"_s); wanted != u"all")
        cases.resize(std::min<std::size_t>(cases.size(), wanted.toUInt()));
    return cases;
}

class Walk : public testing::TestWithParam<WalkedSite>
{};

TEST_P(Walk, BreaksNoRule)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const WalkedTools tools;
        WalkedSite site = withDrawnLayout(GetParam());
        WalkedSite::Layout &layout = site.layout;
        if (ProcedureKind::of(site.procedure).isUpgrade() &&
            (layout.worksInBin || (layout.linksUploads && site.kind == Kind::Package))) {
            EXPECT_TRUE(Walker(tools, disk, {site}).findsUploadsInTheWay());
            layout.worksInBin = layout.linksUploads = false; // the refusal's way out
        }
        Walker there(tools, disk, {site});
        Walker thereAndBack(tools, disk, {site, u"undo-"_s});
        Walker run(tools, disk, {.site = site, .hasGoAhead = true});
        for (Walker *walker : {&there, &thereAndBack, &run}) {
            walker->walk();
            if (walker == &run) // the others count each command's programs for the mishaps
                walker->comeBack();
            EXPECT_EQ(walker->broken, QStringList());
        }
        for (const WalkCase &each : sampleOf(casesOf(site, thereAndBack, there))) {
            Walker walker(tools, disk, each);
            walker.walk();
            if (each.seed % 2 == 0)
                walker.comeBack();
            std::cout << (walker.broken.isEmpty() ? "Kept: " : "Broken: ") << nameOf(each).toStdString() << '\n';
            EXPECT_TRUE(walker.broken.isEmpty()) << "rule " << walker.broken.join(u"\nrule "_s).toStdString();
        }
    });
}

/// The walk draws where a command is cut. The switch is cut everywhere, in both directions.
void cutSwitchEverywhere(const SmallDisk &disk)
{
    const WalkedTools tools;
    const WalkedHosts hosts(tools, disk.path(), {u"upgrade-with-downtime"_s, {}});
    const QString node = u"app1"_s;
    hosts.install({node}, {});
    SimulatedCluster cluster(1, [&hosts](ClusterFile &file) { hosts.describe(file); });
    ProcedureRequest request{.procedure = u"upgrade-with-downtime"_s,
                             .from = WalkedTools::Old,
                             .to = WalkedTools::Minor,
                             .values = hosts.values({node})};
    request.values.insert(u"stamp"_s, u"20270105T120000Z"_s);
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

TEST(Switch, CanBeFinishedOrUndoneWhereverItIsCut)
{
    SmallDisk::run(cutSwitchEverywhere);
}

WalkedSite unusual(const QString &procedure, Kind kind = Kind::Tarball)
{
    return {procedure, {}, 1, kind, WalkedSite::Unusual};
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
        WalkedSite{u"maintain"_s, {}, 2, Kind::Tarball, WalkedSite::Reboots}, WalkedSite{u"capture"_s, {}, 2},
        unusual(u"upgrade-with-downtime"_s), unusual(u"upgrade-with-downtime"_s, Kind::Docker),
        unusual(u"config-change"_s)));

INSTANTIATE_TEST_SUITE_P(Data, Walk,
                         testing::Values(WalkedSite{u"backup"_s, {}}, WalkedSite{u"backup"_s, {}, 1, Kind::Docker},
                                         WalkedSite{u"backup"_s, {}, 2}, WalkedSite{u"restore"_s, {}},
                                         WalkedSite{u"restore"_s, {}, 1, Kind::Docker}, WalkedSite{u"restore"_s, {}, 2},
                                         WalkedSite{u"upgrade-database"_s, {}, 1, Kind::Package},
                                         WalkedSite{u"upgrade-database"_s, {}, 1, Kind::Docker}, unusual(u"backup"_s),
                                         unusual(u"restore"_s), unusual(u"restore"_s, Kind::Docker),
                                         unusual(u"upgrade-database"_s, Kind::Docker)));

} // namespace
} // namespace rollcall::test
