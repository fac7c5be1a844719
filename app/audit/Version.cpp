// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Version.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<Version> Version::parse(QStringView text)
{
    static const QRegularExpression form(u"\\A[vV]?([0-9]{1,6})\\.([0-9]{1,6})\\.([0-9]{1,6})\\z"_s);
    const QRegularExpressionMatch match = form.match(text.toString());
    if (!match.hasMatch())
        return std::nullopt;
    return Version{match.capturedView(1).toInt(), match.capturedView(2).toInt(), match.capturedView(3).toInt()};
}

QString Version::toString() const
{
    return u"%1.%2.%3"_s.arg(major).arg(minor).arg(patch);
}

QString Version::release() const
{
    return u"%1.%2"_s.arg(major).arg(minor);
}

} // namespace rollcall
