// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/Speech.h"

#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/TabOrder.h"
#include "ui/widgets/WrappedLabel.h"

#include <QAbstractItemView>
#include <QAccessibleWidget>
#include <QLabel>
#include <QTimer>

namespace rollcall::speech {

using namespace std::chrono_literals;

namespace {

/// A move of the focus interrupts speech, so a message waits for the moves that have the same cause.
constexpr auto Delay = 200ms;
/// A screen reader asks for the text only when it gets to the event.
constexpr auto Lifetime = 20s;
/// Orca drops notifications while it is flooded with events, as by a new page.
constexpr auto Retry = 1500ms;
constexpr int MostOffers = 10;
constexpr qsizetype MostParts = 8;

/// Qt 6.4 has no announcements and drops alerts, and Orca ignores new names of widgets without the focus. What it does
/// speak is a notification that appears. This one is never painted.
class Message final : public QWidget
{
public:
    explicit Message(QWidget *window) : QWidget(window)
    {
        hide();
        QTimer::singleShot(Delay, this, &Message::offer);
        QTimer::singleShot(Lifetime, this, &QObject::deleteLater);
    }

    QStringList parts;
    int offers = 0;
    bool isRead = false;

private:
    void offer()
    {
        isRead = isRead || parts.isEmpty(); // everything was withdrawn
        if (isRead)
            return;
        QAccessibleEvent shown(this, QAccessible::ObjectShow);
        QAccessible::updateAccessibility(&shown);
        if (++offers < MostOffers)
            QTimer::singleShot(Retry, this, &Message::offer);
    }
};

class AccessibleMessage final : public QAccessibleWidget
{
public:
    explicit AccessibleMessage(Message *message)
        : QAccessibleWidget(message, QAccessible::Notification), m_message(*message)
    {}
    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name ? sentences(m_message.parts) : QString();
    }

    /// Orca asks for the name with every event, but for a label only when it speaks.
    QList<QPair<QAccessibleInterface *, QAccessible::Relation>> relations(QAccessible::Relation) const override
    {
        m_message.isRead = m_message.isRead || m_message.offers > 0;
        return {};
    }

private:
    Message &m_message;
};

QAccessibleInterface *interfaceFor(const QString &, QObject *object)
{
    auto *message = dynamic_cast<Message *>(object);
    return message ? new AccessibleMessage(message) : nullptr;
}

/// Keeps the label's text from being said, if it has not been yet.
void withdraw(const QLabel &label)
{
    for (QObject *child : label.window()->children()) {
        if (auto *message = dynamic_cast<Message *>(child); message && !message->isRead)
            message->parts.removeAll(label.text());
    }
}

} // namespace

void say(QWidget &source, const QString &text)
{
    if (!QAccessible::isActive() || text.isEmpty())
        return;
    QAccessible::installFactory(interfaceFor); // Qt keeps it only once
    Message *message = nullptr;
    for (QObject *child : source.window()->children()) {
        if (auto *each = dynamic_cast<Message *>(child); each && each->offers == 0 && !each->isRead)
            message = each;
    }
    if (!message) {
        message = new Message(source.window());
        // What is still unread goes first, or a retry would say an old state after the new one.
        for (QObject *child : QObjectList(source.window()->children())) {
            if (auto *older = dynamic_cast<Message *>(child); older && older != message && !older->isRead) {
                message->parts << older->parts;
                delete older;
            }
        }
    }
    message->parts.removeIf([&text](const QString &part) { return text.contains(part); });
    message->parts << text;
    message->parts = message->parts.last(std::min(MostParts, message->parts.size()));
}

void setStatus(QLabel &label, const QString &text)
{
    if (text != label.text() && label.window()->isVisible()) {
        withdraw(label);
        say(label, text);
    }
    if (auto *wrapped = qobject_cast<WrappedLabel *>(&label))
        wrapped->setSentence(text);
    else
        label.setText(text);
}

void showStatus(QLabel &label, bool isShown)
{
    if (isShown && label.isHidden())
        say(label, label.text());
    else if (!isShown)
        withdraw(label);
    label.setVisible(isShown);
}

QString sentences(const QStringList &parts)
{
    QString text;
    for (const QString &part : parts) {
        if (part.isEmpty())
            continue;
        if (!text.isEmpty())
            text += QStringView(QStringView(u".:?!…。").contains(text.back()) ? u" " : u". ");
        text += part;
    }
    return text.simplified()
        .replace(QStringLiteral(". · "), QStringLiteral(". "))
        .replace(QStringLiteral(" · "), QStringLiteral(", "));
}

QString textIn(const QWidget &root)
{
    QStringList parts;
    for (QWidget *child : childrenInOrder(root)) {
        if (child->isWindow() || child->isHidden() || qobject_cast<NoticeBar *>(child) ||
            qobject_cast<QAbstractScrollArea *>(child))
            continue;
        if (auto *label = qobject_cast<QLabel *>(child); label && !label->buddy())
            parts << QAccessible::queryAccessibleInterface(label)->text(QAccessible::Name);
        else
            parts << textIn(*child);
    }
    return sentences(parts);
}

void pointToCurrent(QAbstractItemView &view)
{
    const QModelIndex current = view.currentIndex();
    if (!QAccessible::isActive() || !view.hasFocus() || !current.isValid())
        return;
    QAccessibleInterface *whole = QAccessible::queryAccessibleInterface(&view);
    if (const QAccessibleInterface *cell = whole->tableInterface()->cellAt(current.row(), current.column())) {
        QAccessibleEvent focus(&view, QAccessible::Focus);
        focus.setChild(whole->indexOfChild(cell));
        QAccessible::updateAccessibility(&focus);
    }
}

} // namespace rollcall::speech
