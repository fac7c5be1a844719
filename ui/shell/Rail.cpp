// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Rail.h"

#include "ui/models/Words.h"
#include "ui/shell/ClusterMarks.h"
#include "ui/shell/RailButton.h"
#include "ui/theme/StateShape.h"

#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

Rail::Rail(const OpenClusters &clusters, const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_clusters(clusters),
      m_theme(theme),
      m_column(new QVBoxLayout(this)),
      m_chooser(new RailButton(theme, u"clusters"_s, this)),
      m_marks(new ClusterMarks(clusters, theme, this)),
      m_note(new QLabel(this)),
      m_offer(Page::makeButton(this, {}, u"addOwnCluster"_s, {}))
{
    setObjectName(u"rail"_s);
    setAccessibleName(tr("Clusters and pages"));
    m_column->setContentsMargins(0, theme.unit(1.25), 0, theme.unit(1.25));
    m_column->setSpacing(0);

    m_column->addWidget(m_chooser);
    m_column->addWidget(m_marks);

    m_chooser->setAccessibleDescription(tr("Chooses the cluster"));
    m_note->setObjectName(u"railNote"_s);
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setAlignment(Qt::AlignBottom);
    connect(m_offer, &QPushButton::clicked, this, &Rail::newClusterWanted);
    connect(m_chooser, &RailButton::clicked, this, &Rail::showChooser);
    connect(m_marks, &ClusterMarks::chosen, this, &Rail::clusterWanted);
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
    m_separators.push_back(new QSpacerItem(0, m_theme.unit(2.375), QSizePolicy::Minimum, QSizePolicy::Maximum));
    m_column->addItem(m_separators.back());
}

void Rail::addStretch()
{
    m_column->addStretch(1);
    auto *inset = new QHBoxLayout;
    inset->setContentsMargins(m_theme.unit(), 0, m_theme.unit(), 0);
    m_column->addLayout(inset);
    inset->addWidget(m_offer);
}

bool Rail::showNote(const QString &note, const QString &offer)
{
    m_offer->setText(offer);
    m_offer->setVisible(!m_isNarrow && !offer.isEmpty());
    const int below = m_theme.unit(7) + (m_offer->isHidden() ? 0 : m_offer->sizeHint().height());
    const int side = m_theme.unit(2.25);
    const int free = height() - m_column->sizeHint().height() - side;
    m_note->setText(note);
    m_note->setGeometry(side, height() - below - free, width() - 2 * side, free);
    const bool fits = !m_isNarrow && !note.isEmpty() && m_note->heightForWidth(m_note->width()) <= free;
    m_note->setVisible(fits);
    return fits;
}

QString Rail::choice() const
{
    return m_chooser->accessibleName();
}

void Rail::refresh(ClusterKey cluster, const QString &page)
{
    m_cluster = cluster;
    m_marks->refresh(width());
    const std::vector<ClusterKey> all = m_clusters.worstFirst();
    const std::vector<ClusterKey> shown = cluster.isValid() ? std::vector{cluster} : all;
    for (const auto &[each, button] : m_pages) {
        button->setChecked(each->id() == page);
        button->setLabel(each->title(), each->badge(shown));
        button->setVisible(each->hasContent() &&
                           (!cluster.isValid() || each->id() == page || each->appliesTo(*m_clusters.state(cluster))));
    }
    if (!m_file.isEmpty()) {
        m_chooser->setCluster(m_file, tr("Opened file"), false);
    } else if (cluster.isValid()) {
        const auto file = m_clusters.state(cluster)->file;
        m_chooser->setCluster(Wording::plain(file->name, 60), words::environment(file->environment),
                              file->environment == ClusterFile::Environment::Production && !m_clusters.isRecorded());
    } else if (all.empty()) {
        m_chooser->setCluster(tr("No cluster"), {}, false);
    } else {
        m_chooser->setCluster(tr("All clusters"), tr("%1 open").arg(all.size()), false);
    }
}

void Rail::fitInto(int width)
{
    int wide = m_theme.unit(23);
    for (const auto &[page, button] : m_pages)
        wide = std::max(wide, button->sizeHint().width());
    m_isNarrow = width - wide < m_theme.unit(104);
    for (RailButton *button : findChildren<RailButton *>())
        button->setNarrow(m_isNarrow);
    QPalette muted;
    muted.setColor(QPalette::WindowText, m_theme.colours().railMuted);
    m_note->setPalette(muted);
    m_note->setFont(m_theme.font(Theme::Text::Caption));
    setFixedWidth(m_isNarrow ? m_theme.unit(6.5) : wide);
    m_marks->refresh(this->width());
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
        const ClusterStatePtr state = m_clusters.state(key);
        const QIcon icon = markPixmap(toneOf(state->confirmedState()), colours, m_theme.unit(2), devicePixelRatioF());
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
    const Colours &colours = m_theme.colours();
    const bool isOutlined = colours.kind == Colours::Kind::HighContrast;
    const int side = m_theme.unit(m_isNarrow ? 1 : 2.25);
    painter.fillRect(rect(), colours.rail);
    if (isOutlined)
        painter.fillRect(width() - 1, 0, 1, height(), colours.line);
    for (const QSpacerItem *gap : m_separators)
        painter.fillRect(side, gap->geometry().center().y(), width() - 2 * side, 1,
                         isOutlined ? colours.line : colours.railSelected);
}

} // namespace rollcall
