// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QWidget;

namespace rollcall {

/// Opens `resources/help/TOPIC.md` in a window that belongs to `owner`, so that it can be used beside a modal dialog.
void showHelp(QWidget &owner, const QString &topic);
/// Makes F1 open that page while `dialog` is active.
void offerHelp(QWidget &dialog, const QString &topic);

} // namespace rollcall
