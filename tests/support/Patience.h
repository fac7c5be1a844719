// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/StrictMessages.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall::test {

/// The cluster file for a test that is not about time: on a busy machine, healthy nodes really take seconds to answer.
inline QJsonObject withPatience(QJsonObject cluster)
{
    const QJsonObject patience = QJsonDocument::fromJson(readData(QStringLiteral("cluster/patience.json"))).object();
    QVariantMap rules = patience.value(u"rules").toObject().toVariantMap();
    rules.insert(cluster.value(u"rules").toObject().toVariantMap());
    cluster.insert(u"rules", QJsonObject::fromVariantMap(rules));
    cluster.insert(u"timeout", patience.value(u"timeout"));
    return cluster;
}

inline QByteArray withPatience(const QByteArray &cluster)
{
    return QJsonDocument(withPatience(QJsonDocument::fromJson(cluster).object())).toJson();
}

} // namespace rollcall::test
