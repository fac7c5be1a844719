// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/ClusterHistory.h"
#include "history/HistoryHandover.h"
#include "trust/Agreements.h"
#include "watch/Watch.h"

#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

/// The Watch::Options::batch with which Watches watches this cluster.
Milliseconds batchFor(const ClusterFile &file);

/// The open clusters, each with its watch and the file it came from. The window uses only this and does
/// not deal with the network.
class Watches : public QObject
{
    Q_OBJECT

public:
    struct Entry
    {
        QString path;                            ///< of the cluster file; empty if there is none (the built-in cluster)
        QString notice;                          ///< shown above everything about this cluster; empty: none
        std::unique_ptr<ClusterHistory> history; ///< null: no history is kept
        std::unique_ptr<Watch> watch;
        std::unique_ptr<SeriesSource> series; ///< of the history, filled in from Prometheus; null without a history
        std::unique_ptr<HistoryHandover> handover; ///< null without a history or a file
        std::unique_ptr<QObject> fetch;            ///< the RecorderFetch; null without an agreed recorder
    };

    /// `historyFolder` holds the histories, each in its own folder (see historyfolders); if empty, none are kept.
    /// The history of a cluster without a file is deleted when the cluster is closed. `agreements` null: no
    /// secret is sent anywhere.
    Watches(Clock &clock, HttpClient &http, SecretStores secrets, const QString &historyFolder = {},
            Agreements *agreements = nullptr, QObject *parent = nullptr);
    ~Watches() override;

    const Clock &clock() const;
    int count() const;
    const Entry &at(int index) const;
    int indexOf(const QString &path) const; ///< -1 if it is not open

    /// Loads the file and starts watching. Returns the existing index if it is already open. The
    /// error is ready to be shown.
    Result<int> open(const QString &path);
    /// Watches a cluster that has no file.
    int add(ClusterFile file, const QString &notice);
    void close(int index);
    /// The agreements that the cluster's file still needs; empty if none.
    AgreementRequest awaited(int index) const;
    /// The same for the commands that may run on the nodes' machines; asked when they are first wanted.
    AgreementRequest awaitedForHosts(int index) const;
    /// Records that a person agreed. If they cannot be stored, the agreements hold until the program ends.
    Result<void> agree(const std::vector<Agreement> &agreements);
    /// See Agreements::agreeToOwnChange(). Call it before reload() or open().
    Result<void> agreeToOwnChange(const QString &path, const std::optional<ClusterFile> &before);
    /// Applies a changed file. The state of nodes that remain is kept.
    Result<void> reload(int index);
    /// Changes the rule in the cluster's file, if it has one, and in its watch. On error, both are unchanged.
    Result<void> setGoroutineThreshold(int index, int threshold);
    /// The same for how the product is installed.
    Result<void> setInstall(int index, const InstallSettings &install);
    /// The same for how long the history is kept.
    Result<void> setRetention(int index, const Retention &retention);

Q_SIGNALS:
    void opened(int index);
    /// Emitted after `index` was removed; the indices of later entries have decreased by one.
    void closed(int index);
    /// The entry has a new snapshot or changed settings.
    void changed(int index);

private:
    void startFetch(Entry &entry, const ClusterFile &file);
    void takeUp(int index, ClusterFile file);
    Result<void> edit(int index, const std::function<void(ClusterFile &)> &change);
    int insert(ClusterFile file, const QString &path, const QString &notice);
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace rollcall
