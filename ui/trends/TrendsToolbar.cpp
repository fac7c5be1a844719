// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/TrendsToolbar.h"

#include "ui/Page.h"
#include "ui/widgets/WrapLayout.h"
#include "ui/widgets/WrappedLabel.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

namespace rollcall {

using namespace Qt::StringLiterals;

TrendsToolbar::TrendsToolbar(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent)
    : QWidget(parent), m_model(model), m_clusters(clusters), m_theme(theme)
{
    makeRanges();
    auto *line = new WrapLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.unit(1));
    m_when = new WrappedLabel(1, this);
    m_when->setObjectName(u"trendsWhen"_s);
    m_when->setMinimumWidth(m_theme.unit(10));
    line->addWidget(m_when);

    m_thresholdBox = new QWidget(this);
    auto *box = new QHBoxLayout(m_thresholdBox);
    box->setContentsMargins(0, 0, 0, 0);
    box->setSpacing(m_theme.unit(0.5));
    m_threshold = new QSpinBox(m_thresholdBox);
    m_threshold->setObjectName(u"trendsThreshold"_s);
    m_threshold->setRange(0, 10'000'000);
    m_threshold->setSingleStep(50);
    m_threshold->setGroupSeparatorShown(true);
    m_threshold->setSpecialValueText(tr("none"));
    m_threshold->setKeyboardTracking(false);
    m_threshold->setAccessibleName(tr("Threshold of goroutines"));
    auto *label = new QLabel(tr("Th&reshold"), m_thresholdBox);
    label->setBuddy(m_threshold);
    auto *set = Page::makeButton(this, tr("Set"), u"trendsSetThreshold"_s, {});
    connect(set, &QPushButton::clicked, this, [this] { Q_EMIT thresholdWanted(m_threshold->value()); });
    connect(m_threshold, &QSpinBox::editingFinished, this, [this] {
        // Only Enter applies the value, not leaving the field.
        if (m_threshold->hasFocus())
            Q_EMIT thresholdWanted(m_threshold->value());
    });
    box->addWidget(label);
    box->addWidget(m_threshold);
    box->addWidget(set);
    line->addWidget(m_thresholdBox);

    const auto menuButton = [this, line](const QString &text, const QString &name, const QString &tip) {
        QPushButton *button = Page::makeButton(this, text, name, tip);
        button->setMenu(new QMenu(text, button)); // the title is used where this becomes a submenu
        line->addWidget(button);
        return button->menu();
    };
    m_chartMenu = menuButton(tr("&Charts"), u"trendsCharts"_s, tr("Which metrics are shown"));
    m_exportMenu = menuButton(tr("E&xport"), u"trendsExport"_s, tr("Save the visible charts"));
    const auto add = [this](Format format, const QString &text, const QString &name) {
        QAction *action = m_exportMenu->addAction(text);
        action->setObjectName(name);
        connect(action, &QAction::triggered, this, [this, format] { Q_EMIT exportWanted(format); });
    };
    add(Format::Png, tr("As &PNG…"), u"trendsPng"_s);
    add(Format::Svg, tr("As &SVG…"), u"trendsSvg"_s);
    add(Format::Csv, tr("As &CSV…"), u"trendsCsv"_s);
}

void TrendsToolbar::makeRanges()
{
    m_ranges = new QWidget(this);
    auto *line = new WrapLayout(m_ranges);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.unit(1));
    auto *spans = new QWidget(m_ranges);
    auto *box = new QHBoxLayout(spans);
    box->setContentsMargins(0, 0, 0, 0);
    box->setSpacing(0);
    m_spans = new QButtonGroup(this);
    for (std::size_t i = 0; i < TrendsModel::spans().size(); ++i) {
        auto *button = new QToolButton(spans);
        button->setText(TrendsModel::spanText(TrendsModel::spans()[i]));
        button->setObjectName(u"trendSpan%1"_s.arg(i));
        button->setAccessibleName(tr("Last %1").arg(button->text()));
        button->setToolTip(button->accessibleName());
        button->setCheckable(true);
        button->setFocusPolicy(Qt::StrongFocus);
        m_spans->addButton(button, static_cast<int>(i));
        box->addWidget(button);
    }
    connect(m_spans, &QButtonGroup::idClicked, this,
            [this](int id) { m_model.setSpan(TrendsModel::spans()[static_cast<std::size_t>(id)]); });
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
    line->addWidget(spans);
    line->addWidget(m_back);
    line->addWidget(m_now);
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

void TrendsToolbar::showRange()
{
    const TrendRange &range = m_model.range();
    for (QAbstractButton *button : m_spans->buttons()) {
        // An exclusive group always keeps one button checked, but after a zoom none applies.
        m_spans->setExclusive(false);
        button->setChecked(m_model.span() == TrendsModel::spans()[static_cast<std::size_t>(m_spans->id(button))]);
    }
    m_spans->setExclusive(m_model.span() != 0);
    m_back->setEnabled(m_model.canZoomBack());
    m_now->setEnabled(!m_model.followsNow());
    const bool isToNow = m_model.followsNow() && !m_clusters.isRecorded();
    m_when->setSentence(
        range.span() > 0
            ? tr("%1 to %2").arg(trends::momentText(range.from), isToNow ? tr("now") : trends::momentText(range.to))
            : QString());
}

void TrendsToolbar::showThreshold(bool hasThreshold)
{
    m_thresholdBox->setVisible(hasThreshold);
    m_thresholdBox->setEnabled(!m_clusters.isRecorded());
    for (QWidget *field : m_thresholdBox->findChildren<QWidget *>())
        field->setToolTip(m_clusters.isRecorded()
                              ? tr("This is a recording: its threshold cannot be changed.")
                              : tr("A node with more goroutines than this is reported. Press Enter to set it."));
    if (!m_threshold->hasFocus())
        resetThreshold();
}

void TrendsToolbar::resetThreshold()
{
    m_threshold->setValue(m_model.threshold().value_or(0));
}

void TrendsToolbar::editThreshold()
{
    m_threshold->setFocus(Qt::ShortcutFocusReason);
    m_threshold->selectAll();
}

void TrendsToolbar::restyle(const QPalette &faint)
{
    m_when->setPalette(faint);
}

} // namespace rollcall
