// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringView>

namespace rollcall {

/// A bare ASCII address, which can stand in a header and in an SMTP command as it is.
bool isMailAddress(QStringView text);
/// `smtp://` or `smtps://` with a host, and at most a port and, as its path, the name to greet the server with.
bool isMailServer(QStringView text);

} // namespace rollcall
