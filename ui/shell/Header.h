// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/shell/Headline.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace rollcall {

class StateMark;

/// The top of every page: the headline, one line of detail with every silence in force, the age, and the way to Setup.
/// Its height does not depend on what it says.
class Header final : public QWidget
{
    Q_OBJECT

public:
    explicit Header(const Theme &theme, QWidget *parent = nullptr);
    /// `time` is for the clock on the wall.
    void setHeadline(Headline headline, const QDateTime &time);
    /// The current step of a procedure, as a link to the guide; empty: none.
    void setStep(const QString &position, const QString &title);
    /// Adapts the size of the text to the window.
    void fitInto(const QSize &window, bool isWall);

Q_SIGNALS:
    void findWanted();
    void guideWanted();
    void setupWanted();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void arrange();
    /// A long headline gets smaller letters, and then more lines. Returns its height.
    int fitTitle(const QSize &room);
    void fitDetail(QRect line, const QStringList &facts);
    void showDetails();

    const Theme &m_theme;
    StateMark *m_mark;
    QWidget *m_texts;
    QLabel *m_verdict;
    QLabel *m_facts;
    QLabel *m_silence;
    QPushButton *m_step;
    QLabel *m_age;
    QPushButton *m_more;
    QPushButton *m_find;
    QLabel *m_clock;
    Headline m_headline; ///< without its age
    QString m_position;
    double m_scale = 1;
    bool m_isWall = false;
};

} // namespace rollcall
