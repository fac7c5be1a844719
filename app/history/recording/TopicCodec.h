// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"

namespace rollcall {

/// A fact of one of the watch's readers, as a recording has it.
struct StoredTopic
{
    QString name;
    QJsonObject values; ///< empty: the fact is withdrawn

    /// Absent for other facts.
    static std::optional<StoredTopic> of(const Fact &fact);
    /// Absent if the name is unknown.
    std::optional<Fact> fact() const;
    /// Older recordings may have the counted errors of a log apart from the rest of its survey.
    bool hasOnlyLogErrors() const { return name == u"errors"; }
};

} // namespace rollcall
