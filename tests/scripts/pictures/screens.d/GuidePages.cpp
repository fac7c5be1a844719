// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "screens.d/Stage.h"

#include "support/GuideMenu.h"
#include "support/GuidedCluster.h"
#include "support/SampleTrial.h"
#include "support/WaitFor.h"
#include "ui/Prompts.h"

#include <QAbstractButton>
#include <QAction>
#include <QComboBox>
#include <QPushButton>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// A window over a simulated cluster.
class GuideStage
{
public:
    GuideStage(const MakeStage &make, int nodes, QSize size = QSize(1280, 800), bool hasLogins = false)
        : m_stage(make()), cluster(nodes, hasLogins)
    {
        window = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = cluster.clusters,
                                                                .theme = m_stage->theme(),
                                                                .prompts = prompts,
                                                                .settings = m_stage->settings(),
                                                                .extraMenus = {},
                                                                .tryBuiltIn = {},
                                                                .guide = cluster.guide.get()});
        window->resize(size);
        window->show();
        settle();
    }
    void take(const QString &name)
    {
        settle();
        m_stage->take(*window, name);
    }
    void show()
    {
        window->showPage(u"guide"_s);
        settle();
    }
    void press(const QString &name)
    {
        if (auto *entry = window->findChild<QAction *>(name))
            entry->trigger();
        else
            window->findChild<QAbstractButton *>(name)->click();
        settle();
    }
    Stage &stage() { return *m_stage; }

private:
    std::unique_ptr<Stage> m_stage;

public:
    GuidedCluster cluster;
    DialogPrompts prompts;
    std::unique_ptr<MainWindow> window;
};

void choose(MainWindow &window, const QString &name, const QString &id)
{
    auto *box = window.findChild<QComboBox *>(name);
    box->setCurrentIndex(box->findData(id));
    Q_EMIT box->activated(box->currentIndex());
}

void plans(const MakeStage &make)
{
    GuideStage guide(make, 3);
    guide.show();
    waitFor([&] { return !guide.window->findChild<QComboBox *>(u"guideVersion"_s)->currentText().isEmpty(); });
    guide.take(u"guide-plan"_s);
    guide.press(u"guideStart"_s);
    guide.stage().takeDialog(u"guide-start"_s);
    delete guide.window->findChild<QDialog *>(u"confirmation"_s);
    GuideSessions &sessions = *guide.cluster.guide;
    for (const bool hasFailed : {false, true}) {
        EXPECT_TRUE(sessions.keepTrial(sessions.trialPath(guide.cluster.key), sampleTrial(hasFailed)));
        guide.take(hasFailed ? u"guide-plan-trial-failed"_s : u"guide-plan-trial"_s);
    }
    EXPECT_TRUE(sessions.keepTrial(sessions.trialPath(guide.cluster.key), std::nullopt));
    guide.window->currentPage()->reveal({.page = u"guide"_s, .search = u"upgrade-with-downtime 11.9.0"_s});
    guide.take(u"guide-plan-stages"_s);
    choose(*guide.window, u"guideProcedure"_s, u"config-change"_s);
    guide.take(u"guide-config-change"_s);
    guide.window->showPage(u"audit"_s);
    if (auto *fold = guide.window->currentPage()->findChild<QAbstractButton *>(u"fold:questions"_s))
        fold->click();
    guide.take(u"guide-audit"_s);
}

void installation(const MakeStage &make)
{
    GuideStage guide(make, 2, QSize(1280, 800), true);
    guide.show();
    waitFor([&] { return !guide.window->findChild<QComboBox *>(u"guideVersion"_s)->currentText().isEmpty(); });
    guide.take(u"guide-unread"_s);
    guide.press(u"hosts:plan.installation_unread"_s);
    guide.stage().takeDialog(u"guide-unread-consent"_s);
    delete guide.window->findChild<QDialog *>(u"confirmation"_s);
}

