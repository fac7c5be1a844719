// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertQueue.h"
#include "support/FakeClock.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

TEST(AlertQueue, WhenFullKeepsWhatIsOpenAndTheEndOfWhatWasSent)
{
    const test::FakeClock clock;
    AlertQueue queue(clock, {});
    int added = 0;
    const auto add = [&](const QString &event, const QString &problem) {
        queue.add({{u"id"_s, ++added}, {u"event"_s, event}, {u"problem"_s, QJsonObject{{u"id"_s, problem}}}});
    };
    add(u"resolved"_s, u"sent"_s);
    add(u"opened"_s, u"lasting"_s);
    for (int i = 0; i < AlertQueue::MostQueued; ++i) {
        for (const QString &event : {u"opened"_s, u"changed"_s, u"resolved"_s})
            add(event, QString::number(i));
        add(u"changed"_s, u"lasting"_s);
    }
    const int dropped = queue.next().value(u"dropped").toInt();
    QSet<QString> open{u"sent"_s};
    int delivered = 0;
    for (; !queue.isEmpty(); ++delivered) {
        const QJsonObject alert = queue.next();
        const QString problem = alert[u"problem"][u"id"].toString();
        if (alert[u"event"] == u"opened"_s)
            open.insert(problem);
        else if (alert[u"event"] == u"resolved"_s)
            EXPECT_TRUE(open.remove(problem));
        queue.settle(alert, {.isAccepted = true});
    }
    EXPECT_EQ(open, QSet{u"lasting"_s});
    EXPECT_LE(delivered, AlertQueue::MostQueued);
    EXPECT_EQ(delivered + dropped, added);
}

} // namespace rollcall
