// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ChannelAccess.h"
#include <QJsonObject>

namespace rollcall {

// The forms in which services take an alert.

struct AlertPost
{
    QUrl url;
    QJsonObject body;
};
/// For the kinds `chat`, `webhook` and `pagerduty`.
AlertPost postOf(const ChannelAccess &access, const QJsonObject &alert);

/// The value of APPRISE_URLS; empty if none of the channel's targets should get this alert.
QString appriseUrlsOf(const ChannelAccess &access, const QJsonObject &alert);
QString appriseTypeOf(const QJsonObject &alert);

/// False if the alert would do harm there: close an incident without proof, or page for an all-clear.
bool isMeantFor(const ChannelAccess &access, const QJsonObject &alert);
/// Whether it reaches PagerDuty through Apprise, which cannot close an incident.
bool isPagerWithoutEnd(const ChannelAccess &access);

} // namespace rollcall
