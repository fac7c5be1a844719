// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/shell/Timeline.h"
#include "ui/theme/Theme.h"

#include <QList>
#include <QWidget>

class QAction;
class QComboBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace rollcall {

class WrappedLabel;
class TimeSlider;

/// The time strip of a recording or a live cluster: slider, time display, playback with its speed, and jumps between
/// changes.
class TimeBar final : public QWidget
{
    Q_OBJECT

public:
    /// Both must outlive this object.
    TimeBar(Timeline &timeline, const Theme &theme, QWidget *parent = nullptr);

    /// The actions with their shortcuts, for a menu of the window.
    const QList<QAction *> &timeActions() const { return m_actions; }
    /// Names the cluster, where several are shown; empty: no name.
    void setCaption(const QString &name);
    TimeSlider &slider() { return *m_slider; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QAction *addAction(const QString &name, const QString &text, const QList<QKeySequence> &keys);
    QToolButton *addButton(QAction *action);
    void makeActions();
    void refresh();
    void restyle();
    void showLive();

    Timeline &m_timeline;
    const Theme &m_theme;
    QList<QAction *> m_actions;
    QList<QToolButton *> m_buttons;
    QAction *m_play = nullptr;
    QAction *m_previous = nullptr;
    QAction *m_next = nullptr;
    QAction *m_first = nullptr;
    QAction *m_last = nullptr;
    TimeSlider *m_slider = nullptr;
    WrappedLabel *m_moment = nullptr;
    QLabel *m_caption = nullptr;
    QLabel *m_progress = nullptr;
    QComboBox *m_speed = nullptr;
    QPushButton *m_live = nullptr; ///< null for a recording
};

} // namespace rollcall
