// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/KnownCauses.h"
#include "health/model/LogAxes.h"
#include "logs/LogLine.h"
#include "logs/TextMatcher.h"

namespace rollcall {

/// An entry along two axes: which feature failed, by its structure, and why, by closed lists.
struct LogFailure
{
    quint8 feature = 0; ///< of logFeatures()
    quint8 part = 0;    ///< the same, for the part that is to blame
    quint8 reason = 0;  ///< of logReasons()
    quint8 least = 0;   ///< so many such entries are a finding, however seldom they come; 0: no number is

    /// Which of phrases() were found in its message, in that or its error, and in what says where it happened.
    struct Found
    {
        TextMatcher::Found inMessage, inWords, inPlace;
        bool isOfLoading = false; ///< something could not be set up, which says nothing of the other side
    };

    /// They must be the first lists of the matcher, which others share so that a text is read only once.
    static std::vector<QByteArrayList> phrases();
    /// `cause`: the known cause that fits its words; may be null.
    static LogFailure of(const LogLine &line, const Found &found, const KnownCause *cause);

    const LogFeature &what() const { return logFeatures()[feature]; }
    const LogReason &why() const { return logReasons()[reason]; }
    bool isMistakeOfUser() const { return feature != 0 && why().least == 0; }
};

} // namespace rollcall
