// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "postgres/StatusSections.h"
#include <QFile>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall::postgres {

namespace {

/// For this transaction only, so that it works through PgBouncer.
QByteArray guardFor(Milliseconds timeout)
{
    return u"SELECT set_config('transaction_read_only', 'on', true), set_config('statement_timeout', '%1', true), set_config('lock_timeout', '%2', true), set_config('jit', 'off', true);"_s
        .arg(timeout.count() * 3 / 4)
        .arg(std::min<qint64>(timeout.count() / 8, 250))
        .toLatin1();
}

} // namespace

const QList<StatusSection> &statusSections()
{
    static const QList<StatusSection> sections = [] {
        QFile file(u":/postgres/status.sql"_s);
        const QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        const QRegularExpression pattern(uR"(-- (part|table): (\w+)\n((?:.+\n)+))"_s);
        QList<StatusSection> all;
        for (const QRegularExpressionMatch &match : pattern.globalMatch(text))
            all.append({match.captured(2), match.captured(3), match.captured(1) == "table"_L1});
        return all;
    }();
    return sections;
}

QByteArray statementsFor(const QList<StatusSection> &sections, Milliseconds timeout)
{
    QStringList objects;
    for (const StatusSection &section : sections)
        objects.append(u"coalesce((%1)::jsonb, jsonb_build_object('%2', 'not offered'))"_s.arg(section.query,
                                                                                               section.unreadKey()));
    return guardFor(timeout) + u"SELECT jsonb_strip_nulls(%1);"_s.arg(objects.join(u" || "_s)).toUtf8();
}

} // namespace rollcall::postgres
