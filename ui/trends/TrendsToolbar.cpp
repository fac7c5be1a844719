// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/TrendsToolbar.h"

#include "ui/Page.h"
#include "ui/models/Words.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/WrapLayout.h"

#include <QMenu>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

/// The spans with a segment of their own. One more segment shows any other length of the range.
constexpr int UsualSpans = 5;

TrendsToolbar::TrendsToolbar(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent)
    : QWidget(parent), m_model(model), m_clusters(clusters), m_theme(theme)
{
    const auto rowIn = [this](QWidget *owner) {
        auto *row = new WrapLayout(owner);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(m_theme.unit(1));
        return row;
    };
    m_views = new SegmentedSwitch(theme, tr("View"), {}, this);
    m_views->addSegment(tr("Overview"), u"trendsOverview"_s);
    m_views->addSegment(tr("Goroutines"), u"trendsGoroutines"_s);
    m_views->addSegment(tr("Users"), u"trendsUsers"_s);
    m_ranges = new QWidget(this);
    WrapLayout *first = rowIn(this);
    first->addWidget(m_views);
    first->addStretch();
    first->addWidget(m_ranges);
    WrapLayout *ranges = rowIn(m_ranges);
    addRanges(*ranges);

    QPushButton *all = Page::makeButton(this, tr("Show All"), u"trendsShowAll"_s, tr("Some lines are hidden"));
    ranges->addWidget(all);
    all->hide();
    connect(all, &QPushButton::clicked, &model, &TrendsModel::showAll);
    connect(&model, &TrendsModel::changed, all, [all, &model] { all->setVisible(!model.showsAll()); });
    m_threshold = Page::makeButton(this, tr("Th&reshold…"), u"trendsThreshold"_s, {});
    ranges->addWidget(m_threshold);
    connect(m_threshold, &QPushButton::clicked, this, &TrendsToolbar::thresholdWanted);
    const auto menuButton = [this, ranges](const QString &text, const QString &name, const QString &tip) {
        QPushButton *button = Page::makeButton(this, text, name, tip);
        button->setMenu(new QMenu(text, button)); // the title is used where this becomes a submenu
        ranges->addWidget(button);
        return button;
    };
    m_charts = menuButton(tr("&Charts"), u"trendsCharts"_s, tr("Which metrics are shown"));
    m_chartMenu = m_charts->menu();
    m_exportMenu = menuButton(tr("E&xport"), u"trendsExport"_s, tr("Save the visible charts"))->menu();
    const auto add = [this](Format format, const QString &text, const QString &name) {
        QAction *action = m_exportMenu->addAction(text);
        action->setObjectName(name);
        connect(action, &QAction::triggered, this, [this, format] { Q_EMIT exportWanted(format); });
    };
    add(Format::Png, tr("As &PNG…"), u"trendsPng"_s);
    add(Format::Svg, tr("As &SVG…"), u"trendsSvg"_s);
    add(Format::Csv, tr("As &CSV…"), u"trendsCsv"_s);
}

void TrendsToolbar::addRanges(WrapLayout &line)
{
    m_spans = new SegmentedSwitch(m_theme, tr("Time range"), {}, m_ranges);
    QPushButton *more = Page::makeButton(this, tr("More"), u"trendsMoreSpans"_s, tr("Longer time ranges"));
    more->setMenu(new QMenu(more));
    for (const qint64 span : TrendsModel::spans()) {
        const QString text = TrendsModel::spanText(span);
        const auto choose = [this, span] { m_model.setSpan(span); };
        if (m_spans->count() == UsualSpans) {
            more->menu()->addAction(text, this, choose);
            continue;
        }
        QAbstractButton *button = m_spans->addSegment(text, u"trendSpan%1"_s.arg(m_spans->count()));
        button->setAccessibleName(tr("Last %1").arg(text));
        connect(button, &QAbstractButton::clicked, this, choose);
    }
    m_spans->addSegment({}, u"trendSpanOther"_s);
    m_back = Page::makeButton(this, tr("&Zoom back"), u"trendsZoomBack"_s,
                              tr("Back to the previous range (Backspace, double-click)"));
    connect(m_back, &QPushButton::clicked, &m_model, &TrendsModel::zoomBack);
    m_now = m_clusters.isRecorded()
                ? Page::makeButton(this, tr("Follow the &moment"), u"trendsNow"_s,
                                   tr("Move to the chosen moment of the recording and stay there"))
                : Page::makeButton(this, tr("Follow &now"), u"trendsNow"_s, tr("Move to now and stay there"));
    connect(m_now, &QPushButton::clicked, this, [this] {
        // Uses the length of the current range, or the last selected time span.
        m_model.setSpan(m_model.span() != 0 ? m_model.span() : m_model.range().span());
    });
    line.addWidget(m_back);
    line.addWidget(m_now);
    line.addWidget(m_spans);
    line.addWidget(more);
}

void TrendsToolbar::fillChartMenu()
{
    m_chartMenu->clear();
    for (const TrendChart &chart : m_model.charts()) {
        QAction *action = m_chartMenu->addAction(QString(chart.title).replace(u'&', u"&&"_s));
        action->setCheckable(true);
        action->setChecked(chart.isShown);
        const QString id = chart.id;
        // Queued, because the triggered function rebuilds the menu, and this action with it.
        connect(
            action, &QAction::triggered, this, [this, id](bool isShown) { m_model.setChartShown(id, isShown); },
            Qt::QueuedConnection);
    }
}

void TrendsToolbar::offerThreshold(bool isOffered)
{
    m_threshold->setVisible(isOffered);
}

void TrendsToolbar::showRange()
{
    const TrendRange &range = m_model.range();
    const bool hasData = m_model.stage() == TrendsModel::Stage::Data;
    m_ranges->setVisible(hasData);
    m_charts->setVisible(m_views->currentIndex() != Goroutines);
    const std::vector<qint64> &spans = TrendsModel::spans();
    const auto known = std::ranges::find(spans, range.span());
    const int segment = std::min(UsualSpans, static_cast<int>(known - spans.begin()));
    m_spans->segment(UsualSpans)
        ->setText(known == spans.end() ? words::age(Milliseconds(range.span())) : TrendsModel::spanText(*known));
    m_spans->segment(UsualSpans)->setVisible(segment == UsualSpans);
    m_spans->setCurrentIndex(segment);
    m_back->setVisible(m_model.canZoomBack());
    m_now->setVisible(!m_model.followsNow());
}

} // namespace rollcall
