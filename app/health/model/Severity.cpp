// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Severity.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QString stateName(State state)
{
    switch (state) {
    case State::Ok:
        return u"ok"_s;
    case State::Unknown:
        return u"unknown"_s;
    case State::Warning:
        return u"warning"_s;
    case State::Critical:
        return u"critical"_s;
    }
    return u"unknown"_s;
}

QString severityName(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return u"info"_s;
    case Severity::Unknown:
        return u"unknown"_s;
    case Severity::Warning:
        return u"warning"_s;
    case Severity::Critical:
        return u"critical"_s;
    }
    return u"unknown"_s;
}

std::optional<Severity> severityFromName(const QString &name)
{
    for (const Severity severity : {Severity::Info, Severity::Unknown, Severity::Warning, Severity::Critical}) {
        if (severityName(severity) == name)
            return severity;
    }
    return std::nullopt;
}

State stateOf(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return State::Ok;
    case Severity::Unknown:
        return State::Unknown;
    case Severity::Warning:
        return State::Warning;
    case Severity::Critical:
        return State::Critical;
    }
    return State::Unknown;
}

} // namespace rollcall
