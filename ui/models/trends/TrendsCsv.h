// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

class TrendsModel;

/// The visible nodes and charts within the range, as CSV with a header.
QString trendsCsv(const TrendsModel &model);

} // namespace rollcall
