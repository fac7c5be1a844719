// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QString>

namespace rollcall {

class BoardModel;

/// The headings of a board whose tiles stand in groups.
struct BoardCaptions
{
    QString title; ///< of the first group
    QString rest;  ///< of the nodes that follow the sick tiles; empty if either are missing

    static BoardCaptions of(const BoardModel &model);
    bool operator==(const BoardCaptions &) const = default;

    Q_DECLARE_TR_FUNCTIONS(BoardCaptions)
};

} // namespace rollcall
