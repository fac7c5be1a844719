// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/FixtureClusters.h"
#include "support/PrintTo.h"
#include "support/ScriptedBundle.h"
#include "support/ScriptedPrompts.h"
#include "support/Settle.h"
#include "support/WaitFor.h"
#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/Recordings.h"
#include "ui/bundle/BundlePage.h"
#include "ui/compare/ComparePage.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/shell/Shell.h"

#include <QApplication>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QTableView>
#include <QTest>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

/// A window that collects scripted bundles, and opens files in windows of their own.
class BundlePageTest : public testing::Test
{
protected:
    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ScriptedPrompts prompts;
    FakeClock clock;
    FixtureClusters clusters{clock};
    std::vector<BundleOptions> made;
    bool canCollect = true;

    BundleSessions bundles{clusters, [this](ClusterKey, const BundleOptions &options) -> std::unique_ptr<BundleJob> {
                               made.push_back(options);
                               return canCollect ? std::make_unique<ScriptedBundle>(options) : nullptr;
                           }};
    ClusterKey key;
    Recordings recordings{theme, prompts, settings, clock};
    std::unique_ptr<MainWindow> owned;

    /// That of the file which was opened last, if there is one.
    MainWindow &window()
    {
        if (!recordings.windows().empty())
            return recordings.windows().back()->window();
        if (!owned) {
            owned = std::make_unique<MainWindow>(
                MainWindow::Parts{.clusters = clusters,
                                  .theme = theme,
                                  .prompts = prompts,
                                  .settings = settings,
                                  .extraMenus = {},
                                  .tryBuiltIn = {},
                                  .openBundle = std::bind_front(&Recordings::openBundle, &recordings),
                                  .bundles = &bundles});
            owned->resize(1280, 800);
            owned->show();
            owned->activateWindow();
            settle();
        }
        return *owned;
    }
    BundlePage &open()
    {
        window();
        QTest::keyClick(&window(), Qt::Key_B, Qt::ControlModifier);
        settle();
        EXPECT_EQ(window().currentPage()->id(), u"bundle"_s);
        return *window().findChild<BundlePage *>();
    }
    void openCluster() { key = clusters.add(ClusterFixture(u"production"_s, 3, clock)); }
    ScriptedBundle &job() { return static_cast<ScriptedBundle &>(*bundles.of(key)); }
    template <class T>
    T &find(const char *name)
    {
        T *found = window().findChild<T *>(QLatin1StringView(name));
        EXPECT_NE(found, nullptr) << name;
        return *found;
    }
    template <class Button = QPushButton>
    void click(const char *name)
    {
        auto &button = find<Button>(name);
        EXPECT_TRUE(button.isVisible()) << name;
        QTest::mouseClick(&button, Qt::LeftButton);
        settle();
    }
    /// Appends, and returns the path.
    QString writeLog(const QByteArray &lines)
    {
        QFile file(scratch.filePath(u"app1.log"_s));
        EXPECT_TRUE(file.open(QFile::Append));
        file.write(lines);
        return file.fileName();
    }
    static QByteArray entry(const QByteArray &time, const QByteArray &message)
    {
        return R"({"timestamp":"2026-03-03 )" + time + R"(.000 Z","level":"error","msg":")" + message +
               R"(","worker":"mail","error":"it broke"})" + '\n';
    }
    OpenedBundle &opened() { return *window().parts().opened; }
    void openFile(const QString &path)
    {
        window().files().openFile(path);
        awaitFile(path);
    }
    void awaitFile(const QString &path)
    {
        ASSERT_TRUE(waitFor([&] {
            return window().parts().opened && opened().paths().contains(path) && !opened().isReading() &&
                   window().isVisible() && opened().hasRecording() == window().timeline().end().isValid() &&
                   !window().timeline().isPending();
        }));
        window().resize(1280, 800);
        window().activateWindow();
        settle();
    }
    /// The pages in the rail, without Settings.
    std::string rail()
    {
        QStringList ids;
        for (const Page *page : window().shell().pages()) {
            const auto *button = window().findChild<QWidget *>(u"rail."_s + page->id());
            if (button && button->isVisible() && page->id() != u"settings")
                ids << page->id();
        }
        return ids.join(u' ').toStdString();
    }
    std::string pageAfter(Qt::Key pressed, Qt::KeyboardModifiers modifiers = Qt::ControlModifier)
    {
        QTest::keyClick(&window(), pressed, modifiers);
        settle();
        return window().currentPage()->id().toStdString();
    }
    static std::string textOf(const QAbstractItemModel &model)
    {
        QStringList cells;
        for (int row = 0; row < model.rowCount(); ++row) {
            for (int column = 0; column < model.columnCount(); ++column)
                cells << model.index(row, column).data().toString();
        }
        return cells.join(u'|').toStdString();
    }
    std::string findings() { return textOf(*find<QListView>("bundleFindings").model()); }
    std::string comparison()
    {
        EXPECT_EQ(pageAfter(Qt::Key_R), "compare");
        EXPECT_TRUE(waitFor([this] { return !find<ComparePage>("compare").isReading(); }));
        click<QAbstractButton>("compareAll");
        std::string text;
        for (const auto *view : window().currentPage()->findChildren<QTableView *>())
            text += textOf(*view->model());
        return text;
    }
    bool showsLines(int count)
    {
        return waitFor([&] { return find<QTableView>("logLines").model()->rowCount() == count; });
    }
    QString currentLine() { return find<QTableView>("logLines").currentIndex().data().toString(); }
    QString summary() { return find<QLabel>("bundleSummary").text(); }
};

} // namespace rollcall::test
