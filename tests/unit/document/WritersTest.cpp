// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/HtmlWriter.h"
#include "document/MarkdownWriter.h"
#include "document/TextWriter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

/// A report that has the text in every place that takes one.
std::string withTextEverywhere(ReportWriter &writer, const QString &text)
{
    writer.title(text, text);
    writer.heading(text);
    writer.paragraph({text, text});
    writer.figures({{text, {text, text}}});
    writer.list({text});
    writer.instructions({{text, {}}}, ReportWriter::Order::Numbered);
    writer.table({text}, {{{text, text}}});
    return writer.finished().toStdString();
}

TEST(HtmlWriter, TextStaysText)
{
    HtmlWriter writer(u"en"_s);
    const std::string page = withTextEverywhere(writer, u"\"><script>\033"_s);
    EXPECT_THAT(page, HasSubstr("<h1>&quot;&gt;&lt;script&gt;"));
    EXPECT_THAT(page, Not(HasSubstr("<script")));
    EXPECT_THAT(page, Not(HasSubstr("\033")));
}

TEST(HtmlWriter, TheFilterSeesTextBeforeItIsEscaped)
{
    HtmlWriter writer(u"en"_s);
    writer.setFilter([](QString text) { return text.replace(u"open&sesame"_s, u"hidden"_s); });
    const std::string page = withTextEverywhere(writer, u"open&sesame"_s);
    EXPECT_THAT(page, HasSubstr("<h2>hidden</h2>"));
    EXPECT_THAT(page, Not(HasSubstr("sesame")));
}

TEST(MarkdownWriter, TextMakesNoLinkColumnOrMention)
{
    MarkdownWriter writer;
    const std::string page = withTextEverywhere(writer, u"[a](b) | @all"_s);
    EXPECT_THAT(page, HasSubstr("\n| \\[a\\](b) \\| @\u2060all |\n"));
    EXPECT_THAT(page, Not(HasSubstr("[a]")));
    EXPECT_THAT(page, Not(HasSubstr("@all")));
}

TEST(MarkdownWriter, ACommandStaysInItsBlock)
{
    MarkdownWriter writer;
    writer.instructions({{u"Run this."_s, u"echo *\n```"_s}}, ReportWriter::Order::Numbered);
    EXPECT_EQ(writer.finished().toStdString(), "1. Run this.\n\n       echo *\n       ```\n");
}

TEST(TextWriter, WrapsSentencesButNeverACommand)
{
    TextWriter writer({.width = 24});
    writer.instructions({{u"Restart the server on this node."_s, u"sudo systemctl restart mattermost"_s}},
                        ReportWriter::Order::Numbered);
    EXPECT_THAT(
        writer.finished().toStdString(),
        testing::MatchesRegex("1. Restart the server\n   on this node.\n +sudo systemctl restart mattermost\n"));
}

TEST(MarkdownWriter, EmptyPartsAreLeftOut)
{
    MarkdownWriter writer;
    writer.paragraph({});
    writer.figures({{u"Lasted"_s, {}}});
    writer.table({u"Node"_s}, {});
    writer.heading(u"End"_s);
    EXPECT_EQ(writer.finished().toStdString(), "## End\n");
}

} // namespace
} // namespace rollcall