void progress(const MakeStage &make)
{
    GuideStage guide(make, 3);
    guide.cluster.start();
    guide.show();
    guide.cluster.sweep();
    guide.take(u"guide-first-step"_s);
    guide.cluster.answer();
    guide.cluster.sweep();
    guide.take(u"guide-backup"_s);
    guide.cluster.isBuiltIn = true;
    guide.cluster.runTo(u"app2.drain"_s);
    guide.cluster.sweep();
    guide.take(u"guide-drain"_s);
    guideEntry(*guide.window, ProcedureAction::Kind::Abort)->trigger();
    settle();
    guide.stage().takeDialog(u"guide-abort"_s);
    delete guide.window->findChild<QDialog *>(u"confirmation"_s);
    guide.window->showPage(u"board"_s);
    guide.take(u"guide-board"_s);
    guide.show();
    guide.cluster.runTo(u"app2.stop"_s);
    guide.cluster.bench.cluster.node(u"app3"_s).isRunning = false;
    guide.cluster.sweep();
    guide.take(u"guide-unsafe"_s);
    guide.cluster.bench.cluster.node(u"app3"_s).isRunning = true;
    guide.cluster.runTo(u"app2.soak"_s);
    guide.cluster.sweep();
    guide.take(u"guide-soak"_s);
    guide.cluster.runTo();
    guide.take(u"guide-report"_s);

    GuideStage data(make, 1);
    ProcedureRequest request{.procedure = u"upgrade-database"_s};
    request.values = {{u"stamp"_s, u"20270105T120000Z"_s}, {u"pgFrom"_s, u"13"_s}, {u"pgTo"_s, u"17"_s}};
    const Result<ProcedurePlan> plan =
        ProcedureBook::builtIn(u"mattermost"_s).value().plan(data.cluster.bench.cluster.bench.file, request);
    EXPECT_TRUE(data.cluster.guide->start(data.cluster.key, plan.value(), 30s));
    data.show();
    data.cluster.runTo();
    data.take(u"guide-report-compared"_s);
}

void troubles(const MakeStage &make)
{
    GuideStage guide(make, 2);
    test::SimulatedCluster &cluster = guide.cluster.bench.cluster;
    cluster.node(u"app2"_s).hasDatabase = false;
    guide.cluster.sweep();
    guide.show();
    waitFor([&] { return !guide.window->findChild<QComboBox *>(u"guideVersion"_s)->currentText().isEmpty(); });
    guide.take(u"guide-refused"_s);

    cluster.node(u"app2"_s) = {.isInProxy = false};
    for (int i = 0; i < 4; ++i)
        guide.cluster.sweep();
    guide.cluster.start();
    guide.cluster.runTo(u"all.prepare"_s);
    for (int i = 0; i < 3; ++i) {
        guide.cluster.answer();
        guide.cluster.sweep();
    }
    guide.take(u"guide-last-node"_s);

    cluster.node(u"app2"_s).isInProxy = true;
    guide.cluster.runTo(u"app1.drain"_s);
    guide.cluster.sweep();
    cluster.node(u"app2"_s).isInProxy = false;
    for (int i = 0; i < 2; ++i)
        guide.cluster.sweep();
    guide.take(u"guide-drain-withdrawn"_s);

    cluster.node(u"app2"_s).isInProxy = true;
    guide.cluster.runTo(u"app1.stop"_s);
    cluster.node(u"app1"_s).isRunning = false;
    guide.cluster.sweep();
    cluster.isProxyRunning = false;
    for (int i = 0; i < 2; ++i)
        guide.cluster.sweep();
    guide.take(u"guide-outage"_s);

    cluster.isProxyRunning = true;
    guide.cluster.runTo(u"app1.start"_s);
    for (int i = 0; i < 30; ++i)
        guide.cluster.sweep();
    guide.take(u"guide-stalled"_s);
    guideEntry(*guide.window, ProcedureAction::Kind::Abort)->trigger();
    settle();
    guide.stage().takeDialog(u"guide-abort-started"_s);
    delete guide.window->findChild<QDialog *>(u"confirmation"_s);
}

