// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSheet.h"
#include "ui/theme/Theme.h"

#include <QPixmap>
#include <QWidget>

namespace rollcall {

Tone guideTone(GuideMark mark);
/// The mark for a screen reader; empty for GuideMark::None.
QString guideMarkWord(GuideMark mark);

/// The mark in front of an entry of the guide page, in the size of a text line.
class GuideMarkView final : public QWidget
{
    Q_OBJECT

public:
    explicit GuideMarkView(const Theme &theme, QWidget *parent = nullptr);
    /// With `isGoal`, waiting is shown as an empty ring.
    void setMark(GuideMark mark, bool isGoal = false);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const Theme &m_theme;
    GuideMark m_mark = GuideMark::None;
    Tone m_tone = Tone::Neutral;
};

} // namespace rollcall
