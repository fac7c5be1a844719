// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/LastReadings.h"

/// The last readings of a cluster's nodes in its history, so that the next watch finds what has changed meanwhile.
/// Of a Mattermost setting that may be secret or personal, two bytes of its digest are stored: enough to notice a
/// change, and too few to tell the value. Of a short secret, and of such a setting in a file, only the name is stored.
namespace rollcall::storedreadings {

QByteArray encoded(const LastReadings &readings);
/// Accepts any bytes; what is not understood counts as never read.
LastReadings decoded(const QByteArray &bytes);

LastReadings read(const QString &folder);
/// A failure leaves the earlier ones.
void write(const QString &folder, const LastReadings &readings);

} // namespace rollcall::storedreadings
