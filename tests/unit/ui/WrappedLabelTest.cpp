// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/WrappedLabel.h"

#include "support/PrintTo.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

TEST(WrappedLabelTest, KeepsANumberWithItsUnitAtEveryWidth)
{
    WrappedLabel label(20);
    for (const QString &amount : {u"15 s"_s, u"2,5 min"_s, u"80 %"_s, u"3 Std."_s}) {
        const QString sentence = u"app2 was slow for %1 and is down."_s.arg(amount);
        label.setSentence(sentence);
        const int widest = label.fontMetrics().horizontalAdvance(sentence);
        for (int width = widest / 3; width < widest; ++width) {
            const QString wrapped = label.lines(width).join(u'|').replace(QChar::Nbsp, u' ');
            ASSERT_TRUE(wrapped.contains(amount)) << wrapped.toStdString();
        }
        EXPECT_GT(label.lines(widest / 3).size(), 2);
        EXPECT_EQ(label.text(), sentence); // as screen readers get it
    }
}
