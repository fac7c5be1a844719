// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Page.h"

#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/PageHead.h"

#include <QDialog>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

Link Link::at(const QDateTime &moment, const QDateTime &now, Link place)
{
    if (moment < now.addDays(-1))
        return {.page = QStringLiteral("trends"), .cluster = place.cluster, .from = moment};
    place.moment = moment;
    return place;
}

Page::Page(const PageContext &context, QWidget *parent)
    : QWidget(parent),
      m_clusters(context.clusters),
      m_theme(context.theme),
      m_prompts(context.prompts),
      m_opened(context.opened)
{
    m_cluster.onClosed(this, [this] {
        // An answer to them would be taken for one about the next cluster.
        for (QDialog *dialog : findChildren<QDialog *>()) {
            if (dialog->isVisible())
                dialog->reject();
        }
        for (QMenu *menu : findChildren<QMenu *>())
            menu->close();
        showCluster({});
    });
}

int Page::heightForWidth(int width) const
{
    return layout() ? std::max(layout()->minimumSize().height(), layout()->minimumHeightForWidth(width)) : -1;
}

PageHead *Page::makeHead(const QString &backName, const QString &titleName)
{
    QPushButton *back = makeButton(tr("← Back"), backName, tr("Back to where you came from (Escape)"));
    connect(back, &QPushButton::clicked, this, &Page::backWanted);
    auto *head = new PageHead(m_theme, back, this);
    head->setTitleName(titleName);
    return head;
}

QVBoxLayout *Page::makeBody(double spacing, double bottom)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_notices = new NoticeBar(m_theme, this);
    layout->addWidget(m_notices);
    auto *body = new QVBoxLayout;
    body->setContentsMargins(m_theme.padding(), m_theme.gap(), m_theme.padding(), m_theme.unit(bottom));
    body->setSpacing(m_theme.unit(spacing));
    layout->addLayout(body, 1);
    return body;
}

QPushButton *Page::makeButton(QWidget *parent, const QString &text, const QString &name, const QString &tip)
{
    auto *button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setToolTip(tip);
    button->setAutoDefault(true);
    return button;
}

} // namespace rollcall
