// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Accessibility.h"

#include "ui/charts/TimeChart.h"
#include "ui/shell/RailButton.h"
#include "ui/widgets/BarStripView.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TimeSlider.h"

#include <QAccessibleWidget>
#include <QApplication>
#include <QComboBox>
#include <QFocusEvent>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QPointer>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTableView>
#include <QTextDocumentFragment>

namespace rollcall {

namespace {

struct Accessibility
{
    Q_DECLARE_TR_FUNCTIONS(Accessibility)
};

class AccessibleChart final : public QAccessibleWidget
{
public:
    explicit AccessibleChart(TimeChart *chart) : QAccessibleWidget(chart, QAccessible::Chart) {}
    int childCount() const override { return 0; }

    QString text(QAccessible::Text kind) const override
    {
        // AT-SPI only has values that are one number, so the description carries them.
        if (kind == QAccessible::Description)
            return speech::sentences({values(), QAccessibleWidget::text(kind)});
        return kind == QAccessible::Value ? values() : QAccessibleWidget::text(kind);
    }

private:
    QString values() const
    {
        const ChartContent &content = static_cast<TimeChart *>(widget())->content();
        const auto figure = [&content](const SeriesPoint &point) { return trends::figure(content.unit, point.mean); };
        QStringList parts;
        for (const ChartLine &line : content.lines) {
            if (!line.points.empty())
                parts << Accessibility::tr("%1: from %2 to %3")
                             .arg(line.name, figure(line.points.front()), figure(line.points.back()));
        }
        return parts.isEmpty() ? Accessibility::tr("No values") : speech::sentences(parts);
    }
};

/// Qt would call it a check box.
class AccessiblePageButton final : public QAccessibleWidget
{
public:
    explicit AccessiblePageButton(RailButton *button) : QAccessibleWidget(button, QAccessible::RadioButton) {}
    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name ? widget()->accessibleName() : QString();
    }
    QStringList actionNames() const override { return QStringList{pressAction()} + QAccessibleWidget::actionNames(); }

    QAccessible::State state() const override
    {
        QAccessible::State state = QAccessibleWidget::state();
        state.checkable = true;
        state.checked = static_cast<RailButton *>(widget())->isChecked();
        return state;
    }

    void doAction(const QString &name) override
    {
        if (name == pressAction())
            static_cast<RailButton *>(widget())->click();
        else
            QAccessibleWidget::doAction(name);
    }
};

/// Counts the seconds back from the end, so that the value rests while the present moves on.
class AccessibleTime final : public QAccessibleWidget, public QAccessibleValueInterface
{
public:
    explicit AccessibleTime(TimeSlider *slider) : QAccessibleWidget(slider, QAccessible::Slider), m_slider(*slider) {}
    QVariant currentValue() const override
    {
        const int back = m_slider.value() - m_slider.maximum();
        return back < -1 ? back : 0; // the end may lie between two seconds
    }
    QVariant minimumValue() const override { return -m_slider.maximum(); }
    QVariant maximumValue() const override { return 0; }
    QVariant minimumStepSize() const override { return m_slider.singleStep(); }
    void setCurrentValue(const QVariant &value) override
    {
        m_slider.setSliderPosition(m_slider.maximum() + std::min(0, value.toInt()));
    }
    void *interface_cast(QAccessible::InterfaceType type) override
    {
        return type == QAccessible::ValueInterface ? static_cast<QAccessibleValueInterface *>(this)
                                                   : QAccessibleWidget::interface_cast(type);
    }

private:
    TimeSlider &m_slider;
};

/// Labels take no focus, so the area that does is described by them.
class AccessibleTextArea final : public QAccessibleWidget
{
public:
    explicit AccessibleTextArea(QScrollArea *area) : QAccessibleWidget(area, QAccessible::Section) {}

