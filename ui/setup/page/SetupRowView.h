// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/setup/SetupRows.h"
#include "ui/widgets/MarkedLine.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

/// One row of the Setup page: what it gains, how it stands, and below that its form while it is open.
class SetupRowView final : public QWidget
{
    Q_OBJECT

public:
    explicit SetupRowView(const Theme &theme);

    /// `isNext`: its button is the filled one of the page.
    void setRow(const SetupRow &row, const ClusterFile &file, bool isEditable, bool isNext);
    const SetupRow &row() const { return m_row; }
    QPushButton *action() const { return m_action; }
    /// Takes the form, and gives its first field the focus. Null closes the row.
    void setForm(QWidget *form);
    QWidget *form() const { return m_form; }

Q_SIGNALS:
    /// `usesFound`: with the value that was found, at once.
    void openWanted(bool usesFound);
    void declineWanted();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const Theme &m_theme;
    SetupRow m_row;
    MarkedLine *m_title;
    Label *m_gain;
    Label *m_text;
    QPushButton *m_other;
    QPushButton *m_action;
    QVBoxLayout *m_below;
    QWidget *m_form = nullptr;
};

} // namespace rollcall
