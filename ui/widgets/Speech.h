// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QAbstractItemView;
class QWidget;

/// What screen readers are told beyond the names of widgets.
namespace rollcall::speech {

/// Has a screen reader say the text, wherever the focus is. Texts in quick succession become one message.
void say(QWidget &source, const QString &text);
/// Joins the parts that are not empty, so that a voice pauses between them.
QString sentences(const QStringList &parts);
/// The labels that are shown in `root`, in the order of their layouts, except those of controls, in scroll areas and in
/// notices.
QString textIn(const QWidget &root);
/// Points a screen reader to the view's current item, if the view has the focus.
void pointToCurrent(QAbstractItemView &view);

} // namespace rollcall::speech
