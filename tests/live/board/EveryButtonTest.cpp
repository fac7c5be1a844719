// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every button and link on the board's card of each built-in fault, pressed twice, in virtual time.
#include "commands/DemoConsole.h"
#include "diagnosis/ProblemWording.h"
#include "live/faults/Faults.h"
#include "live/faults/WatchedDemo.h"
#include "support/GuideMenu.h"
#include "support/PrintTo.h"
#include "support/ScriptedBundle.h"
#include "support/ScriptedPrompts.h"
#include "support/VirtualCommand.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "ui/MainWindow.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/Words.h"
#include "ui/models/bundle/BundleSessions.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/panels/ProblemCard.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/Fold.h"
#include "watch/Watches.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QTemporaryDir>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct CardFault
{
    std::string name;
    const FaultRow *row = nullptr; ///< null: it is of a service, an activity or another product
    QString product = u"mattermost"_s;
};

std::ostream &operator<<(std::ostream &stream, const CardFault &fault)
{
    return stream << fault.name;
}

class EveryButton : public testing::TestWithParam<CardFault>
{
protected:
    EveryButton()
    {
        const ClusterFile file = ClusterFile::load(demo.file()).value();
        agreements.agreeForThisRun(agreementsFor(file));
        watches.add(file, {});
        key = live.keys().at(0);
    }

    static DemoCluster::Options options()
    {
        DemoCluster::Options all;
        all.canary = GetParam().row && GetParam().row->areas == Canary;
        all.product = GetParam().product;
        return all;
    }

    /// Time does not run away from logs and histories, which are read on other threads.
    bool await(Milliseconds longest, const std::function<bool()> &isDone)
    {
        const auto isSettledAndDone = [&isDone] {
            settle();
            return isDone();
        };
        return demo.runUntil(longest, isSettledAndDone, 500ms);
    }

    bool isWell() const
    {
        const ClusterStatePtr state = live.state(key);
        return !state->isFirstSweep && state->state == State::Ok && diagnosisOf(*state)->problems.empty();
    }

    void causeFault()
    {
        ASSERT_TRUE(await(10min, [this] { return isWell(); })) << qPrintable(headlineOf(*live.state(key)));
        const FaultRow *row = GetParam().row;
        if (row)
            inject(demo.cluster, *row, 2);
        else
            ASSERT_TRUE(demo.cluster.inject(QString::fromStdString(GetParam().name)).ok());
        const auto isLeak = [](Code code) {
            return code == Code::GoroutinesRising || code == Code::GoroutinesWaiting ||
                   code == Code::GoroutinesAbovePeers;
        };
        const auto isShown = [&] {
            const DiagnosisPtr diagnosis = diagnosisOf(*live.state(key));
            if (diagnosis->problems.empty())
                return false;
            const Problem &first = diagnosis->problems.front();
            if (GetParam().name == "gitaly-shard-down") // it adds a storage, which the nodes report one by one
                return diagnosis->problems.size() == 1 && first.cause().code == Code::ComponentFailed;
            return !row || (isLeak(first.cause().code) && isLeak(row->code)) ||
                   std::ranges::count(first.roots, row->code, &Finding::code) > 0 ||
                   std::ranges::count(first.effects, row->code, &Finding::code) > 0;
        };
        ASSERT_TRUE(await(10min, isShown));
        await(20s, [] { return false; }); // its checks and its incident
        ASSERT_TRUE(await(1min, isShown)) << qPrintable(headlineOf(*live.state(key)));
    }

