// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/ScanCursor.h"

#include <QJsonValue>

namespace rollcall {

/// Hides people in Rollcall's own texts, which quote logs and settings: users, their e-mail and IP addresses, and what
/// they wrote. A user who was found once is hidden in all later texts. Hiding twice changes nothing.
class PeopleFilter
{
public:
    /// `servers`: names and addresses that stay readable.
    explicit PeopleFilter(const QStringList &servers = {});

    QString text(const QString &text);
    /// Leaves the `name=value` words of a command as they are.
    QString command(const QString &command);
    /// For findings, problems and alerts. A command that needs a hidden value is left out, and its step gets
    /// `commandHidden`.
    QJsonValue json(const QJsonValue &value);
    /// How many places were changed so far.
    qint64 hidden() const { return m_places; }

private:
    QJsonValue filtered(const QJsonValue &value, bool isAdvice);
    QString withoutUsers(QString given);
    bool hasHiddenWord(const QString &command) const;

    LearntNames m_names{true};
    LearntNames m_hidden;
    qint64 m_places = 0;
};

} // namespace rollcall
