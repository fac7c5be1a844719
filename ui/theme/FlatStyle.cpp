// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/FlatStyle.h"
#include "ui/theme/MixedColour.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ItemViews.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QStyleFactory>
#include <QStyleOption>
#include <tuple>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

FlatStyle::FlatStyle() : QProxyStyle(u"fusion"_s)
{
    qApp->installEventFilter(this);
}

/// Outside menus, access keys are underlined only while Alt is held.
bool FlatStyle::eventFilter(QObject *, QEvent *event)
{
    const QEvent::Type type = event->type();
    const bool isAlt = (type == QEvent::KeyPress || type == QEvent::KeyRelease) &&
                       static_cast<QKeyEvent *>(event)->key() == Qt::Key_Alt;
    if ((isAlt || type == QEvent::WindowDeactivate) && m_isAltDown != (type == QEvent::KeyPress)) {
        m_isAltDown = !m_isAltDown;
        for (QWidget *window : QApplication::topLevelWidgets())
            window->update();
    }
    return false;
}

namespace {

void paintBox(QPainter *painter, const QRect &rect, const QColor &fill, const QColor &outline, double width = 1,
              double radius = Theme::ControlRadius)
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setBrush(fill);
    painter->setPen(outline.isValid() ? QPen(outline, width) : QPen(Qt::NoPen));
    const double inset = width / 2;
    painter->drawRoundedRect(QRectF(rect).adjusted(inset, inset, -inset, -inset), radius - inset, radius - inset);
    painter->restore();
}

int cellMarginOf(const QWidget *widget)
{
    return widget ? widget->property(FlatStyle::CellMargin).toInt() : 0;
}

/// Qt itself leaves three pixels beside the text.
QStyleOptionViewItem insetCell(QStyleOptionViewItem cell, int margin)
{
    if (cell.rect.isValid())
        cell.rect.adjust(margin - 3, 0, 3 - margin, 0);
    return cell;
}

QFont mediumOf(QFont font)
{
    font.setWeight(std::max(font.weight(), QFont::Medium));
    return font;
}

QColor controlOutline(const QStyleOption &option, const Colours &colours)
{
    if (option.state & QStyle::State_HasFocus)
        return colours.accent;
    if (colours.kind == Colours::Kind::HighContrast ||
        option.state.testFlags(QStyle::State_Enabled | QStyle::State_MouseOver))
        return option.palette.color(QPalette::Mid);
    return mixed(colours.line, colours.control, 0.25);
}

void paintField(QPainter *painter, const QStyleOption &option, const Colours &colours)
{
    paintBox(painter, option.rect, option.palette.color(QPalette::Base), controlOutline(option, colours),
             (option.state & QStyle::State_HasFocus) ? 2 : 1);
}

void paintButton(QPainter *painter, const QStyleOption &option, ButtonRole role, const Colours &colours)
{
    const bool isEnabled = option.state & QStyle::State_Enabled;
    const bool isOver = isEnabled && (option.state & QStyle::State_MouseOver);
    const bool isOn = option.state & (QStyle::State_On | QStyle::State_Sunken);
    const bool hasFocus = option.state & QStyle::State_HasFocus;
    if (role == ButtonRole::Link) {
        if (hasFocus)
            paintBox(painter, option.rect, Qt::transparent, colours.accent, 1, 3);
    } else if (role == ButtonRole::Primary && isEnabled) {
        const QColor fill = isOn || isOver ? mixed(colours.accent, colours.text, isOn ? 0.3 : 0.15) : colours.accent;
        paintBox(painter, option.rect, fill, fill);
        if (hasFocus)
            paintBox(painter, option.rect.adjusted(2, 2, -2, -2), Qt::transparent, colours.accentText, 1, 4);
    } else {
        paintBox(painter, option.rect, isOn ? colours.accentSoft : colours.raised,
                 isOn && isEnabled ? colours.accent : controlOutline(option, colours), hasFocus ? 2 : 1);
    }
}

const QColor &buttonInk(ButtonRole role, const Colours &colours)
{
    if (role == ButtonRole::Primary)
        return colours.accentText;
    return role == ButtonRole::Destructive ? colours.critical : colours.accent;
}

