// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PartSubject.h"

namespace rollcall {

/// The parts whose errors in the logs are no news beside a finding from outside. Null stands for errors of no part.
QList<const PartKind *> partsAccountedForBy(const Finding &seen);

/// What a logged error is about: the kind of a part, the id of an activity that fails out of its users' sight, or one
/// of these.
QString logTopicOf(Code code, const Evidence &evidence);
constexpr QLatin1StringView RequestsTopic{"requests"}; ///< failed requests, and what else may fail them
constexpr QLatin1StringView LinksTopic{
    "links"}; ///< what nodes log about each other, and the proxy about its connections
/// The topics that are no news beside a finding from outside.
QStringList topicsAccountedForBy(const Finding &seen);

/// Whether the errors of a watched log name no part, fail no request, and began long before this time.
bool isOlderMatter(Code code, const Evidence &evidence, qint64 than);

} // namespace rollcall
