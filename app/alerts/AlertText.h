// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include <QDateTime>
#include <QJsonObject>

namespace rollcall {

// A queued alert is the JSON that a webhook gets. Chat and mail get a text made from it, in English like the JSON.

/// `event` is `opened`, `changed`, `resolved` or `test`. The caller fills in `impact`, `problem` and `detail`.
QJsonObject newAlert(const QString &event, const QString &cluster, const QDateTime &at);
QJsonObject testAlert(const QString &cluster, const QDateTime &at);

struct AlertText
{
    QString title;
    QStringList lines;
    QString command;          ///< of the first step, which is the last line; may be empty
    QStringList results = {}; ///< what that may show
};
AlertText textOfAlert(const QJsonObject &alert);

/// The same without anything that a chat service takes for a mention, a link or markup. A command is left out rather
/// than altered; its step stays.
AlertText inertText(AlertText text);
/// The lines, then the command and its results.
QString bodyOf(const AlertText &text);
/// A whole message with its headers. A repeated alert has the same Message-ID.
QByteArray mailOf(const QJsonObject &alert, const AlertChannel &channel);

} // namespace rollcall
