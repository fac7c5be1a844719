// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QAbstractItemView;
class QLabel;
class QWidget;

/// What screen readers are told beyond the names of widgets.
namespace rollcall::speech {

/// Has a screen reader say the text, wherever the focus is. Texts in quick succession become one message.
void say(QWidget &source, const QString &text);
/// Shows the outcome of what the user did. A label has no focus, so the text is also said, if it is new and its window
/// is open.
void setStatus(QLabel &label, const QString &text);
/// Shows or hides a label that explains an empty result, and says it when it appears.
void showStatus(QLabel &label, bool isShown);
/// Joins the parts that are not empty, so that a voice pauses between them.
QString sentences(const QStringList &parts);
/// The labels that are shown in `root`, in the order of their layouts, except those of controls, in scroll areas and in
/// notices.
QString textIn(const QWidget &root);
/// Points a screen reader to the view's current item, if the view has the focus.
void pointToCurrent(QAbstractItemView &view);

} // namespace rollcall::speech