void holds(const MakeStage &make)
{
    GuideStage guide(make, 3);
    guide.cluster.bench.cluster.breakUploadsByVersion();
    guide.cluster.start();
    guide.cluster.runTo(u"app1.soak"_s);
    for (int i = 0; i < 5; ++i)
        guide.cluster.sweep();
    guide.show();
    guide.take(u"guide-held"_s);

    GuideStage drained(make, 3);
    drained.cluster.holdAndDrain();
    drained.show();
    drained.take(u"guide-held-drained"_s);
    drained.press(u"guideRollBack"_s);
    drained.stage().takeDialog(u"guide-rollback"_s);
    delete drained.window->findChild<QDialog *>(u"confirmation"_s);
    drained.cluster.sweep();
    drained.window->showPage(u"board"_s);
    drained.take(u"guide-held-board"_s);
    drained.cluster.bench.cluster.uploads = [](const auto &) { return Attempts{.worked = 1, .seconds = 0.05}; };
    drained.cluster.runTo(u"app1.soak"_s);
    drained.cluster.sweep();
    drained.show();
    drained.take(u"guide-held-checking"_s);
}

void runs(const MakeStage &make)
{
    GuideStage guide(make, 3);
    guide.cluster.isBuiltIn = true;
    guide.show();
    guide.press(u"guideRun"_s);
    guide.take(u"guide-review"_s);
    guide.press(u"reviewBack"_s);
    guide.cluster.addUsers();
    guide.cluster.start();
    guide.cluster.giveGoAhead();
    guide.cluster.letRun(u"app2.start"_s);
    guide.take(u"guide-run"_s);
    guide.cluster.done.insert(u"app3.start"_s); // so it is not acted out
    guide.cluster.letRun();
    guide.take(u"guide-stopped"_s);
}

void passwords(const MakeStage &make)
{
    GuideStage guide(make, 2);
    const ProcedureRequest back{.procedure = u"upgrade"_s,
                                .from = u"10.11.2"_s,
                                .to = u"11.7.13"_s,
                                .values = {{u"schema"_s, u"moved"_s}},
                                .undo = {u"all.prepare"_s}};
    const auto plan =
        ProcedureBook::builtIn(u"mattermost"_s).value().plan(guide.cluster.bench.cluster.bench.file, back);
    std::ignore = guide.cluster.guide->start(guide.cluster.key, plan.value(), 30s);
    guide.cluster.runTo(u"passwords"_s);
    guide.cluster.sweep();
    guide.show();
    guide.take(u"guide-passwords"_s);
}

void corners(const MakeStage &make)
{
    {
        GuideStage guide(make, 3);
        guide.cluster.clusters.close(guide.cluster.key);
        guide.show();
        guide.take(u"guide-no-cluster"_s);
    }
    {
        GuideStage guide(make, 3, QSize(720, 560));
        guide.cluster.start();
        guide.cluster.runTo(u"app1.stop"_s);
        guide.show();
        guide.take(u"guide-small"_s);
        guide.cluster.session()
            .perform({.kind = ProcedureAction::Kind::Abort, .text = u"Users cannot upload files since 14:02"_s})
            .ok();
        guide.take(u"guide-aborted-small"_s);
    }
    {
        GuideStage guide(make, 3);
        guide.stage().theme().setTextScale(2);
        guide.cluster.start();
        guide.cluster.runTo(u"app1.stop"_s);
        guide.show();
        guide.take(u"guide-large"_s);
        guide.stage().theme().setTextScale(1);
    }
}

} // namespace

void guidePages(const MakeStage &make)
{
    plans(make);
    installation(make);
    troubles(make);
    progress(make);
    holds(make);
    runs(make);
    passwords(make);
    corners(make);
}

} // namespace rollcall::test
