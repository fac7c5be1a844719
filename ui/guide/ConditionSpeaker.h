// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSheet.h"

#include <QCoreApplication>
#include <QWidget>

namespace rollcall {

/// Tells a screen reader what the current step waits for, and when that changes.
class ConditionSpeaker
{
    Q_DECLARE_TR_FUNCTIONS(rollcall::GuidePage)

public:
    void say(QWidget &page, const RolloutState &state, const std::vector<GuideSection> &sections);
    /// For a new step.
    void forget() { m_marks.clear(); }

private:
    std::map<QString, std::pair<GuideMark, std::size_t>> m_marks; ///< by row: as last said, with its number of actions
};

} // namespace rollcall
