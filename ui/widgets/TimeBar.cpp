// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/TimeBar.h"

#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TimeSlider.h"
#include "ui/widgets/WrappedLabel.h"

#include <QAction>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

enum class Sign { Back, Play, Pause, On, Dot };

/// Painted like the state symbols: sharp at every size, and in the text colour.
QIcon iconOf(Sign sign, const QColor &colour, int size, double ratio)
{
    QPixmap pixmap(QSize(size, size) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    const double u = size / 16.0;
    switch (sign) {
    case Sign::Dot:
        painter.drawEllipse(QPointF(6 * u, 8 * u), 5 * u, 5 * u);
        break;
    case Sign::Play:
        painter.drawPolygon(QPolygonF{{4 * u, 2 * u}, {14 * u, 8 * u}, {4 * u, 14 * u}});
        break;
    case Sign::Pause:
        painter.drawRect(QRectF(3 * u, 2 * u, 4 * u, 12 * u));
        painter.drawRect(QRectF(9 * u, 2 * u, 4 * u, 12 * u));
        break;
    case Sign::On:
        painter.drawPolygon(QPolygonF{{2 * u, 3 * u}, {10 * u, 8 * u}, {2 * u, 13 * u}});
        painter.drawRect(QRectF(11 * u, 3 * u, 2.5 * u, 10 * u));
        break;
    case Sign::Back:
        painter.drawPolygon(QPolygonF{{14 * u, 3 * u}, {6 * u, 8 * u}, {14 * u, 13 * u}});
        painter.drawRect(QRectF(2.5 * u, 3 * u, 2.5 * u, 10 * u));
        break;
    }
    return QIcon(pixmap);
}

} // namespace

TimeBar::TimeBar(Timeline &timeline, const Theme &theme, QWidget *parent)
    : QWidget(parent), m_timeline(timeline), m_theme(theme)
{
    setObjectName(u"timeBar"_s);
    // A live cluster gets a single row, whose slider keeps its size while it is dragged.
    const bool isLive = timeline.endsLive();
    auto *layout = new QBoxLayout(isLive ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom, this);
    layout->setContentsMargins(0, 1, 0, theme.unit(isLive ? 0 : 1));
    layout->setSpacing(theme.unit(0.5));
    m_caption = new QLabel(this);
    m_caption->setObjectName(u"stripCluster"_s);
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setIndent(theme.unit(2));
    layout->addWidget(m_caption);
    m_slider = new TimeSlider(theme, this);
    layout->addWidget(m_slider, 1);

    auto *row = new QHBoxLayout;
    row->setContentsMargins(theme.unit(isLive ? 0 : 2), 0, theme.unit(2), 0);
    row->setSpacing(theme.unit(isLive ? 0.25 : 1));
    makeActions();
    for (QAction *action : {m_previous, m_play, m_next})
        row->addWidget(addButton(action));
    m_speed = new QComboBox(this);
    m_speed->setObjectName(u"playSpeed"_s);
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->setToolTip(tr("Playback speed, in recorded seconds per second"));
    for (const int speed : {1, 10, 60, 600})
        m_speed->addItem(tr("%1 ×").arg(speed), speed);
    m_speed->setCurrentIndex(m_speed->findData(timeline.speed()));
    row->addWidget(m_speed);
    m_moment = new WrappedLabel(2, this);
    m_moment->setObjectName(u"shownMoment"_s);
    row->addWidget(m_moment, 1);
    m_progress = new QLabel(this);
    m_progress->setObjectName(u"readProgress"_s);
    m_progress->setTextFormat(Qt::PlainText);
    row->addWidget(m_progress);
    if (isLive) {
        m_speed->hide();
        m_moment->hide();
        m_live = new QPushButton(this);
        m_live->setObjectName(u"live"_s);
        m_live->setText(tr("Live"));
        m_live->setAccessibleName(tr("Live"));
        m_live->setToolTip(tr("Return to the present (End). Drag the strip to see the last 24 hours."));

        m_live->setFocusPolicy(Qt::StrongFocus);
        connect(m_live, &QPushButton::clicked, this, [this] {
            m_timeline.toEnd();
            refresh();
        });
        row->addSpacing(theme.unit());
        row->addWidget(m_live);
    }
    layout->addLayout(row);
    setFocusProxy(m_slider);

    connect(m_slider, &TimeSlider::momentWanted, &timeline, &Timeline::setMoment);
    connect(m_speed, &QComboBox::currentIndexChanged, this,
            [this] { m_timeline.setSpeed(m_speed->currentData().toInt()); });
    connect(&timeline, &Timeline::momentChanged, this, &TimeBar::refresh);
    connect(&timeline, &Timeline::shown, this, &TimeBar::refresh);
    connect(&timeline, &Timeline::readOn, this, &TimeBar::refresh);
    connect(&timeline, &Timeline::playingChanged, this, &TimeBar::restyle);
    connect(&theme, &Theme::changed, this, &TimeBar::restyle);
    restyle();
    refresh();
}

QAction *TimeBar::addAction(const QString &name, const QString &text, const QList<QKeySequence> &keys)
{
    auto *action = new QAction(text, this);
    action->setObjectName(name);
    action->setShortcuts(keys);
    m_actions << action;
    return action;
}

