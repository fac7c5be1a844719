// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/PrintTo.h"
#include "support/ScriptedBundle.h"
#include "support/WholeWindow.h"
#include "ui/pages/BoardPage.h"
#include "ui/tiles/BoardView.h"
#include "ui/widgets/TimeSlider.h"

#include <QTest>
#include <QtWidgets>
#include <gmock/gmock.h>

namespace rollcall::test {

/// The whole window over a real watch and history of three nodes.
class ShellFixture : public testing::Test
{
protected:
    ShellFixture()
    {
        whole.makeBundle = [](const BundleOptions &options) { return std::make_unique<ScriptedBundle>(options); };
        whole.run(std::chrono::minutes(1));
    }
    ~ShellFixture() override { theme.setTextScale(1); }

    MainWindow &window() { return whole.window ? *whole.window : whole.open(); }
    template <class T = QWidget>
    T &child(const char *name)
    {
        T *found = window().findChild<T *>(QString::fromLatin1(name));
        if (!found)
            throw std::runtime_error(name);
        return *found;
    }
    /// All that can be read in that widget.
    std::string text(const char *name)
    {
        QStringList texts;
        for (const QLabel *label : child(name).findChildren<QLabel *>() + QList{qobject_cast<QLabel *>(&child(name))}) {
            if (label && label->isVisible())
                texts << label->text();
        }
        return texts.join(u'\n').toStdString();
    }
    void click(const char *name)
    {
        ASSERT_TRUE(child(name).isVisible()) << name;
        QTest::mouseClick(&child(name), Qt::LeftButton);
        whole.settle();
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(window().focusWidget(), key, modifiers);
        whole.settle();
    }
    void dragTo(const QDateTime &utc)
    {
        auto &slider = child<TimeSlider>("timeSlider");
        QTest::mouseClick(&slider, Qt::LeftButton, {}, {slider.placeOf(utc), slider.height() / 2});
    }
    QString page() { return window().currentPage()->id(); }
    BoardModel &tiles() { return child<BoardPage>("board").model(); }
    BoardView &view() { return child<BoardPage>("board").view(); }
    void crash()
    {
        whole.maker.breakDown(1);
        whole.run(std::chrono::minutes(2));
    }
    /// Returns a moment at which app2 was down.
    QDateTime crashAndHeal()
    {
        crash();
        QDateTime then = whole.maker.utc().addSecs(-20);
        whole.maker.mend(1);
        whole.run(std::chrono::minutes(3));
        return then;
    }

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    WholeWindow whole{theme, settings, 3};
};

} // namespace rollcall::test
