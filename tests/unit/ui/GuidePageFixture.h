// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/GuideMenu.h"
#include "support/GuidedCluster.h"
#include "support/PrintTo.h"
#include "support/ScriptedPrompts.h"
#include "support/Settle.h"
#include "ui/MainWindow.h"
#include "ui/guide/GuidePage.h"

#include <QAction>
#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QTest>
#include <gtest/gtest.h>

namespace rollcall::test {

class GuidePageTest : public testing::Test
{
protected:
    using Action = ProcedureAction::Kind;

    explicit GuidePageTest(bool hasLogins = false) : cluster(2, hasLogins) {}

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ScriptedPrompts prompts;
    GuidedCluster cluster;
    std::unique_ptr<MainWindow> owned;

    MainWindow &window()
    {
        if (!owned) {
            owned = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = cluster.clusters,
                                                                   .theme = theme,
                                                                   .prompts = prompts,
                                                                   .settings = settings,
                                                                   .extraMenus = {},
                                                                   .tryBuiltIn = {},
                                                                   .guide = cluster.guide.get()});
            owned->resize(1280, 800);
            owned->show();
            owned->activateWindow();
            settle();
        }
        return *owned;
    }
    GuidePage &open()
    {
        window();
        QTest::keyClick(&window(), Qt::Key_U, Qt::ControlModifier);
        settle();
        EXPECT_EQ(window().currentPage()->id(), u"guide"_s);
        return *window().findChild<GuidePage *>();
    }
    template <class T>
    T *find(const QString &name)
    {
        return window().findChild<T *>(name);
    }
    QAction *entry(GuideAction::What what, const QString &subject = {}) { return guideEntry(window(), what, subject); }
    void choose(GuideAction::What what, const QString &subject = {})
    {
        ASSERT_NE(entry(what, subject), nullptr);
        entry(what, subject)->trigger();
        settle();
    }
    void click(const QString &name)
    {
        auto *button = find<QAbstractButton>(name);
        ASSERT_NE(button, nullptr) << name.toStdString();
        ASSERT_TRUE(button->isVisibleTo(&window()) && button->isEnabled()) << name.toStdString();
        button->click();
        settle();
    }
    QString summary() { return find<QLabel>(u"guideSummary"_s)->text(); }
    bool shows(const QString &text)
    {
        for (const QLabel *label : window().currentPage()->findChildren<QLabel *>()) {
            if (label->text().contains(text) && label->isVisibleTo(&window()))
                return true;
        }
        return false;
    }
    QString gate(GateKind kind)
    {
        for (const GateStatus &each : cluster.session().rollout().gates()) {
            if (each.gate.kind == kind && !each.passes())
                return each.gate.id;
        }
        return {};
    }
};

} // namespace rollcall::test
