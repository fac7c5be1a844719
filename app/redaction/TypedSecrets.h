// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// People type anything into a reason, a notice or a command, and others read it later.

namespace rollcall {

/// Hides what looks like a secret, also in a sentence such as `the password is X`.
QString withoutTypedSecrets(const QString &text);
/// The same for a text to all users, in which `your password is unchanged` has to stay.
QString noticeWithoutSecrets(const QString &text);

/// Whether a shell command spells out a secret. One that the shell only fills in on the host does not count.
bool mayHoldSecret(const QString &command);

} // namespace rollcall
