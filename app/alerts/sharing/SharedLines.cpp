// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/SharedLines.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

QByteArray SharedLines::lineFor(const QJsonObject &own)
{
    QJsonObject news;
    for (const QString &key : own.keys() + m_sent.keys()) {
        if (own[key] != m_sent.value(key))
            news[key] = own.contains(key) ? own[key] : QJsonValue();
    }
    m_sent = own;
    return QJsonDocument(QJsonObject{{u"shared"_s, news}}).toJson(QJsonDocument::Compact) + '\n';
}

int SharedLines::take(const QByteArray &bytes)
{
    constexpr qsizetype LongestLine = 8'000'000;
    if (m_rest.append(bytes).size() > LongestLine)
        return -1;
    if (!bytes.contains('\n'))
        return 0;
    QByteArrayList lines = m_rest.split('\n');
    m_rest = lines.takeLast();
    int count = 0;
    for (const QByteArray &line : std::as_const(lines)) {
        const qsizetype start = line.indexOf(R"({"shared":)");
        if (start < 0)
            continue;
        const QJsonValue news = QJsonDocument::fromJson(line.sliced(start))[u"shared"];
        if (!news.isObject())
            return -1;
        for (const QString &key : news.toObject().keys())
            m_received.insert(key, news[key].isNull() ? QJsonValue(QJsonValue::Undefined) : news[key]);
        ++count;
    }
    return count;
}

} // namespace rollcall
