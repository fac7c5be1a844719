// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/TrendsSide.h"

#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Label.h"
#include "ui/trends/LegendList.h"
#include "ui/widgets/ParagraphDelegate.h"

#include <QListWidget>
#include <QSpinBox>
#include <QToolButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

TrendsSide::TrendsSide(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent)
    : Card(theme, tr("Nodes"), parent), m_model(model), m_clusters(clusters), m_theme(theme)
{
    setObjectName(u"trendsSide"_s);
    setFlush();
    auto *head = new QWidget(this);
    auto *line = new QHBoxLayout(head);
    line->setContentsMargins(theme.unit(1.25), 0, theme.unit(0.5), 0);
    line->setSpacing(2);
    m_eventsTitle = new Label(theme, Label::Role::Title, {}, head);
    line->addWidget(m_eventsTitle, 1);
    const auto step = [this, line, head](Qt::ArrowType arrow, const QString &name, const QString &tip, int direction) {
        auto *button = new QToolButton(head);
        button->setArrowType(arrow);
        button->setAutoRaise(true);
        button->setObjectName(name);
        button->setAccessibleName(tip);
        button->setToolTip(tip);
        button->setFocusPolicy(Qt::StrongFocus);
        connect(button, &QToolButton::clicked, this, [this, direction] { jump(direction); });
        line->addWidget(button);
    };
    step(Qt::LeftArrow, u"trendsPrevious"_s, tr("Previous event ([ or P)"), -1);
    step(Qt::RightArrow, u"trendsNext"_s, tr("Next event (] or N)"), 1);
    m_events = new QListWidget(this);
    m_events->setObjectName(u"trendsEvents"_s);
    m_events->setAccessibleName(tr("Events in this range"));
    m_events->setFrameShape(QFrame::NoFrame);
    m_events->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_events->setMinimumHeight(theme.unit(6));
    new ParagraphDelegate(m_theme, *m_events); // owned by the list
    const auto show = [this](QListWidgetItem *item) {
        const auto row = static_cast<std::size_t>(m_events->row(item));
        if (row < m_model.events().size())
            m_model.setCrosshair(m_model.events()[row].at);
    };
    connect(m_events, &QListWidget::itemClicked, this, show);
    connect(m_events, &QListWidget::itemActivated, this, show);
    body()->addWidget(new LegendList(model, theme, this));
    body()->addWidget(head);
    m_when = new Label(theme, Label::Role::Caption, {}, this);
    m_when->setObjectName(u"trendsWhen"_s);
    m_when->setContentsMargins(theme.unit(1.25), 0, theme.unit(0.5), 0);
    body()->addWidget(m_when);
    body()->addWidget(m_events, 1);
    makeThreshold();
}

void TrendsSide::makeThreshold()
{
    m_thresholdBox = new QWidget(this);
    auto *box = new QGridLayout(m_thresholdBox);
    box->setContentsMargins(m_theme.unit(1.25), 0, m_theme.unit(1.25), m_theme.unit());
    box->setSpacing(m_theme.unit(0.5));
    m_threshold = new QSpinBox(m_thresholdBox);
    m_threshold->setObjectName(u"trendsThreshold"_s);
    m_threshold->setRange(0, 10'000'000);
    m_threshold->setSingleStep(50);
    m_threshold->setGroupSeparatorShown(true);
    m_threshold->setSpecialValueText(tr("none"));
    m_threshold->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_threshold->setKeyboardTracking(false);
    m_threshold->setAccessibleName(tr("Threshold of goroutines"));
    auto *label = new QLabel(tr("Th&reshold"), m_thresholdBox);
    label->setBuddy(m_threshold);
    auto *set = newButton(tr("Set"), u"trendsSetThreshold"_s);
    connect(set, &QPushButton::clicked, this, [this] { Q_EMIT thresholdWanted(m_threshold->value()); });
    connect(m_threshold, &QSpinBox::editingFinished, this, [this] {
        // Only Enter applies the value, not leaving the field.
        if (m_threshold->hasFocus())
            Q_EMIT thresholdWanted(m_threshold->value());
    });
    box->addWidget(label, 0, 0, 1, 2);
    box->addWidget(m_threshold, 1, 0);
    box->addWidget(set, 1, 1);
    box->setColumnStretch(0, 1);
    body()->addWidget(m_thresholdBox);
}

void TrendsSide::showThreshold(bool hasThreshold)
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

void TrendsSide::resetThreshold()
{
    m_threshold->setValue(m_model.threshold().value_or(0));
}

void TrendsSide::editThreshold()
{
    m_threshold->setFocus(Qt::ShortcutFocusReason);
    m_threshold->selectAll();
}

void TrendsSide::showEvents()
{
    const TrendRange &range = m_model.range();
    const bool isToNow = m_model.followsNow() && !m_clusters.isRecorded();
    m_when->setText(
        range.span() > 0
            ? tr("%1 to %2").arg(trends::momentText(range.from), isToNow ? tr("now") : trends::momentText(range.to))
            : QString());
    const std::vector<HistoryEvent> &events = m_model.events();
    const QDate today = QDateTime::fromMSecsSinceEpoch(m_model.utcNow()).date();
    QStringList texts;
    for (const HistoryEvent &event : events)
        texts << words::moment(QDateTime::fromMSecsSinceEpoch(event.at), today) + u'\n' + trends::eventText(event);
    const QString none = m_model.isAwaited() ? QString() : tr("No events");
    m_eventsTitle->setText(texts.isEmpty() ? none : tr("%n event(s)", nullptr, int(texts.size())));
    bool isSame = texts.size() == m_events->count();
    for (int i = 0; isSame && i < m_events->count(); ++i)
        isSame = m_events->item(i)->text() == texts[i];
    if (isSame)
        return;
    m_events->clear();
    m_events->addItems(texts);
    for (int i = 0; i < m_events->count(); ++i)
        m_events->item(i)->setToolTip(
            u"<qt>" % words::fullMoment(QDateTime::fromMSecsSinceEpoch(events[static_cast<std::size_t>(i)].at)) %
            u"<br>" % trends::eventText(events[static_cast<std::size_t>(i)]).toHtmlEscaped() % u"</qt>");
}

void TrendsSide::jump(int direction)
{
    const std::optional<HistoryEvent> event = m_model.jump(direction);
    if (!event) {
        Q_EMIT announced(direction > 0 ? tr("No later event in this range") : tr("No earlier event in this range"));
        return;
    }
    const auto &all = m_model.events();
    const auto place = std::find(all.begin(), all.end(), *event) - all.begin();
    m_events->setCurrentRow(static_cast<int>(place));
    Q_EMIT announced(trends::momentText(event->at) + u": " + trends::eventText(*event));
}

void TrendsSide::restyle()
{
    m_events->setFont(m_theme.font(Theme::Text::Caption));
    setFixedWidth(m_theme.unit(26));
}

} // namespace rollcall
