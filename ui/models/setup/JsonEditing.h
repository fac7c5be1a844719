// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonValue>
#include <QStringList>

/// Changes single values in a valid JSON text, and leaves every other byte as it is.
namespace rollcall::jsonedit {

/// The value on one line, spaced as people write it.
QByteArray spelled(const QJsonValue &value);
/// Undefined unless `text` is exactly one JSON value.
QJsonValue parsed(const QString &text);
/// The offset after the value that starts at `offset`.
qsizetype valueEnd(const QByteArray &text, qsizetype offset);
/// `steps` are keys and array indexes. Missing objects are created; an index past the end appends.
QByteArray with(QByteArray text, const QStringList &steps, const QJsonValue &value);
QByteArray without(QByteArray text, const QStringList &steps);

} // namespace rollcall::jsonedit
