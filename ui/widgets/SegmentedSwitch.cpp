// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/SegmentedSwitch.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QRadioButton>

namespace rollcall {

namespace {

class SwitchSegment final : public QRadioButton
{
public:
    SwitchSegment(const Theme &theme, const QString &text, QWidget *parent) : QRadioButton(text, parent), m_theme(theme)
    {
        setAutoExclusive(false); // Qt's groups cannot be without a choice
    }

    QSize sizeHint() const override
    {
        const QFontMetrics bold(m_theme.font(Theme::Text::Body, true));
        return {bold.size(Qt::TextShowMnemonic, text()).width() + m_theme.unit(2.5), bold.height() + 10};
    }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool hitButton(const QPoint &point) const override { return rect().contains(point); }
    void focusInEvent(QFocusEvent *event) override
    {
        m_isClicked = event->reason() == Qt::MouseFocusReason;
        QRadioButton::focusInEvent(event);
    }
    void nextCheckState() override { setChecked(true); }
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = m_theme.colours();
        const bool isRinged = hasFocus() && !m_isClicked;
        const bool isOutlined = isChecked() && colours.kind == Colours::Kind::HighContrast;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(isChecked() ? QBrush(colours.card) : QBrush());
        painter.setPen(isRinged || isOutlined ? QPen(isRinged ? colours.accent : colours.text, 2) : QPen(Qt::NoPen));
        const int inset = isRinged || isOutlined ? 1 : 0;
        painter.drawRoundedRect(rect().adjusted(inset, inset, -inset, -inset), 4, 4);
        painter.setFont(m_theme.font(Theme::Text::Body, isChecked()));
        painter.setPen(isChecked() || underMouse() || !isEnabled() ? palette().color(QPalette::Text)
                                                                   : colours.secondary);
        painter.drawText(rect(), Qt::AlignCenter | Qt::TextHideMnemonic, text());
    }

private:
    const Theme &m_theme;
    bool m_isClicked = false;
};

bool canChooseSegment(const QAbstractButton *segment)
{
    const bool isHidden = segment->isHidden() && segment->testAttribute(Qt::WA_WState_ExplicitShowHide);
    return !isHidden && segment->isEnabled();
}

} // namespace

SegmentedSwitch::SegmentedSwitch(const Theme &theme, const QString &accessibleName, const QStringList &texts,
                                 QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    setAccessibleName(accessibleName);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(2, 2, 2, 2);
    row->setSpacing(0);
    for (const QString &text : texts)
        addSegment(text);
}

QAbstractButton *SegmentedSwitch::addSegment(const QString &text, const QString &name)
{
    const int index = count();
    auto *button = new SwitchSegment(m_theme, text, this);
    button->setObjectName(name);
    button->installEventFilter(this);
    m_segments << button;
    layout()->addWidget(button);
    connect(button, &QAbstractButton::toggled, this, [this, button, index](bool isOn) {
        if (isOn)
            setCurrentIndex(index);
        else if (index == m_current)
            button->setChecked(true);
    });
    connect(button, &QAbstractButton::clicked, this, [this, index] { Q_EMIT activated(index); });
    if (index == 0)
        setCurrentIndex(0);
    moveTabStop();
    return button;
}

void SegmentedSwitch::setCurrentIndex(int index)
{
    if (index == m_current || index < -1 || index >= count())
        return;
    const bool isFocused = std::ranges::any_of(m_segments, &QWidget::hasFocus);
    m_current = index;
    for (int i = 0; i < count(); ++i)
        segment(i)->setChecked(i == index);
    moveTabStop();
    if (isFocused)
        setFocus();
    Q_EMIT currentChanged(index);
}

void SegmentedSwitch::moveTabStop()
{
    QAbstractButton *stop = segment(m_current);
    for (QAbstractButton *button : std::as_const(m_segments)) {
        if ((!stop || !canChooseSegment(stop)) && canChooseSegment(button))
            stop = button;
    }
    setFocusProxy(stop);
    for (QAbstractButton *button : std::as_const(m_segments))
        button->setFocusPolicy(button == stop ? Qt::StrongFocus : Qt::ClickFocus);
}

bool SegmentedSwitch::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::EnabledChange || type == QEvent::HideToParent || type == QEvent::ShowToParent)
        moveTabStop();
    const int key = type == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    const bool isForward = key == Qt::Key_Right || key == Qt::Key_Down;
    if (!isForward && key != Qt::Key_Left && key != Qt::Key_Up)
        return false;
    const int from = static_cast<int>(m_segments.indexOf(watched));
    for (int step = 1; step < count(); ++step) {
        if (QAbstractButton *next = segment((from + (isForward ? step : count() - step)) % count());
            canChooseSegment(next)) {
            next->click();
            break;
        }
    }
    return true;
}

void SegmentedSwitch::paintEvent(QPaintEvent *)
{
    const Colours &colours = m_theme.colours();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours.line);
    painter.setBrush(colours.kind == Colours::Kind::HighContrast ? colours.window : colours.line);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), Theme::ControlRadius, Theme::ControlRadius);
}

} // namespace rollcall
