// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QJsonValue>
#include <QString>

// In a configuration, any name can mean a secret. So a text is exported only if its setting is known to be plain.

namespace rollcall {

class Redaction;

/// The text of a Mattermost setting as it may be exported: without logins and queries if it is plain, reduced to
/// scheme, host and port if it is an address, and otherwise a mark. Empty text and text that the server has masked
/// stay.
QString exportedSetting(const QString &path, const QString &text, const Redaction &redaction);

/// Whether the number in this setting may be shown. A plugin's may be a PIN, unless it is too short for one.
bool isPlainNumber(const QString &path, double number);

/// A URL with marks for all but its scheme, host and port. Any other text is a mark.
QString exportedUrl(const QString &text, const Redaction &redaction);

/// The same for every text in a configuration. Adds the number of changed texts to `hidden`, unless that is null.
QJsonValue exportedSettings(const QJsonValue &configuration, const Redaction &redaction, qint64 *hidden = nullptr);

struct ExportedConfiguration
{
    QByteArray bytes;
    qint64 hidden = 0;      ///< the number of changed texts
    bool isReadable = true; ///< false: it is no JSON object, and was hidden whole
};

/// The same for a configuration in JSON. Accepts any bytes.
ExportedConfiguration exportedConfiguration(const QByteArray &bytes, const Redaction &redaction);

/// The same for the configuration that a server gives to browsers. Only the URLs and prose that it repeats change, so
/// that they still equal those in the server's configuration.
QByteArray exportedClientConfiguration(const QByteArray &bytes, const Redaction &redaction);

/// Whether these bytes look like a Mattermost configuration, or the start of one.
bool looksLikeConfiguration(QByteArrayView bytes);

/// Whether this is a URL that shows no more than its scheme, host and port.
bool isOriginOnly(QByteArrayView url);

} // namespace rollcall
