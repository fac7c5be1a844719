// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

#include <QColor>
#include <QPalette>

namespace rollcall {

/// What the colour of a text, chip, card or mark means. Accent also stands for notes and planned work, and Over for
/// incidents that have ended.
enum class Tone { Neutral, Over, Accent, Ok, Unknown, Warning, Critical };

Tone toneOf(State state);
Tone toneOf(Severity severity);

/// The colours of one theme, named by purpose. State colours are only used for states. They also differ in lightness,
/// so that they can be told apart without perceiving hue.
struct Colours
{
    enum class Kind { Light, Dark, HighContrast };
    Kind kind = Kind::Light;

    QColor window; ///< also the background of code
    QColor card;
    QColor raised;
    QColor line;    ///< thin lines between surfaces
    QColor control; ///< stronger lines: links between tiles, scroll bars, empty marks
    QColor text;
    QColor secondary;  ///< captions and other muted text
    QColor accent;     ///< buttons and links
    QColor accentText; ///< text on the accent colour
    QColor accentSoft; ///< background of a selected row
    QColor production; ///< marks a production cluster
    QColor productionText;

    QColor rail;
    QColor railSelected;
    QColor railText;
    QColor railMuted;

    QColor ok;
    QColor unknown;
    QColor warning; ///< for text
    QColor critical;
    QColor info;        ///< for planned work, and findings that do not affect the state
    QColor warningSoft; ///< background of a tile
    QColor criticalSoft;
    QColor okShape; ///< for marks, outlines and bands; too light for text
    QColor warningShape;
    QColor criticalShape;

    /// For text; muted if the tone is neutral.
    const QColor &ink(Tone tone) const;
    /// For marks, outlines and bands.
    const QColor &shape(Tone tone) const;
    /// A background on which ink() can be read.
    const QColor &tint(Tone tone) const;
    /// For text, like severity(). Marks take shape().
    const QColor &state(State state) const;
    const QColor &severity(Severity severity) const;
    /// The background of a tile in that state.
    const QColor &surface(State state) const;
    /// The colour of a chart line by its index; each has its own. The first LineColours can be told apart with
    /// red-green colour blindness.
    QColor chartLine(int index) const;
    QPalette palette() const;

    static constexpr int LineColours = 8;
    static Colours make(Kind kind);
    bool operator==(const Colours &) const = default;
};

/// The WCAG contrast ratio of two opaque colours: 1 to 21.
double contrast(const QColor &first, const QColor &second);

} // namespace rollcall
