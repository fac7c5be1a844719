// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include <vector>

namespace rollcall {

/// One line of the side card. Its texts are plain, and safe to display.
struct CardLine
{
    enum class Kind {
        Title, ///< with `note` at the right
        Section,
        Text,
        Note,
        Check,  ///< with the mark of `tone`, and `note` below
        Key,    ///< the name of a setting
        Pair,   ///< a row of a table: `lead`, then `text`
        Event,  ///< `lead` is its time
        Moment, ///< an event with a mark, whose time leads to `link`
        Quote,  ///< from a log; `lead` says how often
        Bar,    ///< `lead` is its figure, `note` that of the peer
        Link,
        Remedy, ///< a link that belongs to the marked line above it
    };

    Kind kind = Kind::Text;
    QString text = {};
    QString lead = {};
    QString note = {};
    Tone tone = Tone::Neutral;
    double share = 0; ///< of a bar
    int node = -1;    ///< whose colour a bar has; -1: grey
    rollcall::Link link = {};
};
using CardLines = std::vector<CardLine>;

} // namespace rollcall
