// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/RunMap.h"

#include "ui/models/guide/GuideWords.h"
#include "ui/tiles/BoardView.h"

#include <QBoxLayout>
#include <QProgressBar>

namespace rollcall {

using namespace Qt::StringLiterals;

RunMap::RunMap(const PageContext &context, Page &page)
    : QWidget(&page),
      m_model(context.clusters),
      m_bar(new QProgressBar(this)),
      m_view(new BoardView(m_model, context.theme, this))
{
    setObjectName(u"guideMap"_s);
    m_model.showOnly(page.cluster());
    m_view->setObjectName(u"guideTiles"_s);
    m_view->setHeightBudget(context.theme.unit(50));
    m_bar->setTextVisible(false);
    m_bar->setFixedHeight(context.theme.unit(0.75));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_bar);
    column->addWidget(m_view);
    const auto fit = [this] { m_view->setFixedHeight(m_view->contentHeight()); };
    connect(m_view, &BoardView::contentHeightChanged, this, fit, Qt::QueuedConnection);
    connect(m_view, &BoardView::tileOpened, &page, &Page::nodeWanted);
    fit();
}

RunMap::~RunMap()
{
    delete m_view; // before its model
}

void RunMap::setProgress(std::size_t step, std::size_t steps)
{
    m_bar->setAccessibleName(guide_words::position(step, steps));
    m_bar->setRange(0, int(steps));
    m_bar->setValue(int(step));
    m_model.tick();
}

} // namespace rollcall
