// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace rollcall {

/// A muted line, such as "› How to undo", that shows its body when it is clicked. Closed at first.
class Fold final : public QWidget
{
    Q_OBJECT

public:
    Fold(const Theme &theme, const QString &title, QWidget *parent = nullptr);

    void setTitle(const QString &title);
    QVBoxLayout *body() const { return m_body; }
    /// Checked while the fold is open.
    QPushButton *button() const { return m_button; }
    bool isOpen() const;
    void setOpen(bool isOpen);

Q_SIGNALS:
    void toggled(bool isOpen);

private:
    QPushButton *m_button;
    QVBoxLayout *m_body;
};

} // namespace rollcall
