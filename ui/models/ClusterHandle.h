// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"

namespace rollcall {

/// The cluster that a page or model is about. It is empty before anybody hears that the cluster was closed, and so is
/// each copy.
class ClusterHandle
{
public:
    /// `clusters` must outlive the handle.
    explicit ClusterHandle(const OpenClusters &clusters, ClusterKey key = {}) : m_clusters(&clusters), m_key(key) {}

    /// Returns whether it was about another cluster until now, even a closed one.
    bool set(ClusterKey key) { return std::exchange(m_key, key) != key; }
    bool isOpen() const { return m_clusters->contains(m_key); }
    /// Invalid if it is empty.
    operator ClusterKey() const { return isOpen() ? m_key : ClusterKey{}; }
    /// Null if it is empty.
    ClusterStatePtr state() const { return isOpen() ? m_clusters->state(m_key) : nullptr; }
    /// Null if it is empty, or no history is kept.
    ClusterHistory *history() const { return isOpen() ? m_clusters->history(m_key) : nullptr; }

    /// Null if it is empty, or has no file.
    ClusterAlerts *alerts() const { return isOpen() ? m_clusters->alerts(m_key) : nullptr; }

    /// Calls `leave` whenever its cluster is closed, before the watch, history and series are destroyed. The handle
    /// must be a member of `owner`.
    void onClosed(const QObject *owner, std::function<void()> leave) const
    {
        QObject::connect(m_clusters, &OpenClusters::closed, owner, [this, leave = std::move(leave)](ClusterKey key) {
            if (key == m_key)
                leave();
        });
    }

private:
    const OpenClusters *m_clusters;
    ClusterKey m_key;
};

} // namespace rollcall
