// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/LegendList.h"
#include <QGuiApplication>
#include <QKeyEvent>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Finds its colour only when it is painted, which takes too long for a thousand.
class LegendItem final : public QListWidgetItem
{
public:
    LegendItem(const Theme &theme, int place) : m_theme(theme), m_place(place) {}

    QVariant data(int role) const override
    {
        if (role == Qt::SizeHintRole)
            return QSize(0, m_theme.unit(3.25));
        return role == Qt::DecorationRole ? QVariant(m_theme.colours().chartLine(m_place))
                                          : QListWidgetItem::data(role);
    }

private:
    const Theme &m_theme;
    int m_place;
};

} // namespace

LegendList::LegendList(TrendsModel &model, const Theme &theme, QWidget *parent)
    : QListWidget(parent), m_model(model), m_theme(theme)
{
    setObjectName(u"trendNodes"_s);
    setAccessibleName(tr("Lines in the charts"));
    setFrameShape(NoFrame);
    setUniformItemSizes(true);
    setTextElideMode(Qt::ElideLeft);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    connect(this, &QListWidget::clicked, this, [this](const QModelIndex &index) {
        choose(index.row(), QGuiApplication::keyboardModifiers().testFlag(Qt::ShiftModifier));
    });
    connect(this, &QListWidget::doubleClicked, this, [this](const QModelIndex &index) { choose(index.row(), true); });
    connect(&model, &TrendsModel::targetsChanged, this, &LegendList::fill);
    connect(&model, &TrendsModel::changed, this, &LegendList::showChecks);
    connect(&theme, &Theme::changed, this, &LegendList::fill);
}

QSize LegendList::sizeHint() const
{
    return {0, std::min(count(), 9) * sizeHintForRow(0) + 2};
}

void LegendList::fill()
{
    clear();
    setIconSize({m_theme.unit(1.5), m_theme.unit(0.5)});
    for (const QString &target : m_model.targets()) {
        const QString keys = count() < 9
                                 ? tr("Show or hide: click or %1. Alone: double-click or Alt+%1.").arg(count() + 1)
                                 : tr("Show or hide: click. Alone: double-click.");
        auto *node = new LegendItem(m_theme, count());
        node->setText(trends::lineName(target));
        node->setToolTip(u"<qt><b>%1</b><br>%2</qt>"_s.arg(node->text().toHtmlEscaped(), keys));
        node->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        node->setCheckState(m_model.isVisible(target) ? Qt::Checked : Qt::Unchecked);
        addItem(node);
    }
    updateGeometry();
}

void LegendList::showChecks()
{
    for (int i = 0; i < count(); ++i)
        item(i)->setCheckState(m_model.isVisible(m_model.targets().value(i)) ? Qt::Checked : Qt::Unchecked);
}

void LegendList::choose(int row, bool isAlone)
{
    if (const QString target = m_model.targets().value(row); !target.isEmpty())
        isAlone ? m_model.isolate(target) : m_model.toggle(target);
}

void LegendList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Space)
        choose(currentRow(), event->modifiers().testFlag(Qt::ShiftModifier));
    else if (event->text().isEmpty())
        QListWidget::keyPressEvent(event);
    else
        event->ignore(); // digits and letters are the page's keys
}

} // namespace rollcall
