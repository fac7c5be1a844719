// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentList.h"
#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class IncidentDelegate final : public QStyledItemDelegate
{
public:
    IncidentDelegate(const Theme &theme, QListView &view) : QStyledItemDelegate(&view), m_theme(theme), m_view(view) {}

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const override
    {
        return {0, heightOf(index.data().toString(), headlineFont()) + heightOf(noteOf(index), noteFont()) +
                       m_theme.unit(3)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colours &colours = m_theme.colours();
        painter->save();
        paintCell(*painter, option, colours);
        QRect box(option.rect.left() + m_theme.unit(4), option.rect.top() + m_theme.unit(1.4), textWidth(),
                  option.rect.height());

        const int mark = m_theme.unit(1.75);
        paintMark(*painter, QRectF(option.rect.left() + cellMargin(m_theme), box.top() + 1, mark, mark), markOf(index),
                  colours);
        const QString headline = index.data().toString();
        painter->setFont(headlineFont());
        painter->setPen(colours.text);
        painter->drawText(box, wrappingOf(headline, headlineFont()), headline);
        box.translate(0, heightOf(headline, headlineFont()) + 2);
        painter->setFont(noteFont());
        painter->setPen(colours.secondary);
        painter->drawText(box, wrappingOf(noteOf(index), noteFont()), noteOf(index));
        painter->restore();
    }

private:
    /// The summary is green only while nothing is open.
    static Tone markOf(const QModelIndex &index)
    {
        const auto *model = static_cast<const IncidentsModel *>(index.model());
        const IncidentsModel::Item *item = model->item(index.row());
        if (!item || item->procedure)
            return Tone::Accent;
        if (item->row.isOngoing)
            return toneOf(item->row.severity);
        if (item->incident)
            return Tone::Over;
        return model->firstOpenRow() >= 0 ? Tone::Neutral : Tone::Ok;
    }

    static QString noteOf(const QModelIndex &index)
    {
        const QString when = index.siblingAtColumn(IncidentsModel::When).data().toString();
        const QString standing = index.siblingAtColumn(IncidentsModel::Standing).data().toString();
        return standing.isEmpty() ? when : QString(when + u" · "_s + standing);
    }
    QFont headlineFont() const { return m_theme.font(Theme::Text::Body, true); }
    QFont noteFont() const { return m_theme.font(Theme::Text::Caption); }
    /// Leaves room for a scroll bar, so that its coming changes no height.
    int textWidth() const { return std::max(m_theme.unit(8), m_view.width() - m_theme.unit(6)); }
    int heightOf(const QString &text, const QFont &font) const
    {
        return QFontMetrics(font).boundingRect(0, 0, textWidth(), 0, wrappingOf(text, font), text).height();
    }
    /// Breaks words only if one is wider than the list.
    int wrappingOf(const QString &text, const QFont &font) const
    {
        const int width = QFontMetrics(font).boundingRect(0, 0, textWidth(), 0, Qt::TextWordWrap, text).width();
        return width > textWidth() ? Qt::TextWrapAnywhere : Qt::TextWordWrap;
    }

    const Theme &m_theme;
    const QListView &m_view;
};

} // namespace

IncidentList::IncidentList(IncidentsModel &model, const Theme &theme, QWidget *parent)
    : QListView(parent), m_model(model)
{
    setModel(&model);
    styleItemView(*this, theme);
    setItemDelegate(new IncidentDelegate(theme, *this));
    setUniformItemSizes(false);
    setWordWrap(true);
    setResizeMode(Adjust);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&model, &IncidentsModel::dataChanged, this, [this](const QModelIndex &index) {
        if (sizeHintForIndex(index).height() != visualRect(index).height())
            scheduleDelayedItemsLayout();
    });
    connect(&theme, &Theme::changed, this, [this] { scheduleDelayedItemsLayout(); });
}

/// QListView would pull a screen reader here, wherever the focus is.
void IncidentList::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

void IncidentList::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy) && currentIndex().isValid())
        QGuiApplication::clipboard()->setText(m_model.row(currentIndex().row()).cells.join(u'\t'));
    else if (!event->text().isEmpty() && event->text().at(0).isPrint())
        event->ignore();
    else
        QListView::keyPressEvent(event);
}

} // namespace rollcall
