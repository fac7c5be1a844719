// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QList>
#include <QString>

namespace rollcall {

/// One message to a person outside the window. Both texts are plain text in the person's
/// language and contain no secrets.
struct Notice
{
    enum class Urgency { Low, Normal, Critical };
    enum class Kind {
        New,    ///< demands attention
        Again,  ///< a reminder: demands attention again, even if the notice was closed
        Update, ///< replaces the notice if it is still on the screen; otherwise ignored
        Ended   ///< replaces the notice of a problem that is over; may expire by itself
    };

    ClusterKey cluster;
    QString group; ///< stable id: a later notice with the same group replaces this one
    Urgency urgency = Urgency::Normal;
    Kind kind = Kind::New;
    QString title;
    QString body;            ///< may have several lines
    QList<qint64> incidents; ///< ongoing incidents, to show or acknowledge; empty: nothing to acknowledge
    bool operator==(const Notice &) const = default;
};

/// The destination of notices: the desktop, or a list in tests.
class NoticeSink
{
public:
    virtual ~NoticeSink() = default;
    virtual void show(const Notice &notice) = 0;
    /// Removes a notice from the screen; does nothing if it is not there.
    virtual void withdraw(const QString &group) = 0;
};

} // namespace rollcall
