// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/BarStrip.h"
#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// The bars of a strip, each with its text as a tooltip. A screen reader hears those that stand out.
class BarStripView final : public QWidget
{
public:
    BarStripView(const Theme &theme, QWidget *parent);

    void setStrip(const BarStrip &strip);
    QSize sizeHint() const override { return {m_theme.unit(20), m_theme.unit(2.5)}; }

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    const Theme &m_theme;
    std::vector<BarStrip::Bar> m_bars;
};

} // namespace rollcall
