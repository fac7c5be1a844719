// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/board/BoardModel.h"

class QProgressBar;

namespace rollcall {

class BoardView;

/// The board's map of one cluster, below a bar that shows how far its run has come.
class RunMap final : public QWidget
{
public:
    /// A tile leads to its node through `page`, which becomes the parent.
    RunMap(const PageContext &context, Page &page);
    ~RunMap() override;

    /// Call every second.
    void setProgress(std::size_t step, std::size_t steps);

private:
    BoardModel m_model;
    QProgressBar *m_bar;
    BoardView *m_view;
};

} // namespace rollcall
