// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

#include <QJsonArray>

namespace rollcall {

/// What a recorder does for one channel.
struct OtherSender
{
    enum class Presence {
        None,
        Lost,    ///< it served the channel until the connection failed
        Awaited, ///< a connection is just being made
        Serving
    };
    Presence presence = Presence::None;
    QJsonArray alerts = {}; ///< the open ones that it has delivered

    bool isThere() const { return presence >= Presence::Awaited; }
    bool hasAlert(const QString &id) const;
    /// The id of its alert on the same fault, if that is as severe. Empty if it has told only a cause or an effect of
    /// it, since two computers seldom have the same evidence. Absent: it has told nothing.
    std::optional<QString> alertOn(const Incident &incident, Severity severity) const;

    /// On the recorder: the `alerts` of each channel that a live process serves without failing, by Outbox::name().
    static QJsonObject servedIn(const QString &folder, const QDateTime &now);
};

} // namespace rollcall
