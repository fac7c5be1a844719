// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/FileSettings.h"
#include "health/model/Observation.h"
#include <map>

namespace rollcall {

/// What a node had when it was last read. The next reading is compared with it, also in a later watch.
struct LastReading
{
    template <class Value>
    struct Of
    {
        Value value = {};
        qint64 at = 0; ///< UTC, milliseconds since 1970; 0: never read
        bool isOfEarlierWatch = false;

        /// For HistoryEvent::notBefore, where a running watch would have seen a change soon enough.
        qint64 gapBegan() const { return isOfEarlierWatch ? at : 0; }
    };

    Of<QString> address; ///< see lastingAddressOf()
    Of<QString> version;
    Of<QMap<QString, QString>> plugins; ///< their versions
    Of<ConfigFact> settings;
    Of<FileSettings> file;
};

/// By the name of the node's series.
using LastReadings = std::map<QString, LastReading>;

} // namespace rollcall
