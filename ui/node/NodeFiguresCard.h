// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/node/NodeFigures.h"
#include "ui/widgets/Card.h"

namespace rollcall {

class WrapLayout;

/// A target's latest measurements in a row, each above the range of its peers.
class NodeFiguresCard final : public Card
{
public:
    explicit NodeFiguresCard(const Theme &theme, QWidget *parent = nullptr);

    /// Hides the card if there is nothing to show.
    void setContent(const QString &verdict, std::vector<NodeFigure> figures);

private:
    struct Labels
    {
        Label *name;
        Label *value;
        Label *peers;
    };

    Labels addLabels();

    const Theme &m_theme;
    Label *m_verdict;
    WrapLayout *m_row;
    std::vector<Labels> m_labels;
    std::vector<NodeFigure> m_figures;
};

} // namespace rollcall