/// A check box or radio button.
void paintIndicator(QPainter *painter, const QStyleOption &option, bool isRound, const Colours &colours)
{
    const bool isOn = option.state & (QStyle::State_On | QStyle::State_NoChange);
    const QColor &edge = !(option.state & QStyle::State_Enabled) ? colours.control
                         : isOn                                  ? colours.accent
                                                                 : colours.unknown;
    const double side = option.rect.width();
    paintBox(painter, option.rect, isOn ? edge : colours.card, edge, 1, isRound ? side / 2 : 4);
    if (!isOn)
        return;
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->translate(QRectF(option.rect).center());
    painter->scale(side / 16, side / 16);
    painter->setPen(QPen(colours.accentText, isRound ? 6 : 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (isRound)
        painter->drawPoint(0, 0);
    else if (option.state & QStyle::State_NoChange)
        painter->drawLine(-3, 0, 3, 0);
    else
        painter->drawPolyline(QPolygonF{{-3.5, 0.3}, {-1, 2.8}, {3.5, -2.6}});
    painter->restore();
}

} // namespace

void paintChevron(QPainter &painter, const QRectF &box, Qt::ArrowType direction, const QColor &colour)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(box.center());
    if (direction == Qt::LeftArrow || direction == Qt::RightArrow)
        painter.rotate(-90);
    if (direction == Qt::LeftArrow || direction == Qt::UpArrow)
        painter.rotate(180);
    painter.setPen(QPen(colour, 1.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolyline(QPolygonF{{-3, -1.5}, {0, 1.5}, {3, -1.5}});
    painter.restore();
}

void paintFocusRing(QPainter &painter, const QRect &rect, const QColor &colour)
{
    paintBox(&painter, rect, Qt::transparent, colour, 2);
}

void FlatStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    const auto chevron = [&](Qt::ArrowType direction) {
        paintChevron(*painter, option->rect, direction, option->palette.color(QPalette::ButtonText));
    };
    switch (element) {
    case PE_PanelButtonTool:
        if (!(option->state & State_AutoRaise) ||
            (option->state & (State_On | State_Sunken | State_MouseOver | State_HasFocus)))
            paintButton(painter, *option, ButtonRole::Plain, m_colours);
        return;
    case PE_PanelButtonCommand:
        return paintButton(painter, *option, buttonRoleOf(widget), m_colours);
    case PE_PanelLineEdit:
        // Not inside a spin box or similar, which draws the frame itself.
        if (const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option); !frame || frame->lineWidth > 0)
            paintField(painter, *option, m_colours);
        return;
    case PE_IndicatorCheckBox:
    case PE_IndicatorRadioButton:
        return paintIndicator(painter, *option, element == PE_IndicatorRadioButton, m_colours);
    case PE_IndicatorArrowUp:
        return chevron(Qt::UpArrow);
    case PE_IndicatorArrowDown:
        return chevron(Qt::DownArrow);
    case PE_IndicatorBranch:
        if (option->state & State_Children)
            chevron((option->state & State_Open) ? Qt::DownArrow : Qt::RightArrow);
        return;
    case PE_FrameFocusRect:
        // Buttons and styled cells show the focus themselves.
        if (const auto *button = qobject_cast<const QPushButton *>(widget);
            (!button || button->isFlat()) && cellMarginOf(widget) == 0)
            paintBox(painter, option->rect, Qt::transparent, m_colours.accent, 1.5, 4);
        return;
    case PE_PanelItemViewRow:
    case PE_PanelItemViewItem:
        if (const auto *cell = qstyleoption_cast<const QStyleOptionViewItem *>(option);
            cell && cellMarginOf(widget) > 0)
            return paintCell(*painter, *cell, m_colours,
                             cell->backgroundBrush.style() == Qt::NoBrush ? QColor() : cell->backgroundBrush.color());
        break;
    case PE_FrameGroupBox:
        return paintBox(painter, option->rect, m_colours.card, m_colours.line, 1, Theme::CardRadius);
    case PE_FrameTabWidget:
        return painter->fillRect(option->rect.left(), option->rect.top(), option->rect.width(), 1, m_colours.line);
    case PE_FrameTabBarBase:
        return;
    case PE_Frame:
        return paintBox(painter, option->rect, Qt::transparent,
                        (option->state & State_HasFocus) ? m_colours.accent : m_colours.line, 1, 3);
    default: // Fusion draws the rest. Qt may add elements.
        break;
    }
    QProxyStyle::drawPrimitive(element, option, painter, widget);
}

void FlatStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                            const QWidget *widget) const
{
    const QPalette &palette = option->palette;
    switch (element) {
    case CE_PushButton:
        if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option)) {
            QStyleOptionButton inked = *button;
            if (const ButtonRole role = buttonRoleOf(widget);
                role != ButtonRole::Plain && (option->state & State_Enabled))
                inked.palette.setColor(QPalette::ButtonText, buttonInk(role, m_colours));
            painter->save();
            painter->setFont(mediumOf(painter->font()));
            QProxyStyle::drawControl(element, &inked, painter, widget);
            return painter->restore();
        }
        break;
    case CE_ItemViewItem:
        if (const auto *cell = qstyleoption_cast<const QStyleOptionViewItem *>(option);
            cell && cellMarginOf(widget) > 0) {
            QStyleOptionViewItem inked = *cell;
            inked.palette.setColor(QPalette::HighlightedText, palette.color(QPalette::Text));
            return QProxyStyle::drawControl(element, &inked, painter, widget);
        }
        break;
    case CE_HeaderSection:
    case CE_HeaderEmptyArea:
        painter->fillRect(option->rect, m_colours.card);
        return painter->fillRect(option->rect.left(), option->rect.bottom(), option->rect.width(), 1, m_colours.line);
    case CE_HeaderLabel:
        if (const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option)) {
            // Aligns the heading with the text of the cells.
            QStyleOptionHeader moved = *header;
            const int inset = std::max(1, cellMarginOf(widget) - 2);
            moved.rect.adjust(inset, 0, -inset, 0);
            moved.palette.setColor(QPalette::ButtonText, m_colours.secondary);
            return QProxyStyle::drawControl(element, &moved, painter, widget);
        }
        break;
    case CE_ProgressBarGroove:
        return paintBox(painter, option->rect, m_colours.window, m_colours.line, 1, 4);
    case CE_ProgressBarContents:
        if (const auto *bar = qstyleoption_cast<const QStyleOptionProgressBar *>(option);
            bar && bar->maximum > bar->minimum) {
            QRect done = option->rect;
            done.setWidth(qRound(1.0 * done.width() * (bar->progress - bar->minimum) / (bar->maximum - bar->minimum)));
            if (done.isValid())
                paintBox(painter, done, m_colours.accent, m_colours.accent, 1, 4);
            return;
        }
        break;
    case CE_TabBarTabShape: {
        const bool isSelected = option->state & State_Selected;
        const QRect line(option->rect.left(), option->rect.bottom() - 2, option->rect.width(), 2);
        if (isSelected)
            painter->fillRect(line, palette.color(QPalette::Highlight));
        else if (option->state & State_MouseOver)
            painter->fillRect(line, palette.color(QPalette::Mid));
        if (option->state & State_HasFocus)
            paintBox(painter, option->rect.adjusted(1, 1, -1, -3), Qt::transparent, palette.color(QPalette::Highlight));
        return;
    }
    case CE_Splitter:
        return;
    default: // See above.
        break;
    }
    QProxyStyle::drawControl(element, option, painter, widget);
}

void FlatStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                                   const QWidget *widget) const
{
    if (control == CC_ComboBox) {
        const auto *combo = qstyleoption_cast<const QStyleOptionComboBox *>(option);
        if (combo != nullptr) {
            paintField(painter, *option, m_colours);
            QStyleOption arrow = *option;
            arrow.rect = subControlRect(CC_ComboBox, option, SC_ComboBoxArrow, widget).translated(-4, 0);
            drawPrimitive(PE_IndicatorArrowDown, &arrow, painter, widget);
            return;
        }
    }
    if (control == CC_SpinBox) {
        const auto *spin = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
        if (spin != nullptr && spin->frame) {
            paintSpinBox(*spin, painter, widget);
            return;
        }
    }
    if (control == CC_ScrollBar) {
        paintScrollBar(*option, painter, widget);
        return;
    }
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

void FlatStyle::paintSpinBox(const QStyleOptionSpinBox &option, QPainter *painter, const QWidget *widget) const
{
    paintField(painter, option, m_colours);
    if (option.buttonSymbols == QAbstractSpinBox::NoButtons)
        return;
    for (const auto &[part, step, element] :
         {std::tuple(SC_SpinBoxUp, QAbstractSpinBox::StepUpEnabled, PE_IndicatorArrowUp),
          std::tuple(SC_SpinBoxDown, QAbstractSpinBox::StepDownEnabled, PE_IndicatorArrowDown)}) {
        QStyleOption arrow = option;
        if (!option.stepEnabled.testFlag(step)) {
            arrow.state &= ~State_Enabled;
            arrow.palette.setCurrentColorGroup(QPalette::Disabled);
        }
        arrow.rect = subControlRect(CC_SpinBox, &option, part, widget).adjusted(2, 2, -4, -2);
        drawPrimitive(element, &arrow, painter, widget);
    }
}

void FlatStyle::paintScrollBar(const QStyleOptionComplex &option, QPainter *painter, const QWidget *widget) const
{
    if (!(option.state & State_Enabled))
        return;
    const bool isHeld =
        (option.state & (State_MouseOver | State_Sunken)) && option.activeSubControls == SC_ScrollBarSlider;
    const QRect slider = subControlRect(CC_ScrollBar, &option, SC_ScrollBarSlider, widget);
    paintBox(painter, slider.adjusted(2, 2, -1, -1),
             mixed(option.palette.color(QPalette::Mid), option.palette.color(QPalette::Text), isHeld ? 0.4 : 0), {}, 1,
             3.5);
}

/// Scroll bars have no arrows.
QRect FlatStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part,
                                const QWidget *widget) const
{
    if (const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option); bar && control == CC_ScrollBar) {
        const int arrow = pixelMetric(PM_ScrollBarExtent, option, widget);
        const QPoint shift = bar->orientation == Qt::Horizontal ? QPoint(arrow, 0) : QPoint(0, arrow);
        QStyleOptionSlider longer = *bar;
        longer.rect.setBottomRight(bar->rect.bottomRight() + 2 * shift);
        return QProxyStyle::subControlRect(control, &longer, part, widget).translated(-shift);
    }
    const QRect theirs = QProxyStyle::subControlRect(control, option, part, widget);
    const auto *combo = qstyleoption_cast<const QStyleOptionComboBox *>(option);
    return combo && !combo->editable && part == SC_ComboBoxEditField ? theirs.adjusted(6, 0, 0, 0) : theirs;
}

int FlatStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                         QStyleHintReturn *data) const
{
    switch (hint) {
    case SH_Widget_Animation_Duration:
    case SH_Widget_Animate: // no animation unless something has changed
    case SH_EtchDisabledText:
    case SH_DialogButtonBox_ButtonsHaveIcons:
        return 0;
    case SH_UnderlineShortcut:
        return m_isAltDown ||
               (widget && (widget->inherits("QMenu") || (widget->inherits("QMenuBar") && widget->hasFocus())));
    case SH_ItemView_ShowDecorationSelected:
        return 1;
    default: // See above.
        return QProxyStyle::styleHint(hint, option, widget, data);
    }
}

QSize FlatStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                                  const QWidget *widget) const
{
    const QSize theirs = QProxyStyle::sizeFromContents(type, option, size, widget);
    const int line = option ? option->fontMetrics.height() : size.height();
    const int margin = cellMarginOf(widget);
    switch (type) {
    case CT_PushButton: {
        QSize label(size.width(), std::max(line, size.height()));
        if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option); button && widget)
            label.rwidth() += QFontMetrics(mediumOf(widget->font())).horizontalAdvance(button->text) -
                              option->fontMetrics.horizontalAdvance(button->text);
        return label + (buttonRoleOf(widget) == ButtonRole::Link ? QSize(4, 4) : QSize(26, 14));
    }
    case CT_ToolButton:
        return {theirs.width() + 8, std::max(theirs.height(), line + 14)};
    case CT_LineEdit:
    case CT_ComboBox:
    case CT_SpinBox:
        return {theirs.width() + 14, line + 14};
    case CT_TabBarTab:
        return {theirs.width(), line + 18};
    case CT_HeaderSection:
        return margin > 0 ? QSize(theirs.width() + 2 * margin - 4, std::max(theirs.height(), line + 16)) : theirs;
    case CT_ItemViewItem:
        if (const auto *cell = qstyleoption_cast<const QStyleOptionViewItem *>(option); cell && margin > 0) {
            const QStyleOptionViewItem inset = insetCell(*cell, margin);
            return QProxyStyle::sizeFromContents(type, &inset, size, widget) + QSize(2 * margin - 6, 2 * margin - 1);
        }
        return theirs;
    default: // See above.
        return theirs;
    }
}

QRect FlatStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    if (const auto *cell = qstyleoption_cast<const QStyleOptionViewItem *>(option); cell && cellMarginOf(widget) > 0) {
        const QStyleOptionViewItem inset = insetCell(*cell, cellMarginOf(widget));
        return QProxyStyle::subElementRect(element, &inset, widget);
    }
    const QRect theirs = QProxyStyle::subElementRect(element, option, widget);
    return element == SE_LineEditContents ? theirs.adjusted(7, 0, -4, 0) : theirs;
}

int FlatStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    switch (metric) {
    case PM_ScrollView_ScrollBarOverlap:
    case PM_ButtonShiftHorizontal:
    case PM_ButtonShiftVertical:
    case PM_TabBarBaseHeight:
        return 0;
    case PM_SplitterWidth:
        return 12;
    case PM_ScrollBarExtent:
        return 10;
    case PM_IndicatorWidth:
    case PM_IndicatorHeight:
    case PM_ExclusiveIndicatorWidth:
    case PM_ExclusiveIndicatorHeight:
        return option ? option->fontMetrics.height() : 16;
    case PM_CheckBoxLabelSpacing:
    case PM_RadioButtonLabelSpacing:
        return 8;
    default: // See above.
        return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

} // namespace rollcall
