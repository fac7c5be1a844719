// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideStepList.h"

#include "ui/models/GuideWords.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/Speech.h"

#include <QPainter>

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The same shape in one colour: its own would vanish in the background of the chosen line.
QPixmap painted(QPixmap shape, const QColor &colour)
{
    QPainter painter(&shape);
    painter.setCompositionMode(QPainter::CompositionMode_SourceIn);
    painter.fillRect(shape.rect(), colour);
    return shape;
}

} // namespace

GuideStepList::GuideStepList(const Theme &theme, QWidget *parent) : QListWidget(parent), m_theme(theme)
{
    setObjectName(u"guideSteps"_s);
    setAccessibleName(tr("Steps"));
    setWordWrap(true);
    setResizeMode(QListView::Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setSpacing(1);
    connect(this, &QListWidget::currentRowChanged, this, [this] {
        if (!m_isFilling)
            Q_EMIT stepChosen();
    });
    connect(&theme, &Theme::changed, this, &GuideStepList::restyle);
    restyle();
}

std::size_t GuideStepList::step() const
{
    return static_cast<std::size_t>(std::max(0, currentRow()));
}

void GuideStepList::setState(const RolloutState &state)
{
    const bool isOther = state.plan != m_state.plan;
    const bool hasMoved = isOther || state.step != m_state.step;
    m_state = state;
    m_isFilling = true;
    if (isOther) {
        clear();
        for (std::size_t i = 0; i < state.plan->steps.size(); ++i)
            addItem(QString::number(i + 1) + u". "_s + guide_words::text(state.plan->steps[i].title));
    }
    fill();
    if (hasMoved) {
        setCurrentRow(static_cast<int>(std::min(state.step, state.plan->steps.size() - 1)));
        scrollToItem(currentItem(), QAbstractItemView::PositionAtCenter);
    }
    m_isFilling = false;
}

void GuideStepList::fill()
{
    const int size = fontMetrics().height();
    for (int i = 0; i < count(); ++i) {
        const auto index = static_cast<std::size_t>(i);
        const ProcedureStep &step = m_state.plan->steps[index];
        const bool isDone = m_state.times[index].doneAt.isValid();
        const bool isCurrent = m_state.current() == &step;
        const bool isOverridden = std::any_of(m_state.overrides.begin(), m_state.overrides.end(),
                                              [&step](const GateOverride &each) { return each.step == step.id; });
        const GuideMark mark = isOverridden ? GuideMark::Warning
                               : isDone     ? GuideMark::Good
                               : isCurrent  ? GuideMark::Waiting
                                            : GuideMark::None;
        QPixmap icon = guideMarkPixmap(mark, m_theme.colours(), size, devicePixelRatioF());
        if (icon.isNull()) {
            // Keeps the texts aligned.
            icon = QPixmap(QSize(size, size) * devicePixelRatioF());
            icon.setDevicePixelRatio(devicePixelRatioF());
            icon.fill(Qt::transparent);
        }
        QIcon icons(icon);
        icons.addPixmap(painted(icon, palette().color(QPalette::HighlightedText)), QIcon::Selected);
        QListWidgetItem *line = item(i);
        line->setIcon(icons);
        line->setFont(m_theme.font(Theme::Text::Body, isCurrent));
        const QString standing = isDone && isOverridden ? tr("Done, with an overridden condition")
                                 : isDone               ? tr("Done")
                                 : isCurrent            ? tr("Current step")
                                                        : tr("To come");
        line->setToolTip(standing);
        line->setData(Qt::AccessibleTextRole, QString(standing + u": "_s + line->text()));
    }
}

void GuideStepList::restyle()
{
    const int size = fontMetrics().height();
    setIconSize({size, size});
    if (m_state.plan)
        fill();
}

/// QListView would pull a screen reader here with each step, wherever the focus is.
void GuideStepList::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

} // namespace rollcall
