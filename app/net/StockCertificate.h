// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// Whether this is the subject of the certificate that comes with every WSO2 server. Its key and town vary by release.
inline bool isStockCertificate(const QString &subject)
{
    const QStringList names = subject.split(u',');
    return names.contains(u"CN=localhost") && names.contains(u"O=WSO2");
}

} // namespace rollcall
