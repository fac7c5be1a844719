// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Clicks every button, tab and list of every page at 1,000 nodes.
#include "WindowFigures.h"
#include "support/WholeWindow.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QDialog>
#include <QMouseEvent>
#include <QPointer>
#include <QTabBar>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// Milliseconds until the result is painted.
double click(const QPointer<QWidget> &widget, QPoint at)
{
    QTimer::singleShot(0, qApp, [] {
        if (QWidget *menu = QApplication::activePopupWidget()) // runs an event loop of its own
            menu->close();
    });
    const double before = threadTime();
    for (const QEvent::Type type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        if (!widget)
            break;
        QMouseEvent event(type, at, widget->mapToGlobal(at), Qt::LeftButton,
                          type == QEvent::MouseButtonPress ? Qt::LeftButton : Qt::NoButton, {});
        QCoreApplication::sendEvent(widget, &event);
    }
    QCoreApplication::processEvents();
    QCoreApplication::processEvents();
    return threadTime() - before;
}

std::vector<std::pair<QPointer<QWidget>, QPoint>> placesIn(const QWidget &window)
{
    std::vector<std::pair<QPointer<QWidget>, QPoint>> places;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        if (qobject_cast<QAbstractButton *>(widget)) {
            places.emplace_back(widget, widget->rect().center());
        } else if (const auto *view = qobject_cast<QAbstractItemView *>(widget)) {
            places.emplace_back(view->viewport(), view->viewport()->rect().center());
        } else if (const auto *tabs = qobject_cast<QTabBar *>(widget)) {
            for (int i = tabs->count() - 1; i >= 0; --i)
                places.emplace_back(widget, tabs->tabRect(i).center());
        }
    }
    return places;
}

} // namespace

bool clicks()
{
    const QTemporaryDir scratch;
    QSettings settings(scratch.filePath(u"s.ini"_s), QSettings::IniFormat);
    Theme theme(*qApp, settings);
    WholeWindow whole(theme, settings, 20);
    whole.run(std::chrono::minutes(5));
    whole.clusters.close(whole.key);
    const ClusterKey key = whole.clusters.add(largeCluster(u"large"_s, 1000, whole.maker.clock()));
    MainWindow &window = whole.open();
    bool areReached = true;
    for (const Page *page : window.shell().pages()) {
        const auto enter = [&] {
            qDeleteAll(window.findChildren<QDialog *>());
            window.shell().go({.page = page->id(), .cluster = key, .target = {0}, .moment = Link::present()});
            whole.settle();
        };
        enter();
        std::multimap<double, QString> times;
        for (const auto &[widget, at] : placesIn(window)) {
            if (!widget || !widget->isVisible() || !widget->isEnabled() || !whole.clusters.contains(key))
                continue;
            const QString name = QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
            times.emplace(click(widget, at), name);
            enter();
        }
        areReached &=
            !times.empty() && show(u"1,000 nodes, slowest of %1 clicks: %2"_s.arg(times.size()).arg(page->id()),
                                   times.rbegin()->first, u"ms"_s, 100, times.rbegin()->second);
    }
    return areReached;
}
