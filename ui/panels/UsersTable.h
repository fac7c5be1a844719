// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/UsersModel.h"
#include "ui/widgets/TextTableView.h"

namespace rollcall {

/// The view of the activities. A single click activates a row, like Enter.
TextTableView *makeUsersTable(UsersModel &model, const Theme &theme, QWidget *parent);
/// Gives words the room of the figures that they replace. Call when the rows or the width have changed.
void fitUsersTable(TextTableView &table, const UsersModel &model, const Theme &theme, int shownRows);
/// The height in which that many rows read well.
int usersTableHeight(const Theme &theme, int rows);

} // namespace rollcall
