// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>
#include <vector>

namespace rollcall {

class Staging;

/// Divides `total` bytes among files of these sizes: small files fit in whole, and what they leave is shared equally by
/// the others. A size of 0 is unknown, and counts as larger than any share.
std::vector<qint64> fairShares(const std::vector<qint64> &sizes, qint64 total);

/// Shortens the staged files until they have `most` bytes in all. Each node gets a fair share, and so does each of its
/// files. Files of lines keep their end; others are left out. The report, the cluster file and the recording stay.
void fitInto(Staging &staging, qint64 most);

} // namespace rollcall