QToolButton *TimeBar::addButton(QAction *action)
{
    auto *button = new QToolButton(this);
    button->setObjectName(action->objectName() + u"Button");
    button->setDefaultAction(action);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    m_buttons << button;
    return button;
}

void TimeBar::makeActions()
{
    m_play = addAction(u"play"_s, tr("&Play"), {QKeySequence(Qt::CTRL | Qt::Key_Space)});
    m_previous = addAction(u"previousChange"_s, tr("P&revious Change"), {QKeySequence(Qt::Key_Comma)});
    m_next = addAction(u"nextChange"_s, tr("&Next Change"), {QKeySequence(Qt::Key_Period)});
    m_first = addAction(u"toBegin"_s, tr("To the &Start"), {});
    m_last = m_timeline.endsLive() ? addAction(u"toLive"_s, tr("Return to &Live"), {QKeySequence(Qt::Key_End)})
                                   : addAction(u"toEnd"_s, tr("To the &End"), {});
    connect(m_play, &QAction::triggered, this, [this] { m_timeline.setPlaying(!m_timeline.isPlaying()); });
    const auto step = [this](QAction *action, auto go) {
        connect(action, &QAction::triggered, this, [this, go] {
            m_timeline.setPlaying(false);
            go();
            speech::say(*this, words::fullMoment(m_timeline.moment()));
        });
    };
    step(m_previous, [this] { m_timeline.toPreviousChange(); });
    step(m_next, [this] { m_timeline.toNextChange(); });
    step(m_first, [this] { m_timeline.setMoment(m_timeline.outline().begin); });
    step(m_last, [this] { m_timeline.setMoment(m_timeline.end()); });
}

void TimeBar::setCaption(const QString &name)
{
    m_caption->setText(name);
    m_caption->setVisible(!name.isEmpty());
}

void TimeBar::refresh()
{
    m_slider->setOutline(m_timeline.outline());
    m_slider->setMoment(m_timeline.moment());
    if (m_live) {
        if (m_play->isEnabled() != m_timeline.canGoOn())
            showLive();
        m_play->setEnabled(m_timeline.canGoOn());
    }
    const bool isWhole = m_timeline.readTo() >= m_timeline.end();
    m_slider->setReadTo(m_timeline.readTo(), isWhole);
    m_moment->setSentence(words::fullMoment(m_timeline.moment()));
    for (QAction *action : {m_previous, m_first})
        action->setEnabled(m_timeline.canGoBack());
    for (QAction *action : {m_next, m_last})
        action->setEnabled(m_timeline.canGoOn());
    const RecordingOutline &outline = m_timeline.outline();
    const qint64 length = std::max<qint64>(1, outline.begin.msecsTo(m_timeline.end()));
    const int percent = static_cast<int>(outline.begin.msecsTo(m_timeline.readTo()) * 100 / length);
    const bool isWaiting = m_timeline.isPending() && m_timeline.moment() > m_timeline.readTo();
    m_progress->setVisible(!isWhole);
    m_progress->setText(isWaiting ? tr("Reading up to this moment: %1 %").arg(percent) : tr("Read: %1 %").arg(percent));
}

void TimeBar::showLive()
{
    const bool isPast = m_timeline.canGoOn();
    const Colours &colours = m_theme.colours();
    setButtonRole(m_live, isPast ? ButtonRole::Primary : ButtonRole::Plain);
    m_live->setIcon(iconOf(isPast ? Sign::On : Sign::Dot, isPast ? colours.accentText : colours.okShape,
                           m_theme.unit(2), devicePixelRatioF()));
}

void TimeBar::restyle()
{
    if (m_live)
        showLive();
    const bool isPlaying = m_timeline.isPlaying();
    m_play->setText(isPlaying ? tr("&Pause") : tr("&Play"));
    const QColor ink = m_theme.colours().secondary;
    const int size = m_theme.unit(1.75);
    const double ratio = devicePixelRatioF();
    const bool isMirrored = layoutDirection() == Qt::RightToLeft;
    m_play->setIcon(iconOf(isPlaying ? Sign::Pause : Sign::Play, ink, size, ratio));
    m_previous->setIcon(iconOf(isMirrored ? Sign::On : Sign::Back, ink, size, ratio));
    m_next->setIcon(iconOf(isMirrored ? Sign::Back : Sign::On, ink, size, ratio));
    for (QAction *action : {m_play, m_previous, m_next}) {
        const QString text = withoutMnemonic(action->text());
        action->setToolTip(tr("%1 (%2)").arg(text, action->shortcut().toString(QKeySequence::NativeText)));
    }
    for (QToolButton *button : std::as_const(m_buttons)) {
        button->setIconSize(QSize(size, size));
        button->setAccessibleName(withoutMnemonic(button->defaultAction()->text()));
    }
    m_moment->setFont(m_theme.font(Theme::Text::Title, true));
    m_moment->updateGeometry();
    QPalette faint = palette();
    faint.setColor(QPalette::WindowText, m_theme.colours().secondary);
    m_progress->setPalette(faint);
    m_progress->setFont(m_theme.font(Theme::Text::Caption));
    update();
}

void TimeBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colours().card);
    painter.fillRect(QRect(0, 0, width(), 1), m_theme.colours().line);
}

} // namespace rollcall
