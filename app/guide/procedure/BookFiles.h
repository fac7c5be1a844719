// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>

namespace rollcall::procedures {

/// Where the built-in files of procedures are.
QString bookFolder();
const QJsonObject &genericBook();

/// A product's file with all that it inherits from the generic one, and with each `like` written out. What is malformed
/// stays as it is, for the reader to refuse.
QJsonObject withInherited(QJsonObject own);

} // namespace rollcall::procedures
