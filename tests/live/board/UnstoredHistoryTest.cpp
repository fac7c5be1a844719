// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/ClusterHistory.h"
#include "support/SmallDisk.h"
#include "support/WaitFor.h"
#include "support/WholeWindow.h"
#include "ui/CloseQuestions.h"

#include <QApplication>
#include <QSettings>

namespace rollcall::test {
namespace {

TEST(UnstoredHistory, IsNotDroppedWithoutAQuestion)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QTemporaryDir scratch;
        QSettings settings(scratch.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
        Theme theme(*qApp, settings);
        disk.fill();
        const FakeClock clock;
        ClusterHistory history(disk.path(), ClusterFile(), clock);
        ASSERT_TRUE(waitFor([&history] { return history.waitsForRoom(); }));
        WholeWindow whole(theme, settings, 1);
        whole.clusters.keptHistory = &history;
        whole.prompts.confirms = false;
        auto *questions = whole.open().findChild<CloseQuestions *>();
        questions->closeCluster();
        questions->confirmQuit([] { ADD_FAILURE() << "it quit"; });
        ASSERT_EQ(whole.prompts.confirmations.size(), 2U);
        for (const auto &asked : whole.prompts.confirmations)
            EXPECT_TRUE(asked.text.startsWith(u"The disk is full"));
    });
}

} // namespace
} // namespace rollcall::test
