// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/DumpSummary.h"
#include "ui/models/TextTable.h"

namespace rollcall {

/// Where the goroutines of one node are, the most telling group first.
class StackGroupsModel final : public TextTable
{
    Q_OBJECT
public:
    enum Column { Group, Function, Now, Peer, Growth };

    explicit StackGroupsModel(QObject *parent = nullptr);

    /// See StackReadings::summary().
    void setSummary(const DumpSummary &summary);
    struct Frame
    {
        QString function;
        QString source; ///< file and line; may be empty
    };
    /// Innermost first, safe to display; empty for the row of everything else.
    std::vector<Frame> stack(int row) const;

private:
    QJsonArray m_places;
};

} // namespace rollcall
