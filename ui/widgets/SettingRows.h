// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/widgets/Label.h"
#include <QWidget>

namespace rollcall {

/// The body of a card of settings: each has a line above it, its name at the left and its controls at the right.
class SettingRows : public QWidget
{
    Q_OBJECT

public:
    explicit SettingRows(const Theme &theme, QWidget *parent = nullptr);

    /// `lead` names the setting, as a check box does.
    void addRow(QWidget *lead, const QWidgetList &controls = {});
    /// Also gives the control its accessible name.
    void addRow(const QString &name, QWidget *control);
    /// These continue the last row.
    void addBelow(QWidget *widget);
    Label *addHint(const QString &objectName, const QString &text = {});

protected:
    void paintEvent(QPaintEvent *event) override;

    const Theme &m_theme;

private:
    QWidgetList m_rows;
};

} // namespace rollcall
