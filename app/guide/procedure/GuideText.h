// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace rollcall {

/// A text for people that is kept as its English template and what is put into it, so that a journal can be read in any
/// language. Template and values are plain text, never markup.
struct GuideText
{
    QString text;        ///< English, with `{names}`; the key of its translation, too
    QString plural = {}; ///< English for any number but one; empty: the same
    int count = -1;      ///< of the plural; -1: none
    /// Text as it is, an array of names, a number, a durationValue(), or another text's toJson().
    QJsonObject values = {};

    bool isEmpty() const { return text.isEmpty(); }
    QString in(const Wording::Language &language) const;
    /// With a full stop, also if it is a title.
    QString asSentence(const Wording::Language &language) const;
    /// For JSON, logs and the terminal.
    QString english() const;

    QJsonObject toJson() const;
    /// Total: what is not as toJson() writes it is left out.
    static GuideText fromJson(const QJsonObject &object);
    bool operator==(const GuideText &) const = default;
};

inline GuideText guideText(const char *text, QJsonObject values = {})
{
    return {.text = QString::fromUtf8(text), .values = std::move(values)};
}

/// To be put into a text as `2 min`.
QJsonValue durationValue(Milliseconds duration);
/// To be put into a text as `app1 and app2`.
QJsonValue namesValue(const QStringList &names);

} // namespace rollcall
