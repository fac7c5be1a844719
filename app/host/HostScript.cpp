// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/HostScript.h"

#include <QFile>

namespace rollcall {

using namespace Qt::StringLiterals;

QString quotedScript(const QString &name)
{
    QFile file(u":/hosts/readers/"_s + name);
    if (!file.open(QFile::ReadOnly))
        qFatal("%s is not built in", qPrintable(file.fileName()));
    QString text = QString::fromUtf8(file.readAll());
    while (text.startsWith("# SPDX-"_L1))
        text = text.section(u'\n', 1);
    return u"'\n"_s + text.replace(u'\'', u"'\\''"_s) + u'\'';
}

} // namespace rollcall
