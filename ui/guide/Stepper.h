// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSheet.h"
#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// A line of marks for each stage of a procedure.
class Stepper final : public QWidget
{
public:
    Stepper(const Theme &theme, QWidget *parent);

    void setRows(std::vector<StepperRow> rows);

private:
    QLayout *lineOf(const StepperRow &row) const;

    const Theme &m_theme;
    std::vector<StepperRow> m_rows;
    QWidget *m_content = nullptr;
};

} // namespace rollcall
