// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/recording/RecordingOutline.h"
#include "ui/theme/Theme.h"

#include <QSlider>

namespace rollcall {

/// The timeline of a recording: cluster states, changes, gaps, how far it was read, and the current moment. The value
/// is in seconds from the start. Screen readers see a slider with the moment as text.
class TimeSlider final : public QSlider
{
    Q_OBJECT

public:
    explicit TimeSlider(const Theme &theme, QWidget *parent = nullptr);

    void setOutline(const RecordingOutline &outline);
    /// `isWhole`: the recording has been read completely.
    void setReadTo(const QDateTime &utc, bool isWhole);
    void setMoment(const QDateTime &utc);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    /// The horizontal position of a moment in pixels.
    int placeOf(const QDateTime &utc) const;

Q_SIGNALS:
    /// The user selected another moment.
    void momentWanted(const QDateTime &utc);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    bool event(QEvent *event) override;

private:
    QDateTime momentAt(int x) const;
    QString textAt(const QDateTime &utc) const;
    State stateAt(const QDateTime &utc) const;
    /// The area of the timeline itself.
    QRect line() const;
    QRect band() const;
    void paintStates(QPainter &painter) const;
    void paintGaps(QPainter &painter) const;
    void paintChanges(QPainter &painter) const;
    void paintHours(QPainter &painter) const;
    void paintHandle(QPainter &painter) const;

    const Theme &m_theme;
    RecordingOutline m_outline;
    QDateTime m_readTo;
    bool m_isWhole = false;
    QDateTime m_moment;
};

} // namespace rollcall
