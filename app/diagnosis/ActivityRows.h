// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonArray>
#include <QStringList>

#include <vector>

namespace rollcall {

/// A row of a report's `impact.activities`, in English. A figure that is not known is empty.
struct ActivityRow
{
    QString title, state, rate, failed, time;

    bool suffers() const { return state == u"failing" || state == u"slow"; }
};

/// Leaves out those of which nothing is known. The report may be anybody's file: none of its text is passed on.
std::vector<ActivityRow> activityRows(const QJsonArray &activities);
/// A line for each that suffers, then one for those that work and one for the rest.
QStringList activityLines(const QJsonArray &activities);
/// `Upload, Download` for a problem's `activities`.
QString activityTitles(const QJsonArray &ids);

} // namespace rollcall
