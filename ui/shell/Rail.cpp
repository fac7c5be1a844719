// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Rail.h"

#include "health/tracking/WorkInProgress.h"
#include "ui/models/Words.h"
#include "ui/shell/RailButton.h"
#include "ui/theme/StateShape.h"

#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

Rail::Rail(const OpenClusters &clusters, const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_clusters(clusters),
      m_theme(theme),
      m_column(new QVBoxLayout(this)),
      m_chooser(new RailButton(theme, u"clusters"_s, this)),
      m_environment(new QLabel(this))
{
    setObjectName(u"rail"_s);
    setAccessibleName(tr("Clusters and pages"));
    m_column->setContentsMargins(0, theme.unit(0.5), 1, 0);
    m_column->setSpacing(0);
    m_column->setAlignment(Qt::AlignTop);
    m_column->addWidget(m_chooser);
    m_column->addWidget(m_environment);
    m_chooser->setAccessibleDescription(tr("Chooses the cluster"));
    m_environment->setForegroundRole(QPalette::PlaceholderText);
    connect(m_chooser, &RailButton::clicked, this, &Rail::showChooser);
    addSeparator();
}

void Rail::addPage(Page &page)
{
    auto *button = new RailButton(m_theme, page.id(), this);
    button->setCheckable(true);
    button->setLabel(page.title(), {});
    connect(button, &RailButton::clicked, this, [this, &page] { Q_EMIT pageWanted(page.id()); });
    m_column->addWidget(button);
    m_pages.emplace_back(&page, button);
}

void Rail::addSeparator()
{
    m_separators.push_back(new QSpacerItem(0, m_theme.unit(1.5), QSizePolicy::Minimum, QSizePolicy::Fixed));
    m_column->addItem(m_separators.back());
}

void Rail::refresh(ClusterKey cluster, const QString &page)
{
    m_cluster = cluster;
    const std::vector<ClusterKey> all = m_clusters.worstFirst();
    const std::vector<ClusterKey> shown = cluster.isValid() ? std::vector{cluster} : all;
    for (const auto &[each, button] : m_pages) {
        button->setChecked(each->id() == page);
        button->setLabel(each->title(), each->badge(shown));
    }
    const ClusterStatePtr worst = shown.empty() ? nullptr : stableOf(m_clusters.state(shown.front()));
    m_chooser->setState(worst ? worst->state : State::Unknown, worst && isOnlyPlanned(*worst));
    if (!cluster.isValid()) {
        m_chooser->setLabel(all.empty() ? tr("No cluster") : tr("All clusters"), {});
        m_environment->setText(all.empty() ? QString() : tr("%1 open").arg(all.size()));
        return;
    }
    const ClusterStatePtr state = m_clusters.state(cluster);
    m_chooser->setLabel(Wording::plain(state->file->name, 60), {});
    m_environment->setText(words::environment(state->file->environment).toUpper());
}

void Rail::fitInto(int width)
{
    int wide = m_theme.unit(9.5) + 16 * QFontMetrics(m_theme.font(Theme::Text::Body)).averageCharWidth();
    for (const auto &[page, button] : m_pages)
        wide = std::max(wide, button->sizeHint().width());
    m_isNarrow = width - wide < m_theme.unit(104);
    for (RailButton *button : findChildren<RailButton *>())
        button->setNarrow(m_isNarrow);
    m_environment->setVisible(!m_isNarrow);
    m_environment->setFont(m_theme.font(Theme::Text::Caption));
    m_environment->setIndent(m_theme.unit(5.4));
    setFixedWidth(m_isNarrow ? m_theme.unit(6) + 1 : wide);
}

void Rail::showChooser()
{
    if (m_menu == nullptr) {
        m_menu = new QMenu(this);
        m_menu->setObjectName(u"clusterMenu"_s);
    }
    qDeleteAll(m_menu->findChildren<QMenu *>());
    m_menu->clear();
    const auto label = [](const QString &name) { return Wording::plain(name, 60).replace(u'&', u"&&"_s); };
    const std::vector<ClusterKey> keys = m_clusters.worstFirst();
    if (keys.size() > 1)
        m_menu->addAction(tr("All clusters"), this, [this] { Q_EMIT groupWanted({}); })
            ->setFont(m_theme.font(Theme::Text::Body, !m_cluster.isValid()));
    const Colours &colours = m_theme.colours();
    std::map<QString, QMenu *> menus{{QString(), m_menu}};
    for (const ClusterKey key : keys) {
        const ClusterStatePtr state = stableOf(m_clusters.state(key));
        const QIcon icon = shapePixmap(shapeOf(state->state), colours.state(state->state), colours.card,
                                       m_theme.unit(2), devicePixelRatioF());
        const QString &group = state->file->group;
        QMenu *&menu = menus[group.toCaseFolded()];
        if (!menu) { // its first cluster is its worst
            menu = m_menu->addMenu(icon, label(group));
            menu->addAction(tr("The whole group"), this, [this, group] { Q_EMIT groupWanted(group); });
        }
        menu->addAction(icon, label(state->file->name), this, [this, key] { Q_EMIT clusterWanted(key); })
            ->setFont(m_theme.font(Theme::Text::Body, key == m_cluster));
    }
    m_menu->addSeparator();
    m_menu->addActions(m_actions);
    m_menu->popup(m_chooser->mapToGlobal(m_chooser->rect().bottomLeft()));
}

void Rail::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colours().card);
    painter.fillRect(QRect(width() - 1, 0, 1, height()), m_theme.colours().line);
    for (const QSpacerItem *gap : m_separators)
        painter.fillRect(QRect(m_theme.unit(), gap->geometry().center().y(), width() - m_theme.unit(2), 1),
                         m_theme.colours().line);
}

} // namespace rollcall
