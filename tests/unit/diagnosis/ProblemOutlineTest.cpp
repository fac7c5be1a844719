// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemOutline.h"
#include "base/Utc.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/Report.h"
#include "document/TextWriter.h"
#include "support/PrintTo.h"
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

ProblemStory refusedPosts()
{
    using Result = ProblemCheck::Result;
    return {u"Users cannot post"_s,
            u"Users cannot post: the database refuses it: permission denied."_s,
            {{Result::Found, u"The last 30 attempts failed."_s},
             {Result::Found, u"app1 logged: deadlock detected."_s},
             {Result::RuledOut, u"The disk has room."_s},
             {Result::Unknown, u"Locks were not checked."_s, {}, u"database"_s}},
            {{QDateTime({2026, 5, 4}, {12, 0}, Utc), u"app1 was restarted."_s}},
            {{u"List the grants."_s, u"no row: grant it; a row: go on."_s, u"psql -c '\\dp'"_s, u"db1"_s, {}}},
            {{u"permission denied"_s, 30}, {u"deadlock detected"_s, 2}, {u"pool is empty"_s, 1}},
            {}};
}

TEST(ProblemOutline, LeavesOutWhatTheReaderSeesAlready)
{
    const ProblemStory story = refusedPosts();
    EXPECT_EQ(
        outlineOf(story, {{story.headline, u"Users get errors: the last 30 attempts failed."_s}}).reasons(),
        (QStringList{u"Cause: The database refuses it: permission denied."_s, u"app1 logged: deadlock detected."_s,
                     u"The server says, once: pool is empty"_s, u"Changed at 12:00:00 UTC: app1 was restarted."_s}));
    EXPECT_TRUE(outlineOf(story, {{story.sentence}}).only(ProblemOutline::Kind::Cause).empty());
}

TEST(ProblemOutline, OnlyAColonLeadsToACause)
{
    const auto rest = [](const QString &ending) {
        return beyondShown(u"app1 fails"_s + ending, {u"app1 fails"_s}).sentence().toStdString();
    };
    EXPECT_EQ(rest(u": its disk is full."_s), "Cause: Its disk is full.");
    EXPECT_EQ(rest(u": db1 refuses it."_s), "Cause: db1 refuses it.");
    EXPECT_EQ(rest(u"; its version is unknown."_s), "Its version is unknown.");
    EXPECT_EQ(rest(u", and it elects itself leader."_s), "It elects itself leader.");
    EXPECT_EQ(rest(u" (a file cannot be read: HTTP 404)."_s), "A file cannot be read: HTTP 404.");
    EXPECT_EQ(rest(u" (twice) and hangs (once)."_s), "Cause: app1 fails (twice) and hangs (once).");
}

TEST(ProblemOutline, AQuoteThatStandsApartLeavesTheSentence)
{
    const ProblemOutline outline = outlineOf(refusedPosts(), {.setsQuotesApart = true});
    EXPECT_EQ(outline.lines.front().text, u"Users cannot post: the database refuses it."_s);
    EXPECT_EQ(outline.only(ProblemOutline::Kind::Quote).at(0).count, 30);
    EXPECT_EQ(outline.lines.back().lacks, u"database"_s);
}

TEST(ProblemOutline, AQuoteStaysIfTheCheckThatHasItIsLeftOut)
{
    const QStringList reasons = outlineOf(refusedPosts(), {.mostChecks = 1}).reasons();
    EXPECT_TRUE(reasons.contains(u"The server says, 2 times: deadlock detected"_s)) << qPrintable(reasons.join(u'\n'));
}

TEST(ProblemOutline, IsWrittenInItsOrderWithResultsAsAList)
{
    const ProblemStory story = refusedPosts();
    TextWriter out({.afterHeading = u":"_s});
    outlineOf(story, {{story.sentence}}).write(out);
    EXPECT_EQ(out.finished().toStdString(), R"(
Evidence:
  found      The last 30 attempts failed.
  found      app1 logged: deadlock detected.

The server says:
  once       pool is empty

Changed shortly before (UTC; may be a coincidence):
  12:00:00   app1 was restarted.

What to do:
  1. List the grants.
       db1$ psql -c '\dp'
     - no row: grant it
     - a row: go on

Also checked:
  checked    The disk has room.
  unknown    Locks were not checked.
)");
}

TEST(ProblemOutline, StoredStepsKeepTheirResultsAndTheirLines)
{
    ProblemStory story = refusedPosts();
    story.advice.front().command = u"psql <<END\n\\dp\nEND"_s;
    Problem problem;
    problem.id = u"0123456789"_s;
    problem.roots.emplace_back();
    const QJsonObject json = toJson(ProblemSummary::of(ClusterFile(), problem, story));
    EXPECT_EQ(json[u"advice"][0][u"text"].toString(), u"List the grants. no row: grant it; a row: go on."_s);
    EXPECT_EQ(problemSummaryFrom(json).story().advice, story.advice);
}

} // namespace

} // namespace rollcall::test
