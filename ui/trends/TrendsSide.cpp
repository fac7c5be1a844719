// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/TrendsSide.h"

#include "ui/models/Words.h"
#include "ui/parts/Label.h"
#include "ui/trends/LegendList.h"
#include "ui/widgets/ParagraphDelegate.h"

#include <QListWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

TrendsSide::TrendsSide(TrendsModel &model, Theme &theme, QWidget *parent)
    : Card(theme, tr("Nodes"), parent), m_model(model), m_theme(theme)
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
    body()->addWidget(m_events, 1);
}

void TrendsSide::showEvents()
{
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
