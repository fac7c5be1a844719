// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/ScanCursor.h"
#include "redaction/TextSource.h"

#include <QJsonValue>
#include <QStringList>

// Where only people are hidden, an IP address counts as a client's unless it is known to be a server's.

namespace rollcall {

/// Removes the identities of servers from what a scan has found. Of a login on a known server, the user remains.
void dropServers(QByteArrayView text, TextSource source, const LearntNames &names, std::vector<HiddenRange> &found);

/// The IP addresses in these texts that their context shows to be a server's.
QStringList serverAddressesIn(const QJsonValue &value);
/// All IP addresses in a description of servers, such as their settings. A log that it quotes goes by the context.
QStringList addressesOfServers(const QJsonValue &description);

/// Whether it is a usual login on servers, such as `deploy`, which names nobody.
bool isSharedLogin(QByteArrayView user);

} // namespace rollcall
