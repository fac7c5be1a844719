// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"
#include "ui/models/board/TileContent.h"
#include "ui/models/shell/Silence.h"
#include "ui/models/trends/StoredTrends.h"

#include <QAbstractListModel>
#include <QStringList>
#include <array>

namespace rollcall {

/// The targets of one cluster, or of all clusters with the worst first, in one list. Each cluster has a section row
/// followed by its tiles, worst state first, then in file order. Tile content is created on demand, so an update of a
/// thousand targets only costs as much as the visible ones.
class BoardModel final : public QAbstractListModel
{
    Q_OBJECT

public:
    enum class RowKind { Section, Node, Proxy };
    enum Role {
        KindRole = Qt::UserRole + 1, ///< a RowKind as int
        StateRole,                   ///< a State as int
        ClusterRole,                 ///< a ClusterKey::value
        TargetRole,                  ///< a TargetId::value; -1 for a section
        WordRole,
    };
    /// One section: the row of its header and the number of tiles below it.
    struct Section
    {
        int row = 0;
        int tiles = 0;
        int sick = 0;   ///< how many of the first tiles need attention
        int shared = 0; ///< how many of the last tiles are neither sick nor nodes
        bool operator==(const Section &) const = default;
    };

    /// `clusters` must outlive the model.
    explicit BoardModel(const OpenClusters &clusters, QObject *parent = nullptr);

    /// Limits the list to one cluster; invalid: all.
    void showOnly(ClusterKey cluster);
    ClusterKey only() const { return m_only; }

    int rowCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

    RowKind kind(int row) const;
    ClusterKey cluster(int row) const;
    TargetId target(int row) const; ///< invalid for a section
    const ClusterState &state(int row) const { return *clusterOf(row).state; }
    TileContentPtr tile(int row) const;
    SectionContent section(int row) const;
    std::vector<Section> sections() const;
    /// -1 if it is not shown.
    int rowOf(ClusterKey cluster, TargetId target) const;
    /// Counts all targets, including those hidden by the filter.
    StateCounts counts() const;
    /// The number of tiles that match the filter.
    int tileCount() const;

    /// Shows tiles that match all words in name, product, version, state, reason, code or cluster. `!` before a word
    /// excludes its matches.
    void setFilter(const QString &text);
    /// The word that matches exactly the clusters of this group.
    static QString groupFilter(const QString &group);
    QString filter() const { return m_filterText; }
    bool isFiltered() const { return !m_terms.isEmpty(); }

    /// While held, tiles do not move, appear or disappear, because the mouse is over them. Their content is still
    /// updated.
    void setOrderHeld(bool isHeld);
    /// Marks outdated tiles and updates ages and silences. Called regularly.
    void tick();

Q_SIGNALS:
    /// Counts, verdicts or the set of clusters have changed.
    void summaryChanged();

private:
    struct Slot
    {
        TargetStatePtr state;
        mutable TileContentPtr content; ///< created on demand
        bool isStale = false;
    };
    struct Cluster
    {
        ClusterKey key;
        ClusterStatePtr state;
        std::vector<Slot> targets; ///< indexed by TargetId
        std::vector<int> order;    ///< target ids in display order
        StateCounts counts;
        Silence silence;
        int sick = 0;            ///< see Section
        bool isOrderOld = false; ///< a reordering was postponed
        mutable std::optional<QString> verdict;
        bool isHidden = false; ///< one of several, and nothing of it passes the filter

        int rowCount() const { return isHidden ? 0 : 1 + static_cast<int>(order.size()); }
    };
    struct Row
    {
        int cluster = 0; ///< index into m_clusters
        int target = -1;
    };

    void add(ClusterKey key);
    void remove(ClusterKey key);
    void update(ClusterKey key);
    void load(Cluster &cluster, ClusterStatePtr state);
    std::vector<int> wantedOrder(const Cluster &cluster) const;
    /// Only while its rows are inserted or reset.
    void setOrder(Cluster &cluster, std::vector<int> order) const;
    static bool isSick(const Cluster &cluster, int target);
    static int sickIn(const Cluster &cluster);
    void sortClusters();
    void applyOrder(int clusterIndex);
    void removeRowsNotIn(int clusterIndex, const std::vector<int> &wanted);
    TileContentPtr contentOf(const Cluster &cluster, const Slot &slot) const;
    void readTrends();
    void takeStoredTrends(ClusterKey key);
    void retire(TargetStatePtr state);
    void releaseRetired();
    void emitChanged(const std::vector<int> &rows);
    bool passes(const Cluster &cluster, const Slot &slot) const;
    bool isStale(const TargetState &target, const ClusterState &cluster) const;
    int clusterIndex(ClusterKey key) const;
    int headerRow(int clusterIndex) const;
    void rebuildRows();
    void refilter();
    const Row &row(int row) const { return m_rows[static_cast<std::size_t>(row)]; }
    const Cluster &clusterOf(int index) const { return m_clusters[static_cast<std::size_t>(row(index).cluster)]; }

    const OpenClusters &m_source;
    StoredTrends m_trends{m_source};
    ClusterKey m_only;
    std::vector<Cluster> m_clusters;
    std::vector<Row> m_rows;
    QString m_filterText;
    QStringList m_terms;

    bool m_isHeld = false;
    /// Replaced states, released a few at a time: freeing a thousand of them at once would block the window.
    std::vector<TargetStatePtr> m_retired;
};

} // namespace rollcall
