// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/JsonView.h"

#include "support/PrintTo.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

TEST(JsonViewTest, KeepsFoldsAndSelectionWhenTheAnswerIsRenewed)
{
    JsonView view;
    ASSERT_TRUE(view.setJson(R"({"a": {"x": 1}, "b": ["one"]})", false));
    ASSERT_EQ(view.topLevelItem(1)->childCount(), 1);
    view.topLevelItem(0)->setExpanded(false);
    view.setCurrentItem(view.topLevelItem(1)->child(0));
    ASSERT_TRUE(view.setJson(R"({"a": {"x": 2}, "b": ["two"]})", true));
    EXPECT_FALSE(view.topLevelItem(0)->isExpanded());
    EXPECT_EQ(view.currentItem()->text(1), u"\"two\""_s);
}

TEST(JsonViewTest, LeavesToTheRawAnswerWhatItWouldDistort)
{
    JsonView view;
    for (const char *text : {"<html>", R"({"status": "UNHEALTHY", "status": "OK"})", R"({"cut": )", "[]", ""})
        EXPECT_FALSE(view.setJson(text, false)) << text;
    ASSERT_TRUE(view.setJson("[" + QByteArray("0,").repeated(9999) + "0]", false));
    EXPECT_EQ(view.topLevelItem(view.topLevelItemCount() - 1)->text(1), u"9500 more in the raw answer"_s);
}
