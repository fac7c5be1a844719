// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/Rollout.h"

#include <QString>

namespace rollcall {

class GuideDraft;

namespace guide_words {

/// A text of a procedure in the window's language.
QString text(const GuideText &text);
/// The name of a procedure, such as `Rolling upgrade`, and of one of its strategies. Unknown ones are shown as they
/// are.
QString procedure(const QString &id);
QString strategy(const QString &id);
/// One word for a step of this name; empty for a step that is seldom taken.
QString stepWord(const QString &name);
/// What a gate asks for, such as `Stopped: app1`; for a question to the user, the question.
QString gate(const Gate &gate);
/// Whether anything was seen that speaks against the plan, as opposed to checks that could not be made.
bool hasWarnings(const GuideDraft &draft);
/// `Ready to upgrade to 11.7.13`, for a plan that can be started.
QString verdict(const GuideDraft &draft);
/// `Step 7 of 23`
QString position(std::size_t step, std::size_t count);
/// The text as part of a file's name.
QString inFileName(QString text);
/// `10 to 15 min`
QString range(const TimeRange &range);

/// The plan with its checks and steps for a change ticket, with boxes to tick.
QString markdown(const GuideDraft &draft);

} // namespace guide_words

} // namespace rollcall
