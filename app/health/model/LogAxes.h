// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QJsonObject>
#include <vector>

namespace rollcall {

/// What failed: a row of `features.json`, or of a part's `logs`. resources/README.md has the keys.
struct LogFeature
{
    QString id;
    QByteArrayList at, says, any;
    QByteArray text;
    QString activity;
    QString through; ///< the row of the part that it needs, which is also a known cause
    bool isIgnored = false;
    QJsonObject settings;
};

/// Why: a row of `reasons.json`.
struct LogReason
{
    QString id;
    QByteArrayList any, at;
    QByteArrayList messages; ///< from `messages.json`
    QString of;
    int least = 5; ///< so many failures are a finding; 0: it is a user's own mistake
    bool isOfConnecting = false;
    bool isElsewhere = false;
    QJsonObject settings;
};

/// The first of each stands for none.
const std::vector<LogFeature> &logFeatures();
const std::vector<LogReason> &logReasons();
const LogFeature &logFeature(const QString &id);
/// Its place in logReasons().
quint8 logReasonNumber(QStringView id);

/// The names of the settings to look at; may be empty.
QString settingsFor(const LogFeature &feature, const LogReason &reason, const QString &product);

} // namespace rollcall
