// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/SummaryView.h"

#include "report/period/PeriodSummary.h"
#include "ui/charts/TimeChart.h"
#include "ui/models/incidents/LocalPeriodStyle.h"
#include "ui/widgets/BarStripView.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/WrapLayout.h"

#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

SummaryView::SummaryView(const Theme &theme, QWidget *parent)
    : ScrollArea(parent),
      m_theme(theme),
      m_figureRow(new WrapLayout),
      m_grid(new QGridLayout),
      m_caveats(new Label(theme, Label::Role::Muted))
{
    setObjectName(u"periodSummary"_s);
    setAccessibleName(tr("The summary of the period"));
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setMinimumHeight(theme.unit(16));
    m_figureRow->setContentsMargins(0, 0, 0, 0);
    m_grid->setColumnStretch(1, 1);
    m_grid->setHorizontalSpacing(theme.padding());
    m_grid->setVerticalSpacing(theme.unit(1.25));
    m_caveats->setTextInteractionFlags(Qt::TextSelectableByMouse);
    body()->setSpacing(theme.padding());
    body()->addLayout(m_figureRow);
    body()->addLayout(m_grid);
    body()->addWidget(m_caveats);
    body()->addStretch(1);
}

void SummaryView::setPeriod(const PeriodInput &period)
{
    const PeriodSummary summary(period, localPeriodStyle());
    m_title = summary.title;
    showFigures(summary);
    showStrips(summary);
    showLoad(summary);
    QStringList lines = summary.maintenance;
    for (const AccountRow &row : period.rows) {
        for (const QString &note : row.notes)
            lines += row.title + u" · "_s + note;
    }
    m_caveats->setTextOrHide((lines + summary.caveats).join(u'\n'));
}

void SummaryView::showFigures(const PeriodSummary &summary)
{
    while (m_figures.size() < summary.figures.size()) {
        auto *box = new QWidget;
        m_figureRow->addWidget(box);
        auto *column = new QVBoxLayout(box);
        column->setContentsMargins(0, 0, m_theme.unit(4), 0);
        column->setSpacing(2);
        m_figures.push_back({new Label(m_theme, Label::Role::Caption), new Label(m_theme, Label::Role::Heading)});
        for (Label *label : {m_figures.back().value, m_figures.back().name}) {
            label->setWordWrap(false);
            column->addWidget(label);
        }
    }
    for (std::size_t i = 0; i < m_figures.size(); ++i) {
        if (i < summary.figures.size()) {
            m_figures[i].name->setText(summary.figures[i].label);
            m_figures[i].value->setText(summary.figures[i].value.text);
        }
        m_figures[i].name->parentWidget()->setVisible(i < summary.figures.size());
    }
}

void SummaryView::showStrips(const PeriodSummary &summary)
{
    std::vector<BarStrip> strips = summary.availability.strips(localPeriodStyle());
    while (m_strips.size() < strips.size()) {
        const Label::Role role = m_strips.empty() ? Label::Role::Strong : Label::Role::Body;
        const Row row{new Label(m_theme, role), new Label(m_theme, role), new BarStripView(m_theme, widget())};
        row.name->setWordWrap(false);
        row.value->setWordWrap(false);
        m_grid->addWidget(row.name, int(m_strips.size()), 0);
        m_grid->addWidget(row.bars, int(m_strips.size()), 1);
        m_grid->addWidget(row.value, int(m_strips.size()), 2, Qt::AlignRight);
        m_strips.push_back(row);
    }
    strips.resize(m_strips.size());
    for (std::size_t i = 0; i < strips.size(); ++i) {
        m_strips[i].name->setTextOrHide(strips[i].name);
        m_strips[i].value->setTextOrHide(strips[i].figure);
        m_strips[i].bars->setStrip(strips[i]);
        m_strips[i].bars->setVisible(!strips[i].bars.empty());
    }
}

void SummaryView::showLoad(const PeriodSummary &summary)
{
    const LineChart::Line &load = summary.load.lines.front();
    const bool hasLine = load.points.size() > 1;
    if (!m_chart && !hasLine)
        return;
    if (!m_chart) {
        m_chart = new TimeChart(m_theme, widget());
        m_chart->setEmbedded();
        m_chart->setAttribute(Qt::WA_TransparentForMouseEvents);
        body()->insertWidget(2, m_chart);
    }
    m_chart->setFixedHeight(m_theme.unit(26));
    m_chart->setVisible(hasLine);
    if (!hasLine)
        return;
    ChartContent content;
    content.title = summary.load.title;
    content.unit = TrendUnit::Rate;
    content.from = summary.load.from;
    content.to = summary.load.to;
    content.longestName = load.name;
    content.lines.push_back({load.name, m_theme.colours().chartLine(0), false, {}});
    for (const LineChart::Point &point : load.points)
        content.lines.back().points.push_back({point.at, point.value, point.value, point.value, 1, point.isAfterGap});
    m_chart->setAccessibleName(content.title);
    m_chart->setContent(content);
}

} // namespace rollcall
