// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/Belief.h"
#include "ui/theme/Colours.h"

#include <QRectF>

class QPainter;

namespace rollcall {

/// The mark for a belief. Each has its own shape in addition to its colour, and is painted rather than written, so that
/// no font can lack it: tick for seen, triangle for suspected, cross on a filled cell for dead, framed bar for not
/// seen, arrow for left, hatching for unknown.
struct BeliefMark
{
    Belief belief = Belief::Unknown;
    bool isStale = false;    ///< shown in grey
    bool isStranger = false; ///< a member that is not in the cluster file, so "not seen" is the expected state
};

/// Fills the box and paints the mark in its centre.
void paintBelief(QPainter &painter, const QRectF &box, const BeliefMark &mark, const Colours &colours);
/// A cell in which API and gossip disagree, split along the diagonal: the API above, gossip below.
void paintBeliefs(QPainter &painter, const QRectF &box, const BeliefMark &api, const BeliefMark &gossip,
                  const Colours &colours);
/// The cell of a node and itself.
void paintSelf(QPainter &painter, const QRectF &box, const Colours &colours);
/// Marks the corner of a cell that the other source contradicts.
void paintDifference(QPainter &painter, const QRectF &box, const Colours &colours);

} // namespace rollcall
