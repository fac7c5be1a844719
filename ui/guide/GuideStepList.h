// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"
#include "ui/theme/Theme.h"

#include <QListWidget>

namespace rollcall {

/// The steps of a procedure with their states: done, current, to come. Selecting one shows its details elsewhere.
class GuideStepList final : public QListWidget
{
    Q_OBJECT

public:
    explicit GuideStepList(const Theme &theme, QWidget *parent = nullptr);
    /// Selects the current step whenever another one becomes current.
    void setState(const RolloutState &state);
    /// The selected step.
    std::size_t step() const;

Q_SIGNALS:
    /// The user has selected another step.
    void stepChosen();

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;

private:
    void fill();
    void restyle();

    const Theme &m_theme;
    RolloutState m_state;
    bool m_isFilling = false;
};

} // namespace rollcall
