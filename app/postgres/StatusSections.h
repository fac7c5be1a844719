// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include <QList>
#include <QString>

namespace rollcall::postgres {

/// A section of `status.sql`.
struct StatusSection
{
    QString name;
    QString query;
    bool isTable = false; ///< only asked for if the server lists it as readable

    /// Its key in an answer that lacks it.
    QString unreadKey() const { return QStringLiteral("unread.") + name; }
};

const QList<StatusSection> &statusSections();
/// One read-only transaction that gives these sections as one object.
QByteArray statementsFor(const QList<StatusSection> &sections, Milliseconds timeout);

} // namespace rollcall::postgres
