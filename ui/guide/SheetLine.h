// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/widgets/Label.h"

namespace rollcall {

/// A selectable text of a sheet, which shows when it has the focus.
class SheetLine final : public Label
{
    Q_OBJECT

public:
    SheetLine(const Theme &theme, Role role, QWidget *parent);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {fontMetrics().height(), fontMetrics().height()}; }

Q_SIGNALS:
    void clicked();

protected:
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    const Colours &m_colours;
    bool m_isProse;
};

} // namespace rollcall
