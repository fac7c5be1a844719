// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Attempts.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <vector>

namespace rollcall {

/// Something that users do: a row of `activities` in a product's profile. resources/README.md has the keys.
struct Activity
{
    QString id;
    QString product;
    QByteArray title, failing, partly, slow; ///< translated in the context `Wording`
    bool isEssential = false;
    bool isOutage = false;
    bool isTransfer = false;
    bool hasConnections = false;
    QStringList codes, parts, waits, timers;
    QJsonObject row;
};

/// One way of doing it, which can break alone: with a password, or through a sign-on provider.
struct ActivityWay
{
    const Activity *activity = nullptr;
    QStringList handlers, starts, needs;
    QString counted;
    bool redirects = false;
    bool isPublic = false;
    bool isUnproven = false;
    bool ignoresRefusals = false;
};

/// Those of all products. Their ids differ.
const std::vector<Activity> &allActivities();
const std::vector<ActivityWay> &activityWays();
/// Null if there is none.
const Activity *activityNamed(const QString &id);

/// By the index in activityWays().
using AttemptsByWay = QMap<int, Attempts>;

enum class RequestFigure { Count, Seconds, Quick };

/// Adds a figure of the requests that a handler answered with this status, if they belong to an activity.
void countAttempts(AttemptsByWay &counters, QByteArrayView handler, QByteArrayView status, RequestFigure figure,
                   double value);
/// The same for the way that names `counted`.
void countAttempts(AttemptsByWay &counters, const QString &counted, double count, double failed);

} // namespace rollcall
