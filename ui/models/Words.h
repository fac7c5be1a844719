// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/wording/Wording.h"

#include <QString>

namespace rollcall::words {

/// Wording in the window's language.
const Wording &wording();

/// Values with their units, formatted for the locale.
QString latency(double milliseconds);
QString latency(std::chrono::microseconds duration);
QString count(double value);
/// `12 s`, `3 min`, `2 h`, `4 d`.
QString age(std::chrono::milliseconds age);
/// With its sign, such as `+1.5 s`.
QString offset(std::chrono::milliseconds offset);
/// Local time; includes the date unless it is today.
QString moment(const QDateTime &utc, const QDate &today = QDate::currentDate());
/// The full local time: weekday, date, time and time zone.
QString fullMoment(const QDateTime &utc);
/// A date in figures, as QDate::toString() takes it.
QString dateFormat();

/// The state as a capitalised word.
QString stateWord(State state);
/// Takes the place of the state of what a procedure is working on.
QString plannedWord();
QString capital(QString text);
/// The display name, such as `Mattermost` for `mattermost`.
QString product(const QString &name);
/// The display name of a role in WSO2 API Manager, such as `Traffic Manager`.
QString role(const QString &name);
/// `412 goroutines` or `37 threads`; empty if neither is known.
QString load(const TargetState &target);
QString environment(ClusterFile::Environment environment);
QString severity(Severity severity);
/// The result of a probe in one or two words.
QString outcome(const Outcome &outcome);
QString reach(const Reachability &reachability);

/// Makes multi-line text from a node safe to display. Keeps line breaks and tabs; other control characters and text
/// direction controls are shown as codes.
QString visible(QStringView text);
/// Likewise for bytes, which are decoded as UTF-8 if valid.
QString visible(const QByteArray &bytes);

} // namespace rollcall::words