    void openWindow()
    {
        window = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = live,
                                                                .theme = theme,
                                                                .prompts = prompts,
                                                                .settings = settings,
                                                                .extraMenus = {},
                                                                .tryBuiltIn = {},
                                                                .guide = &guide,
                                                                .bundles = &bundles,
                                                                .clock = &demo.clock});
        window->resize(1280, 800);
        window->show();
    }

    ProblemCard &card() { return *window->findChild<ProblemCard *>(); }

    /// On the board, with everything unfolded; by what a screen reader calls them.
    QMap<QString, QAbstractButton *> buttons()
    {
        window->showPage(u"board"_s);
        settle();
        std::set<const QAbstractButton *> folding;
        for (Fold *fold : card().findChildren<Fold *>()) {
            fold->setOpen(true);
            folding.insert(fold->button());
        }
        QMap<QString, QAbstractButton *> all;
        for (QAbstractButton *button : card().findChildren<QAbstractButton *>()) {
            if (button->isVisible() && !button->isCheckable() && !folding.contains(button))
                all.insert(button->accessibleName().isEmpty() ? button->text() : button->accessibleName(), button);
        }
        return all;
    }

    template <class Widget>
    Widget &onPage(const QString &name)
    {
        return *window->findChild<Widget *>(name);
    }

    /// Of the labels and tables in sight.
    QString pageText()
    {
        QStringList texts;
        for (const QWidget *each : window->currentPage()->findChildren<QWidget *>()) {
            const auto *view = qobject_cast<const QAbstractItemView *>(each);
            const QAbstractItemModel *model = view && view->isVisible() ? view->model() : nullptr;
            for (int row = 0; model && row < model->rowCount(); ++row) {
                for (int column = 0; column < model->columnCount(); ++column)
                    texts << model->index(row, column).data().toString();
            }
            if (each->isVisible())
                texts << each->property("text").toString() + each->property("plainText").toString();
        }
        return texts.join(u' ').simplified().remove(u'\u200b');
    }

    void expectPage(const QString &id, const std::function<bool()> &showsIt)
    {
        ASSERT_EQ(window->currentPage()->id(), id);
        EXPECT_TRUE(await(10s, showsIt)) << qPrintable(pageText().left(1500));
    }

    void expectRepair()
    {
        auto &run = onPage<QPushButton>(u"guideRun"_s);
        expectPage(u"guide"_s, [&run] { return run.isVisible() && run.isEnabled(); });
        ASSERT_TRUE(run.isEnabled());
        run.click();
        ASSERT_TRUE(approveReview(*window));
        const GuideController *session = guide.of(key);
        ASSERT_TRUE(session && !session->state().isOver());
        window->hide(); // or it would be laid out for each moment
        await(10min, [session] { return session->state().isOver() || (session->stop() && session->stop()->lasts()); });
        window->show();
        window->shell().tick();
        ASSERT_TRUE(onPage<QLabel>(u"guideSummary"_s).text().contains(QRegularExpression(u"^(Complete|Upgraded) "_s)))
            << qPrintable(pageText());
        EXPECT_EQ(demo.cluster.activeFaults(), QStringList());
        window->hide();
        EXPECT_TRUE(await(3min, [this] { return isWell(); })) << qPrintable(headlineOf(*live.state(key)));
        window->show();
    }

    static bool isRepair(const QString &label)
    {
        return label.startsWith(u"Repair") || label.startsWith(u"Bring") || label.startsWith(u"Restart");
    }

    void follow(const QString &label)
    {
        QAbstractButton *button = buttons().value(label);
        ASSERT_TRUE(button && button->isEnabled()) << qPrintable(pageText());
        const ClusterStatePtr state = live.state(key);
        const Problem problem = *card().problem();
        const ProblemStory story = storyOf(*state, problem, words::wording());
        const std::vector<TargetId> &affected = problem.affected();
        SCOPED_TRACE(story.sentence.toStdString());
        QApplication::clipboard()->clear();
        button->click();
        settle();
        if (isRepair(label)) {
            expectRepair();
        } else if (label.startsWith(u"Find the Plugin")) {
            expectPage(u"guide"_s, [this] { return pageText().contains(u"Which plugin holds the goroutines?"); });
        } else if (label.startsWith(u"Copy")) {
            const QString copied = QApplication::clipboard()->text();
            const int step = std::max(1, label.section(u' ', -1).toInt());
            EXPECT_FALSE(copied.isEmpty());
            EXPECT_EQ(copied, story.advice.at(std::size_t(step) - 1).command);
        } else if (label.startsWith(u"Acknowledge")) {
            auto *dialog = window->findChild<QDialog *>(u"acknowledge"_s);
            ASSERT_TRUE(dialog && dialog->isVisible());
            dialog->reject();
        } else if (label == u"Bundle") {
            expectPage(u"bundle"_s, [this] { return pageText().contains(u"Collect"); });
        } else if (label == u"Open Setup") {
            static const QMap<QString, QString> Rows{{u"database"_s, u"Needs a read-only login"_s},
                                                     {u"hosts"_s, u"Needs (a|one) login"_s}};
            const auto isOpenRow = [this](const ProblemCheck &check) {
                return Rows.contains(check.lacks) && pageText().contains(QRegularExpression(Rows[check.lacks]));
            };
            expectPage(u"setup"_s, [&] { return std::ranges::any_of(story.evidence, isOpenRow); });
        } else if (label == u"Show the details") {
            expectPage(u"node"_s, [&] { return std::ranges::count(affected, window->currentPage()->target()) > 0; });
        } else if (label == u"Show who sees whom") {
            expectPage(u"gossip"_s, [this] { return pageText().contains(u"node2"); });
        } else if (label == u"Compare the nodes") {
            expectPage(u"compare"_s, [this] {
                return pageText().contains(QRegularExpression(u"mismatch since|Licence yes no yes"_s));
            });
        } else if (label == u"Show the stacks") {
            expectPage(u"trends"_s, [this] {
                const auto &groups = onPage<QAbstractItemView>(u"stackGroups"_s);
                return groups.isVisible() && groups.model()->rowCount() > 0;
            });
        } else if (label == u"Show in the log") {
            expectPage(u"logs"_s, [&] {
                const QModelIndex line = onPage<QAbstractItemView>(u"logLines"_s).currentIndex();
                return line.isValid() &&
                       (story.quotes.empty() || pageText().contains(story.quotes.front().text.left(20)));
            });
        } else {
            ADD_FAILURE() << "this test does not know where it should lead";
        }
        EXPECT_TRUE(prompts.errors.empty()) << qPrintable(prompts.errors.front().text);
    }

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ScriptedPrompts prompts;
    VirtualDemo demo{{}, options()};
    ImmediateFiles secrets;
    Agreements agreements;
    Watches watches{demo.clock, demo.http, {nullptr, nullptr, &secrets}, scratch.filePath(u"history"_s), &agreements};
    WatchedClusters live{watches};
    ClusterKey key;
    GuideSessions guide{live,
                        demo.clock,
                        {scratch.filePath(u"journals"_s), scratch.filePath(u"work"_s)},
                        {.isOf = [](ClusterKey) { return true; },
                         .send =
                             [this](const QString &line, const Rehearsal::Done &done) {
                                 const DemoConsole::Answer answer = DemoConsole(demo.cluster).obey(line);
                                 done(answer.isOk ? Result<QString>(answer.text) : Error{{}, answer.text});
                             }}};
    BundleSessions bundles{
        live, [](ClusterKey, const BundleOptions &wanted) { return std::make_unique<ScriptedBundle>(wanted); }};
    std::unique_ptr<MainWindow> window;
};

