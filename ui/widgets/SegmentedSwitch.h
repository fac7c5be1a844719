// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

class QAbstractButton;

namespace rollcall {

/// A choice of a few, side by side. One tab stop; the arrow keys choose. Screen readers find radio buttons.
class SegmentedSwitch final : public QWidget
{
    Q_OBJECT

public:
    SegmentedSwitch(const Theme &theme, const QString &accessibleName, const QStringList &texts = {},
                    QWidget *parent = nullptr);

    /// The first one becomes current. `name` is its object name.
    QAbstractButton *addSegment(const QString &text, const QString &name = {});
    /// To rename, hide, disable or click it.
    QAbstractButton *segment(int index) const { return m_segments.value(index); }
    int count() const { return static_cast<int>(m_segments.size()); }
    int currentIndex() const { return m_current; }
    /// -1: none, as for a question without an answer.
    void setCurrentIndex(int index);

Q_SIGNALS:
    /// By the user or by setCurrentIndex().
    void currentChanged(int index);
    /// Only by the user.
    void activated(int index);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void moveTabStop();

    const Theme &m_theme;
    QList<QAbstractButton *> m_segments;
    int m_current = -1;
};

} // namespace rollcall
