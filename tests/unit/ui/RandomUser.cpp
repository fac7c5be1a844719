// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "RandomUser.h"

#include "ui/MainWindow.h"
#include "ui/WindowActions.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QApplication>
#include <QDesktopServices>
#include <QDialog>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QTest>
#include <QThread>
#include <QTimer>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

const QStringList LinkSchemes{u"file"_s, u"http"_s, u"https"_s, u"mailto"_s};

QString describedObject(const QObject &object)
{
    return u"%1 %2 %3"_s.arg(QLatin1StringView(object.metaObject()->className()), object.objectName(),
                             object.property("text").toString().left(30));
}

} // namespace

RandomUser::RandomUser(MainWindow &window, unsigned seed) : m_window(window), m_random(seed)
{
    for (const QString &scheme : LinkSchemes)
        QDesktopServices::setUrlHandler(scheme, this, "ignoreLink");
    qputenv("PATH", "/nonexistent"); // the guide can open a terminal
    qunsetenv("TERMINAL");
    window.findChild<QAction *>(u"quit"_s)->setEnabled(false);
    window.findChild<QLineEdit *>(u"bundleKey"_s)->setReadOnly(true); // a key would start gpg
    // The menu of a button runs an event loop of its own.
    auto *inMenu = new QTimer(this);
    connect(inMenu, &QTimer::timeout, this, [this] {
        if (QApplication::activePopupWidget() && thread()->loopLevel() > 0)
            act();
    });
    inMenu->start(std::chrono::milliseconds(20));
}

RandomUser::~RandomUser()
{
    qputenv("PATH", m_path);
    for (const QString &scheme : LinkSchemes)
        QDesktopServices::unsetUrlHandler(scheme);
}

void RandomUser::note(const QString &action)
{
    std::fprintf(stderr, "%s\n", qPrintable(action.simplified()));
}

QWidget &RandomUser::front()
{
    if (QWidget *popup = QApplication::activePopupWidget())
        return *popup;
    QWidget *window = QApplication::activeModalWidget() ? QApplication::activeModalWidget() : &m_window;
    if (QApplication::activeWindow() != window) { // there is no window manager to do it
        window->activateWindow();
        const QPointer<QWidget> alive = window;
        QCoreApplication::processEvents();
        return alive ? *alive : m_window;
    }
    return *window;
}

QWidget &RandomUser::focused()
{
    QWidget &window = front();
    return window.focusWidget() ? *window.focusWidget() : window;
}

void RandomUser::press(QKeyCombination keys)
{
    QWidget &target = focused();
    if (target.window()->objectName() == u"clusterEditor") { // an edit could point the watch at another server
        auto *save = target.window()->findChild<QAbstractButton *>(u"save"_s);
        const bool saves = !save->text().endsWith(u'…') && below(2) == 0;
        note(saves ? u"save the unchanged file"_s : u"leave the editor"_s);
        return saves ? save->click() : qobject_cast<QDialog *>(target.window())->done(QDialog::Rejected);
    }
    note(QKeySequence(keys).toString() + u" in " + describedObject(target));
    // Through the window, because the key may destroy the widget.
    QTest::keyClick(target.window()->windowHandle(), keys.key(), keys.keyboardModifiers());
}

void RandomUser::act()
{
    static const QList<Qt::Key> keys{Qt::Key_Return, Qt::Key_Return, Qt::Key_Space,  Qt::Key_Tab,   Qt::Key_Backtab,
                                     Qt::Key_Down,   Qt::Key_Up,     Qt::Key_Left,   Qt::Key_Right, Qt::Key_Home,
                                     Qt::Key_End,    Qt::Key_Delete, Qt::Key_Escape, Qt::Key_A,     Qt::Key_N};
    QWidget &window = front();
    const int kind = below(10);
    if (auto *menu = qobject_cast<QMenu *>(&window); menu && !menu->isEmpty() && kind < 8) {
        QAction *action = menu->actions().at(below(menu->actions().size()));
        note(u"point at " + describedObject(*action));
        menu->setActiveAction(action);
        press(Qt::Key_Return);
    } else if (kind < 2 || window.objectName() == u"clusterEditor") {
        press(keys[below(keys.size())]);
    } else if (&window != &m_window) {
        kind < 8 ? click(window, kind < 6) : press(Qt::Key_Escape);
    } else if (kind < 7) {
        click(*m_window.currentPage(), kind < 5);
    } else if (kind < 8) {
        click(window, below(2) == 0);
    } else {
        choose(m_window.actions().all() + m_window.currentPage()->actions());
    }
}

void RandomUser::choose(QList<QAction *> actions)
{
    // A new look takes as long as dozens of other actions.
    actions.removeIf([](const QAction *each) {
        const QString name = each->objectName();
        return !each->isEnabled() || name.startsWith(u"theme") || name == u"larger" || name == u"smaller";
    });
    QAction *action = actions.at(below(actions.size()));
    note(u"choose " + describedObject(*action));
    action->shortcut().isEmpty() || below(2) == 0 ? action->trigger() : press(action->shortcut()[0]);
}

void RandomUser::click(QWidget &within, bool wantsButton)
{
    QWidgetList widgets = within.findChildren<QWidget *>();
    widgets.removeIf([&](const QWidget *each) {
        return !each->isVisible() || !each->isEnabled() || each->window() != within.window() ||
               each->size().isEmpty() || each->inherits("QAbstractButton") != wantsButton ||
               (!wantsButton && (each->focusPolicy() & Qt::TabFocus) == 0);
    });
    if (widgets.isEmpty())
        return press(Qt::Key_Return);
    QWidget *widget = widgets.at(below(widgets.size()));
    note(u"click " + describedObject(*widget));
    widget->setFocus();
    if (wantsButton)
        return qobject_cast<QAbstractButton *>(widget)->click();
    if (const auto *area = qobject_cast<QAbstractScrollArea *>(widget))
        widget = area->viewport();
    const QPoint point{below(widget->width() + 1), below(std::min(widget->height(), 150) + 1)};
    if (below(3) == 0) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, point, widget->mapToGlobal(point));
        QApplication::sendEvent(widget, &event);
    } else if (widget->visibleRegion().contains(point)) {
        QTest::mouseClick(widget->window()->windowHandle(), Qt::LeftButton, {}, widget->mapTo(widget->window(), point));
    }
}

void RandomUser::closeDialogs()
{
    while (QWidget *popup = QApplication::activePopupWidget())
        popup->close();
    while (auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget()))
        dialog->QDialog::done(QDialog::Rejected);
    m_window.actions().wall->setChecked(false);
}

} // namespace rollcall::test