    QString text(QAccessible::Text kind) const override
    {
        const QString own = QAccessibleWidget::text(kind);
        const QWidget *content = static_cast<QScrollArea *>(widget())->widget();
        const bool isRead = kind == QAccessible::Description && own.isEmpty() && widget()->focusPolicy() != Qt::NoFocus;
        return isRead && content ? speech::textIn(*content) : own;
    }
};

QAccessibleInterface *interfaceFor(const QString &, QObject *object)
{
    auto *widget = qobject_cast<QWidget *>(object);
    if (!widget)
        return nullptr;
    if (auto *chart = qobject_cast<TimeChart *>(widget))
        return new AccessibleChart(chart);
    if (auto *button = qobject_cast<RailButton *>(widget); button && button->isCheckable())
        return new AccessiblePageButton(button);
    if (auto *slider = qobject_cast<TimeSlider *>(widget))
        return new AccessibleTime(slider);
    if (auto *area = qobject_cast<QScrollArea *>(widget))
        return new AccessibleTextArea(area);
    if (qobject_cast<QStackedWidget *>(widget)) // or every page begins with the words "layered pane"
        return new QAccessibleWidget(widget);
    if (widget->inherits("rollcall::SegmentedSwitch") ||
        (widget->inherits("rollcall::Card") && !widget->accessibleName().isEmpty()))
        return new QAccessibleWidget(widget, QAccessible::Grouping);
    if (dynamic_cast<BarStripView *>(widget))
        return new QAccessibleWidget(widget, QAccessible::Graphic);
    for (const char *picture : {"rollcall::StateMark", "rollcall::PastFrame", "rollcall::GuideMarkView",
                                "rollcall::IncidentStrip", "rollcall::LogHistogram"}) {
        if (widget->inherits(picture))
            return new QAccessibleWidget(widget, QAccessible::Graphic);
    }
    return nullptr;
}

/// Leaves a description alone that the widget's owner has set.
void describe(QWidget &widget, const QString &text)
{
    constexpr auto Derived = "derivedDescription";
    if (widget.accessibleDescription() != widget.property(Derived).toString() || widget.accessibleDescription() == text)
        return;
    widget.setProperty(Derived, text);
    widget.setAccessibleDescription(text);
}

/// Qt would pass on the markup.
QString plainToolTip(const QWidget &widget)
{
    const QString tip = widget.toolTip();
    return Qt::mightBeRichText(tip) ? QTextDocumentFragment::fromHtml(tip).toPlainText().simplified() : tip;
}

/// A field that is entered by keyboard selects its text before it reports the focus, and Orca follows a caret without a
/// word. So the text is selected afterwards. Returns whether the field has been told of its focus.
bool enterField(QWidget &widget, Qt::FocusReason reason)
{
    if (reason != Qt::TabFocusReason && reason != Qt::BacktabFocusReason && reason != Qt::ShortcutFocusReason)
        return false;
    const auto *box = qobject_cast<QComboBox *>(&widget);
    QLineEdit *field = box ? box->lineEdit() : qobject_cast<QLineEdit *>(&widget);
    if (!field)
        return false;
    QFocusEvent plain(QEvent::FocusIn, Qt::OtherFocusReason);
    QCoreApplication::sendEvent(&widget, &plain);
    QMetaObject::invokeMethod(
        field,
        [field] {
            if (field->hasFocus())
                field->selectAll();
        },
        Qt::QueuedConnection);
    return true;
}

class Interpreter final : public QObject
{
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::ToolTipChange && watched->isWidgetType()) {
            QWidget &widget = *static_cast<QWidget *>(watched);
            describe(widget, Qt::mightBeRichText(widget.toolTip()) ? plainToolTip(widget) : QString());
        } else if (event->type() == QEvent::FocusIn && watched == QApplication::focusWidget() &&
                   QAccessible::isActive()) {
            introduce(*QApplication::focusWidget());
            return enterField(*QApplication::focusWidget(), static_cast<QFocusEvent *>(event)->reason());
        }
        return false;
    }

private:
    void introduce(QWidget &widget)
    {
        disconnect(m_choice);
        auto *box = qobject_cast<QComboBox *>(&widget);
        if (box && !box->isEditable()) {
            // Qt puts the choice in the name, where Orca says the label instead.
            const auto choice = [box] {
                return box->accessibleName().isEmpty() ||
                               !QAccessible::queryAccessibleInterface(box)->relations(QAccessible::Label).isEmpty()
                           ? Accessibility::tr("Chosen: %1").arg(box->currentText())
                           : speech::sentences({box->accessibleName(), box->currentText()});
            };
            describe(*box, speech::sentences({choice(), plainToolTip(*box)}));
            m_choice = connect(box, &QComboBox::currentIndexChanged, box, [box, choice] {
                describe(*box, choice());
                if (box->hasFocus())
                    speech::say(*box, box->currentText());
            });
        } else if (auto *text = qobject_cast<QPlainTextEdit *>(&widget); text && text->isReadOnly()) {
            // Without a caret, only the first line is ever read.
            text->setTextInteractionFlags(text->textInteractionFlags() | Qt::TextSelectableByKeyboard);
        } else if (qobject_cast<QListView *>(&widget) || qobject_cast<QTableView *>(&widget)) {
            // Qt ends with the view itself, which leaves its current item unsaid.
            auto *view = static_cast<QAbstractItemView *>(&widget);
            QMetaObject::invokeMethod(
                view, [view] { speech::pointToCurrent(*view); }, Qt::QueuedConnection);
        }
    }

    QMetaObject::Connection m_choice;
};

} // namespace

void installAccessibility()
{
    static QPointer<QObject> interpreter;
    if (interpreter)
        return;
    interpreter = new Interpreter(qApp);
    qApp->installEventFilter(interpreter);
    QAccessible::installFactory(interfaceFor);
}

} // namespace rollcall
