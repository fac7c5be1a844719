// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemWording.h"
#include "health/model/PartKind.h"
#include "live/faults/CheckedFault.h"
#include "live/faults/WatchedFault.h"
#include "support/ClippedText.h"
#include "support/PrintTo.h"
#include "support/WholeWindow.h"
#include "ui/models/Words.h"
#include "ui/models/board/PartGroup.h"
#include "ui/pages/BoardPage.h"
#include <QAbstractButton>
#include <QApplication>
#include <QLabel>
#include <QSettings>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

using namespace std::chrono_literals;

/// Empty unless all of that part is in sight.
std::string textInSight(const QWidget &card, const QString &name)
{
    const auto *part = card.findChild<QWidget *>(name);
    if (!part || !part->isVisible() || part->visibleRegion().boundingRect() != part->rect())
        return {};
    QString text;
    for (const QWidget *child : part->findChildren<QWidget *>()) {
        if (child->isVisible())
            text += child->property("text").toString() + child->property("plainText").toString();
    }
    return text.remove(u'\u200b').toStdString();
}

TEST(EveryFault, IsNamedByACheckAndAWatchAndShownWithoutScrolling)
{
    const QTemporaryDir scratch;
    QSettings settings(scratch.filePath(u"settings.ini"_s), QSettings::IniFormat);
    Theme theme(*qApp, settings);
    std::vector<std::pair<std::string, ClusterStatePtr>> states;
    for (const FaultRow &fault : Faults) {
        expectCheckSays(fault.name + (fault.part < Part::Proxy ? u":node2"_s : QString()), fault.check);
        ClusterStatePtr &state = states.emplace_back(fault.name.data(), nullptr).second;
        ASSERT_NO_FATAL_FAILURE(expectOneProblemEach(3, {&fault}, &state));
    }

    WholeWindow whole(theme, settings, 3);
    whole.run(6min);
    const QWidget &card = *whole.open({1280, 800}).findChild<QWidget *>(u"doThisNow"_s);
    ASSERT_TRUE(whole.window->findChild<QWidget *>(u"timeSlider"_s)->isVisible()) << "it takes its share of the height";
    for (const auto &[name, state] : states) {
        SCOPED_TRACE(name);
        whole.clusters.publish(whole.key, state);
        whole.settle();
        if (name == "database-posts-locked") {
            const BoardModel &tiles = whole.window->findChild<BoardPage *>()->model();
            EXPECT_EQ(tiles.tile(1)->name, u"db1"_s);
            EXPECT_EQ(tiles.tile(2)->reason, u"Waiting for db1"_s);
        }
        const ProblemStory story = storyOf(*state, diagnosisOf(*state)->problems.at(0), words::wording());
        const QString why = QString::fromStdString(textInSight(card, u"boardWhy"_s));
        const QString said =
            QString::fromStdString(textInSight(*whole.window, u"header"_s) + textInSight(card, u"boardEvidence"_s)) +
            why;
        for (const QString &clause :
             story.sentence.chopped(1).section(u':', 0, 0).split(QRegularExpression(u"; | [(]|[)]"_s)))
            EXPECT_TRUE(said.contains(clause, Qt::CaseInsensitive)) << qPrintable(said);
        EXPECT_FALSE(why.contains(story.headline + u"."_s) || why.contains(story.headline + u":"_s)) << qPrintable(why);
        EXPECT_NE(textInSight(card, u"boardEvidence"_s) + textInSight(card, u"boardQuotes"_s), "");
        EXPECT_FALSE(card.findChild<QWidget *>(u"boardChecks"_s)->isVisible());
        if (name == "config-mismatch" || name == "version-mismatch")
            EXPECT_THAT(card.findChild<QAbstractButton *>(u"doThisNow.primary"_s)->text().toStdString(),
                        testing::MatchesRegex("(Repair|Bring) node.*"));
        const Problem problem = diagnosisOf(*state)->problems.at(0);
        for (const PartGroup &group : PartGroup::of(*state)) {
            const PartKind *type = group.parts.front().type;
            if (type == problem.part && problem.blamed.empty() && !type->isEach)
                EXPECT_GE(group.state, State::Warning) << qPrintable(group.label);
        }
        EXPECT_THAT(textInSight(card, u"step1"_s), testing::HasSubstr(story.advice.at(0).text.toStdString()));
        EXPECT_EQ(clippedTexts(card).join(u'\n'), QString());
    }
}

} // namespace

} // namespace rollcall::test
