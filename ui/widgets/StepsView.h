// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/theme/Theme.h"

#include <QScrollArea>

class QLabel;
class QVBoxLayout;

namespace rollcall {

/// Instructions for a finding, step by step: the text, how to interpret the result, and the command with a copy button.
class StepsView final : public QScrollArea
{
    Q_OBJECT

public:
    explicit StepsView(const Theme &theme, QWidget *parent = nullptr);
    void setSteps(const std::vector<Step> &steps);

Q_SIGNALS:
    void copyWanted(const QString &command);

private:
    QLabel *addLabel(QVBoxLayout &layout, const QString &text, const char *role);
    void addStep(const Step &step, std::size_t number);
    void restyle();

    const Theme &m_theme;
    std::vector<Step> m_steps;
    QVBoxLayout *m_layout = nullptr;
};

} // namespace rollcall
