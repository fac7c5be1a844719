// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeFiguresCard.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/WrapLayout.h"
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

NodeFiguresCard::NodeFiguresCard(const Theme &theme, QWidget *parent)
    : Card(theme, {}, parent),
      m_theme(theme),
      m_verdict(new Label(theme, Label::Role::Title)),
      m_row(new WrapLayout(new QWidget(this)))
{
    setObjectName(u"nodeFigures"_s);
    m_verdict->setObjectName(u"nodeVerdict"_s);
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->setSpacing(theme.unit());
    body()->addWidget(m_verdict);
    body()->addWidget(m_row->parentWidget());
}

NodeFiguresCard::Labels NodeFiguresCard::addLabels()
{
    auto *column = new QVBoxLayout(new QWidget(m_row->parentWidget()));
    column->setContentsMargins(0, 0, m_theme.unit(2), 0);
    column->setSpacing(2);
    const auto add = [this, column](Label::Role role) {
        auto *label = new Label(m_theme, role);
        label->setWordWrap(false);
        column->addWidget(label);
        return label;
    };
    m_row->addWidget(column->parentWidget());
    return {add(Label::Role::Caption), add(Label::Role::Heading), add(Label::Role::Caption)};
}

void NodeFiguresCard::setContent(const QString &verdict, std::vector<NodeFigure> figures)
{
    m_verdict->setTextOrHide(verdict);
    m_row->parentWidget()->setVisible(!figures.empty());
    setVisible(!verdict.isEmpty() || !figures.empty());
    if (figures == m_figures)
        return;
    m_figures = std::move(figures);
    while (m_labels.size() < m_figures.size())
        m_labels.push_back(addLabels());
    const bool hasPeers = std::ranges::any_of(m_figures, [](const NodeFigure &each) { return !each.peers.isEmpty(); });
    for (std::size_t i = 0; i < m_labels.size(); ++i) {
        const auto &[name, value, peers] = m_labels[i];
        name->parentWidget()->setVisible(i < m_figures.size());
        if (i >= m_figures.size())
            continue;
        const NodeFigure &figure = m_figures[i];
        name->setText(figure.name);
        value->setText(figure.value);
        value->setTone(figure.severity ? std::optional(toneOf(*figure.severity)) : std::nullopt);
        peers->setText(figure.peers);
        peers->setVisible(hasPeers);
        // Never shrinks, so that its neighbours stay in place as the figures change.
        peers->setMinimumWidth(std::max(peers->minimumWidth(), peers->sizeHint().width()));
    }
}

} // namespace rollcall
