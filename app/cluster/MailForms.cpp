// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/MailForms.h"
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace rollcall {

bool isMailAddress(QStringView text)
{
    static const QRegularExpression form(uR"(\A[A-Za-z0-9._%+='-]{1,64}@[A-Za-z0-9.-]{1,120}\z)"_s);
    return form.match(text.toString()).hasMatch();
}

bool isMailServer(QStringView text)
{
    static const QRegularExpression greeting(uR"(\A/?[A-Za-z0-9.-]{0,253}\z)"_s);
    const QUrl url(text.toString(), QUrl::StrictMode);
    return url.isValid() && (url.scheme() == "smtp"_L1 || url.scheme() == "smtps"_L1) && !url.host().isEmpty() &&
           url.port() != 0 && !text.contains(u'@') && greeting.match(url.path()).hasMatch() && !url.hasQuery() &&
           !url.hasFragment();
}

} // namespace rollcall