TEST_P(EveryButton, LeadsWhereItSaysTwice)
{
    ASSERT_NO_FATAL_FAILURE(causeFault());
    openWindow();
    QStringList labels = buttons().keys();
    ASSERT_FALSE(labels.isEmpty()) << qPrintable(headlineOf(*live.state(key)));
    std::stable_partition(labels.begin(), labels.end(), std::not_fn(isRepair)); // a repair takes the card away
    for (const QString &label : std::as_const(labels)) {
        SCOPED_TRACE(label.toStdString());
        ASSERT_NO_FATAL_FAILURE(follow(label));
        if (isRepair(label) && !GetParam().row) // there, a relapse so soon after a start gets other advice
            continue;
        if (isRepair(label)) {
            window->hide();
            ASSERT_NO_FATAL_FAILURE(causeFault());
            window->show();
        }
        // A repair may name another version now.
        const QStringList now = buttons().keys();
        const auto repair = std::ranges::find_if(now, isRepair);
        ASSERT_NO_FATAL_FAILURE(follow(isRepair(label) && repair != now.end() ? *repair : label));
    }
}

/// Another test makes sure that the other faults of Mattermost are harmless.
std::vector<CardFault> faultsWithACard()
{
    std::vector<CardFault> all;
    for (const FaultRow &fault : Faults)
        all.push_back({fault.name.data(), &fault});
    for (const ServiceFault &fault : ServiceFaults)
        all.push_back({fault.name.data()});
    for (const ActivityFault &fault : ActivityFaults)
        all.push_back({fault.name});
    return all;
}

std::vector<CardFault> faultsOfOtherProducts()
{
    // These raise no problem there, only a brief one, or one during a procedure.
    static const QRegularExpression quiet(
        u"background-migration-failed|new-version-|slow-health|no-liveness|metrics-off|starting|"
        "mattermost.*(clock-skew|start-fails|old-version-stays|search-slow|plugin-slow|migrations-slow|"
        "endless-log|password-guessing|requests-fail)"_s);
    std::vector<CardFault> all;
    for (const QString &product : DemoCluster::products()) {
        for (const DemoCluster::Fault &fault : DemoCluster::faultsOf(product)) {
            if (product != u"mattermost" && product != u"mixed" &&
                !QString(product + u' ' + fault.name).contains(quiet))
                all.push_back({fault.name.toStdString(), nullptr, product});
        }
    }
    return all;
}

std::string nameOfCase(const testing::TestParamInfo<CardFault> &each)
{
    QString name = each.param.product + u'_' + QString::fromStdString(each.param.name);
    return name.replace(u'-', u'_').toStdString();
}

INSTANTIATE_TEST_SUITE_P(Mattermost, EveryButton, testing::ValuesIn(faultsWithACard()), nameOfCase);
INSTANTIATE_TEST_SUITE_P(OtherProducts, EveryButton, testing::ValuesIn(faultsOfOtherProducts()), nameOfCase);

} // namespace
} // namespace rollcall::test
