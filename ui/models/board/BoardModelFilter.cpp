// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Which tiles and clusters the board shows.
#include "ui/models/board/BoardModel.h"

namespace rollcall {

QString BoardModel::groupFilter(const QString &group)
{
    return u"group:" % QString(group).replace(u' ', u'_');
}

void BoardModel::setFilter(const QString &text)
{
    if (text == m_filterText)
        return;
    m_filterText = text;
    const QStringList terms = text.toCaseFolded().split(u' ', Qt::SkipEmptyParts);
    if (terms == m_terms)
        return;
    m_terms = terms;
    refilter();
}

void BoardModel::refilter()
{
    beginResetModel();
    for (Cluster &cluster : m_clusters) {
        setOrder(cluster, wantedOrder(cluster));
        cluster.isOrderOld = false;
    }
    rebuildRows();
    endResetModel();
    Q_EMIT summaryChanged();
}

void BoardModel::setOrder(Cluster &cluster, std::vector<int> order) const
{
    cluster.order = std::move(order);
    cluster.isHidden = cluster.order.empty() && !m_only.isValid() && m_source.keys().size() > 1;
}

bool BoardModel::passes(const Cluster &cluster, const Slot &slot) const
{
    if (m_terms.isEmpty())
        return true;
    const TileContent &tile = *contentOf(cluster, slot);
    QString text = tile.name % u'\n' % tile.word % u'\n' % tile.product % u'\n' % tile.reason % u'\n' %
                   cluster.state->file->name % u'\n' % cluster.state->file->group % u'\n' %
                   slot.state->settings.url.host();
    for (const Finding &finding : slot.state->findings)
        text += u'\n' % codeName(finding.code);
    if (tile.isLeader)
        text += u'\n' % tr("presumed leader");
    const QString folded = text.toCaseFolded();
    return std::all_of(m_terms.begin(), m_terms.end(), [&](const QString &term) {
        const bool isInverted = term.startsWith(u'!') && term.size() > 1;
        const QStringView word = QStringView(term).mid(isInverted ? 1 : 0);
        const bool matches = word.startsWith(groupFilter({}))
                                 ? word == groupFilter(cluster.state->file->group).toCaseFolded()
                                 : folded.contains(word);
        return term == u"!" || matches != isInverted;
    });
}

} // namespace rollcall
