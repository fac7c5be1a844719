// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/widgets/Label.h"

namespace rollcall {

/// A label with a state's mark in front of its first line; see paintMark().
class MarkedLine final : public Label
{
    Q_OBJECT

public:
    MarkedLine(const Theme &theme, Tone mark, const QString &text = {}, QWidget *parent = nullptr);
    /// Also sets the accessible description to the name of the state.
    void setMark(Tone mark);
    Tone mark() const { return m_mark; }

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void makeRoom();

    const Colours &m_colours;
    Tone m_mark;
};

} // namespace rollcall
