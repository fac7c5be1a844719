// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <QString>

namespace rollcall {

/// `name@host`.
QString userOfProcess();
QString processUserId();
QString homeOfUser();
/// curl does not say so when it gets no socket.
bool hasNoDescriptorLeft();

/// The child gets no terminal to prompt on, and ends when this process does.
void tieToThisProcess(QProcess &process);
/// The child creates files as the user would, not for their owner alone; see keepProcessPrivate().
void giveInheritedMask(QProcess &process);

} // namespace rollcall
