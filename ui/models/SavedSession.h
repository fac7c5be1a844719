// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"

class QSettings;

namespace rollcall {

/// Remembers which cluster files are open, for the next start. A file is only forgotten when it is closed, so a run
/// with other files loses none.
class SavedSession final : public QObject
{
    Q_OBJECT
public:
    struct Files
    {
        QStringList open;
        QStringList suspects; ///< the program stopped while it was opening these, so they stay closed
    };

    /// Both must outlive this object.
    SavedSession(OpenClusters &clusters, QSettings &settings, QObject *parent = nullptr);
    ~SavedSession() override;

    /// The files that were open the last time.
    QStringList lastOpen() const;
    /// What to open again. Marks the files before any of them is read.
    Files restore();
    /// Whether the user closed the last cluster, and so expects an empty window.
    bool wasEmptied() const;

private:
    void save(bool isEnd);

    OpenClusters &m_clusters;
    QSettings &m_settings;
    QStringList m_restored;
    QStringList m_others; ///< of the last session, and not opened in this run
};

} // namespace rollcall
